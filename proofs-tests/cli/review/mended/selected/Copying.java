// SPDX-License-Identifier: Apache-2.0
// It copies what it takes and gives, so a caller's array or item is nobody's part.
public class Copying {
  private int[] data = {0};
  private Item item;
  boolean valid() { return data != null && data.length > 0 && data[0] >= 0 && (item == null || item.price >= 0); }
  public void adopt(int[] a) { if (a != null && a.length > 0 && a[0] >= 0) data = new int[] {a[0]}; }
  public void put(Item it) { if (it != null && it.price >= 0) item = new Item(it.price); }
  public int[] values() { return data.clone(); }
  public void mark(int[] out) { if (out != null && out != data && out.length > 0) out[0] = -1; }
  public void discount(Item it) { if (it != null && it != item) it.price = -1; }
}
