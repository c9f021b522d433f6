// SPDX-License-Identifier: Apache-2.0
// A section that checks its subsection through getters.
public class Section {
  Section parent;
  Section sub;
  int level;
  int words;
  Section parent() { return parent; }
  Section sub() { return sub; }
  int level() { return level; }
  public boolean valid() { return sub() == null || (sub().parent() == this && sub().level() > level()); }
  public void promote() { if (level > 0) level--; }
  public void write(int n) { words = n; }
  public void flatten() { sub = null; }
  public void demote() { level++; }
}
