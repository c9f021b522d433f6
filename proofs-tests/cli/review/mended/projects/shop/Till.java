// SPDX-License-Identifier: Apache-2.0
package shop;

public class Till {
  public static final class Monthly implements Plan {}

  public static final class Debit implements Card {}

  public static final class Pouch implements Bag {
    public int size() { return 1; }
  }

  public static int special(Item item) { return 100 / (item instanceof Special ? 0 : 1); }

  public static int exact(Item item) {
    return item == null ? 0 : 100 / (item.getClass() == Item.class ? 1 : 0);
  }

  public static int hash(Tag tag) { return tag == null ? 0 : tag.hashCode(); }

  public static int size(Bag bag) { return bag == null ? 0 : 100 / bag.size(); }

  public static int parts(Plan plan) { return plan == null ? 0 : 120 / plan.parts(); }

  public static Debit first(Card[] cards) {
    return cards == null || cards.length == 0 ? null : (Debit) cards[0];
  }

  public static boolean isDebit(Card card) { return card instanceof Debit; }

  public static int units(Fee fee) { return fee == null ? 0 : 120 / fee.units(); }

  public static int price(Item item) { return item == null ? 0 : item.price; }

  public static boolean isSpecial(Item item) { return item instanceof Special; }

  public static int helped(Item item) { return 100 / (isMarked(item) ? 0 : 1); }

  private static boolean isMarked(Object o) { return o instanceof Special; }

  public static int reflected(Item item) { return 100 / (Special.class.isInstance(item) ? 0 : 1); }

  public static int plain(Item item) { return item == null ? 0 : 100 / (isPlain(item) ? 1 : 0); }

  private static boolean isPlain(Object o) { return o.getClass() == Item.class; }

  public static int unrelated(Item item) { return 100 / (isCard(item) ? 0 : 1); }

  private static boolean isCard(Object o) { return o instanceof Card; }
}
