// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The enclosing class returns a private list of objects of the checked one. */
public class Store {
  private static final List<Deal> DEALS = List.of(new Deal(1), new Deal(2));
  public static List<Deal> deals() { return DEALS; }
  public static final class Deal {
    private final int parts;
    private Deal(int parts) { this.parts = parts; }
    public int share() { return 100 / parts; }
    boolean repOK() { return parts > 0; }
  }
}
