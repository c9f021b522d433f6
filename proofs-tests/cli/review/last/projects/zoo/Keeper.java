// SPDX-License-Identifier: Apache-2.0
package zoo;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** These methods fail on no class of the project. */
public class Keeper {
  public static int legs(Animal a) { return a == null ? 0 : a.legs; }
  public static boolean isFish(Animal a) { return a instanceof Fish; }
  public static int radius(Shape s) { return s instanceof Circle c ? c.radius : 0; }
  public static int caged(Cage c) { return c == null || c.animal == null ? 0 : c.animal.legs; }
  public static void vote(Animal a) { new Ballot().cast(a); }
  public static boolean isFree(Animal a, Money fee) {
    return a != null && a.legs > 0 && new Money().equals(fee);
  }
  public static int priced(Ticket t) {
    TreeMap<Integer, Integer> sold = new TreeMap<>();
    sold.put(1, t == null ? 0 : t.price);
    return sold.size();
  }
  public static int counted(Ticket t) {
    Map<Integer, Integer> sold = new HashMap<>();
    sold.put(1, t == null ? 0 : t.price);
    return sold.size();
  }
  public static int listed(Animal a) {
    List<Animal> all = new ArrayList<>();
    all.add(a);
    return all.get(0) == null ? 0 : all.size();
  }
  public static String label(Animal a) { return a == null ? "none" : "legs: " + a.legs; }
  public static boolean isText(Animal a, Object note) {
    return a != null && a.legs > 0 && note instanceof String;
  }
  public static boolean isSame(Animal a, Animal b) { return Objects.equals(a, b); }
  public static Ticket cheaper(Ticket a, Ticket b) {
    return a == null || b == null || a.price <= b.price ? a : b;
  }
}
