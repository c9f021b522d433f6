// SPDX-License-Identifier: Apache-2.0
/** The builder leaves, so callers can make the text too long. */
public class Title {
  private final StringBuilder text = new StringBuilder();

  public StringBuilder text() { return text; }

  public boolean repOK() { return text != null && text.length() <= 8; }
}
