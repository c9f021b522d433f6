// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** A getter returns an immutable list of the arrays that the checker reads. */
public class Table {
  private final List<int[]> rows = List.of(new int[] {1});
  public List<int[]> rows() { return rows; }
  boolean repOK() { return rows.size() == 1 && rows.get(0).length == 1 && rows.get(0)[0] > 0; }
}
