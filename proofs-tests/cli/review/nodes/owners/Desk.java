// SPDX-License-Identifier: Apache-2.0
// A holder that takes items from arguments, fields and containers.
import java.util.Objects;
import java.util.function.Supplier;

public class Desk {
  public static class Item {
    private Desk owner;
    private Item twin;

    public void pair(Item other) { twin = other; }
  }

  private static Item lost;
  private Item item;
  private Item pending;

  boolean valid() { return item == null || item.owner == this; }

  private void put(Item i) { if (i != null) { i.owner = this; item = i; } }

  private void check(Item i) { if (i == null || i.owner != this) throw new IllegalArgumentException(); }

  private boolean owns(Item i) { return i != null && i.owner == this; }

  public void offer(Item i) { pending = i; }

  public void lose(Item i) { lost = i; }

  public void accept() { put(pending); }

  public void claim() { put(lost); }

  public void takeTwin() { if (item != null) put(item.twin); }

  public void takeTwinOf(Item i) { if (i != null && i.owner == this) put(i.twin); }

  public void takeFirst(Item[] all) { if (all != null && all.length > 0) put(all[0]); }

  public void takeAny(Object o) { if (o instanceof Item) put((Item) o); }

  public void takeFrom(Supplier<Item> s) { if (s != null) put(s.get()); }

  public void takePending(Desk d) { if (d != null) put(d.pending); }

  public void takeSecond(Item a, Item b) { if (a != null && a.owner == null) put(b); }

  public void takeForced(Item i, boolean force) { if (i != null && (force || i.owner == null)) put(i); }

  public void takeOwned(Item i) { if (i != null && i.owner != null) put(i); }

  public void takeAcceptable() { if (pending != null && pending.owner == null) put(pending); }

  public void move(Desk d) { if (d != null) { Item i = d.item; d.item = null; put(i); } }

  public Item create() { put(new Item()); return item; }

  public void drop(Item i) { if (i == null || i.owner != this) throw new IllegalArgumentException(); i.owner = null;
    item = null; }

  public void dropChecked(Item i) { check(i); i.owner = null; item = null; }

  public void dropIfOwned(Item i) { if (owns(i)) { i.owner = null; item = null; } }

  public void dropSame(Item i) { if (i != null && i == item) { i.owner = null; item = null; } }

  public void dropRequired(Item i) {
    Objects.requireNonNull(i);
    if (this == i.owner) { i.owner = null; item = null; }
  }

  public void clear() { if (item != null) item.owner = null; item = null; }
}
