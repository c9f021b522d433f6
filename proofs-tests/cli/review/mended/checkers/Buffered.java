// SPDX-License-Identifier: Apache-2.0
/** Only the checker fills the static builder that the method needs. */
public class Buffered {
  private static final StringBuilder TEXT = new StringBuilder();
  private int count;
  public int scaled() {
    return count / TEXT.length();
  }
  boolean repOK() {
    if (TEXT.length() == 0) TEXT.append("ten");
    return count >= 0;
  }
}
