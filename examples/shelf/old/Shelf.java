// The old version for `heapsum equiv examples/shelf/old examples/shelf/new`. A shelf holds the last three parcels.
public class Shelf {
  private final int[] labels = new int[3];
  private int count;

  public void put(int label) {
    labels[count++ % labels.length] = label;
  }

  public int find(int label) {
    int place = 0;
    while (place < labels.length && labels[place] != label) place++;
    return place < count ? place : -1;
  }
}
