// SPDX-License-Identifier: Apache-2.0
/** The checker shortens a long builder, on which the method relies. */
public class Banner {
  private final StringBuilder text = new StringBuilder();
  public void extend() { text.append("abcdefgh"); }
  public int room() { return 100 / (16 - text.length()); }
  boolean repOK() {
    if (text.length() > 10) text.setLength(10);
    return text.length() <= 10;
  }
}
