package depot.stock;

/** A ring buffer of parcel numbers. */
public class Conveyor {
  private final int[] parcels;
  private int head;
  private int count;

  public Conveyor(int capacity) {
    parcels = new int[Checks.positive(capacity)];
  }

  public void put(int parcel) {
    if (count == parcels.length) throw new IllegalStateException("full");
    parcels[Checks.wrap(head + count, parcels.length)] = parcel;
    count++;
  }

  public int take() {
    if (count == 0) throw new IllegalStateException("empty");
    int parcel = parcels[head]; // bug
    head++; // fix: head = Checks.wrap(head + 1, parcels.length);
    count--;
    return parcel;
  }
}
