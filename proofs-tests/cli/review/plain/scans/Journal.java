// SPDX-License-Identifier: Apache-2.0
/** A mark belongs to the journal that has made it. */
public class Journal {
  public static final class Mark {
    private final int depth;

    private Mark(int depth) {
      this.depth = depth;
    }
  }

  private final java.util.ArrayList<Integer> lines = new java.util.ArrayList<>();

  public void append(int line) {
    lines.add(line);
  }

  public Mark mark() {
    return new Mark(lines.size());
  }

  public int appendedSince(Mark mark) {
    int count = lines.size() - mark.depth;
    assert count >= 0;
    return count;
  }
}
