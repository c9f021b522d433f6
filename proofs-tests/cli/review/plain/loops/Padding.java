// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** The loop fills the list through a second name. */
public class Padding {
  private List<Integer> cells;

  public int reset() {
    List<Integer> fresh = new ArrayList<>();
    cells = fresh;
    while (cells.size() < 1000) fresh.add(0);
    return cells.size();
  }
}
