// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** Objects with a public list leave only in a list. */
public class Hands {
  public final List<String> names = new ArrayList<>(List.of("a"));
  private Hands() {}
  public static List<Hands> deal() { return List.of(new Hands()); }
  public int share() { return 100 / names.size(); }
  boolean repOK() { return names != null && !names.isEmpty(); }
}
