// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A public immutable list holds an array that the checker reads. */
public class Matrix {
  public final List<int[]> rows = List.of(new int[] {1}, new int[] {2});
  public int share() { return 100 / rows.get(0)[0]; }
  boolean repOK() { return rows.size() == 2 && rows.get(0).length == 1 && rows.get(0)[0] > 0; }
}
