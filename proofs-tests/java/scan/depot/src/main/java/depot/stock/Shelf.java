package depot.stock;

import java.util.Arrays;

/** A growing list of weights. */
public class Shelf {
  private int[] weights = new int[8];
  private int size;

  public void add(int weight) {
    if (size > weights.length) weights = Arrays.copyOf(weights, 2 * size); // fix: if (size == weights.length) weights = Arrays.copyOf(weights, 2 * size);
    weights[size++] = weight; // bug
  }

  public int get(int index) {
    if (index < 0 || index >= size) throw new IndexOutOfBoundsException(index);
    return weights[index];
  }

  public int bin(int parcel) {
    return weights[parcel % weights.length]; // bug, fix: return weights[Math.floorMod(parcel, weights.length)];
  }
}
