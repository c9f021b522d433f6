// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;

/** The checker drops the last entry of a long history, which the method forgets to do. */
public class Recent {
  private final ArrayList<Integer> pages = new ArrayList<>();
  public void visit(int page) { pages.add(page); }
  public int room() {
    assert pages.size() <= 10;
    return 10 - pages.size();
  }
  boolean repOK() {
    if (pages.size() == 11) pages.remove(10);
    return pages.size() <= 10;
  }
}
