// SPDX-License-Identifier: Apache-2.0
/** The checker reads the characters of a builder. */
public class Digits {
  private final StringBuilder text = new StringBuilder();
  public int length() { return text.length(); }
  public void clear() { text.setLength(0); }
  boolean repOK() {
    for (int i = 0; i < text.length(); i++)
      if (text.charAt(i) < '0' || text.charAt(i) > '9') return false;
    return true;
  }
}
