// SPDX-License-Identifier: Apache-2.0
/** The checker builds a message in a local builder. */
public class Tank {
  private final StringBuilder log = new StringBuilder();
  private int level;
  public int logged() { return log.length(); }
  public void drain() { if (level > 0) level--; }
  boolean repOK() {
    StringBuilder problems = new StringBuilder();
    if (level < 0) problems.append("negative level");
    if (log == null) problems.append("no log");
    return problems.length() == 0;
  }
}
