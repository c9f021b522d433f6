// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The enclosing class returns a private list with an invalid object of the checked one. */
public class Shop {
  private static final List<Offer> OFFERS = List.of(new Offer(0), new Offer(2));
  public static List<Offer> offers() { return OFFERS; }
  public static final class Offer {
    private final int parts;
    private Offer(int parts) { this.parts = parts; }
    public int share() { return 100 / parts; }
    boolean repOK() { return parts > 0; }
  }
}
