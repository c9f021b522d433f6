// A map of ints. Its deletion copies the predecessor.
public class Prices {
  private static final class Item {
    int code;
    int cents;
    Item low;
    Item high;
  }

  private Item top;

  boolean repOK() {
    return within(top, Long.MIN_VALUE, Long.MAX_VALUE);
  }

  private static boolean within(Item at, long from, long to) {
    if (at == null) return true;
    if (at.code <= from || at.code >= to) return false;
    return within(at.low, from, at.code) && within(at.high, at.code, to);
  }

  private Item locate(int code) {
    Item at = top;
    while (at != null && at.code != code) at = code < at.code ? at.low : at.high;
    return at;
  }

  public int get(int code) {
    Item at = locate(code);
    return at == null ? -1 : at.cents;
  }

  public boolean containsKey(int code) {
    return locate(code) != null;
  }

  public void put(int code, int cents) {
    top = stored(top, code, cents);
  }

  private static Item stored(Item at, int code, int cents) {
    if (at == null) {
      Item fresh = new Item();
      fresh.code = code;
      fresh.cents = cents;
      return fresh;
    }
    if (code < at.code) at.low = stored(at.low, code, cents);
    else if (code > at.code) at.high = stored(at.high, code, cents);
    else at.cents = cents;
    return at;
  }

  public int remove(int code) {
    int old = get(code);
    top = erased(top, code);
    return old;
  }

  private static Item erased(Item at, int code) {
    if (at == null) return null;
    if (code < at.code) {
      at.low = erased(at.low, code);
    } else if (code > at.code) {
      at.high = erased(at.high, code);
    } else {
      if (at.low == null) return at.high;
      Item last = at.low;
      while (last.high != null) last = last.high;
      at.code = last.code;
      at.cents = last.cents;
      at.low = erased(at.low, at.code);
    }
    return at;
  }

  public Integer ceiling(int code) {
    Item best = null;
    Item at = top;
    while (at != null) {
      if (code <= at.code) {
        best = at;
        at = at.low;
      } else {
        at = at.high;
      }
    }
    return best == null ? null : Integer.valueOf(best.code);
  }

  public long max() {
    if (top == null) throw new IllegalStateException("no item");
    Item at = top;
    while (at.high != null) at = at.high;
    return at.code;
  }

  public void clear() {
    top = null;
  }

  public int topCode() {
    return top == null ? 0 : top.code;
  }
}
