// SPDX-License-Identifier: Apache-2.0
/** The enum caches a label, and the checker reads only its final limit. */
public class Cached {
  public enum Size {
    SMALL(2),
    LARGE(5);
    private final int most;
    private String label;
    Size(int most) { this.most = most; }
    String label() {
      if (label == null) label = "size";
      return label;
    }
  }
  private Size size = Size.SMALL;
  private int count;

  public void reset(Size to) {
    if (to != null) {
      size = to;
      count = 0;
    }
  }

  public String label() { return size.label(); }

  public boolean repOK() { return size != null && count >= 0 && count <= size.most; }
}
