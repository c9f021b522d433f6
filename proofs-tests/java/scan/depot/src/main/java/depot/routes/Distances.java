package depot.routes;

public final class Distances {
  private Distances() {}

  /** Returns the distance from each position to the next. */
  public static int[] legs(int[] positions) {
    int[] legs = new int[positions.length - 1]; // bug, fix: int[] legs = new int[Math.max(positions.length - 1, 0)];
    for (int i = 0; i < legs.length; i++) legs[i] = positions[i + 1] - positions[i];
    return legs;
  }

  /** Returns the sum of each column of a rectangular table. */
  public static int[] columnSums(int[][] table) {
    if (table.length == 0) return new int[0];
    int[] sums = new int[table[0].length];
    for (int row = 0; row < table.length; row++)
      for (int column = 0; column < table.length; column++) // fix: for (int column = 0; column < sums.length; column++)
        sums[column] += table[row][column]; // bug
    return sums;
  }

  public static int at(int[] positions, int index) {
    return positions[index];
  }
}
