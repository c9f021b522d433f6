// SPDX-License-Identifier: Apache-2.0
// A chapter whose invariant reads the level of a block that is a chapter too.
class Block { Chapter chapter; }
public class Chapter extends Block {
  private Block body;
  private int level;
  public boolean valid() {
    if (body == null) return true;
    return body.chapter == this && (!(body instanceof Chapter c) || c.level > level);
  }
  public void promote() { if (level > 0) level--; }
  public void demote() { if (level < 6) level++; }
  public void cut() { chapter = null; }
  public void empty() { body = null; }
}
