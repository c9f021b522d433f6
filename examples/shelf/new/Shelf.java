// A change of ../old/Shelf.java. `find` differs once more parcels were put than the shelf holds.
public class Shelf {
  private final int[] labels = new int[3];
  private int count;

  public void put(int label) {
    labels[count++ % labels.length] = label;
  }

  public int find(int label) {
    int place = 0;
    while (place < labels.length && labels[place] != label) place++;
    return place < Math.min(count, labels.length) ? place : -1;
  }
}
