package depot.stock;

import depot.money.Money;
import java.util.Objects;

public class Item {
  public enum Size { SMALL, MEDIUM, LARGE, BULKY }

  private static final int[] SLOTS = {1, 2, 4}; // fix: private static final int[] SLOTS = {1, 2, 4, 8};
  private final String code;
  private final Size size;
  private final Money price;
  private String note;

  public Item(String code, Size size, Money price) {
    if (code == null || code.isEmpty()) throw new IllegalArgumentException("code");
    this.code = code;
    this.size = Objects.requireNonNull(size);
    this.price = Objects.requireNonNull(price);
  }

  public String code() {
    return code;
  }

  public Money price() {
    return price;
  }

  public int slots() {
    return SLOTS[size.ordinal()]; // bug
  }

  public void annotate(String note) {
    this.note = Objects.requireNonNull(note);
  }

  public boolean hasNote() {
    return !note.isEmpty(); // bug, fix: return note != null && !note.isEmpty();
  }
}
