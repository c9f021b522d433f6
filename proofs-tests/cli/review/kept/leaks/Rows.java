// SPDX-License-Identifier: Apache-2.0
import java.util.Collections;
import java.util.List;

/** The list is read-only, but its element is the array itself. */
public class Rows {
  private final int[] row = {1};

  public List<int[]> rows() { return Collections.singletonList(row); }

  public boolean repOK() { return row != null && row.length == 1 && row[0] > 0; }
}
