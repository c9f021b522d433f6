// SPDX-License-Identifier: Apache-2.0
/** The valid constant has a long text. */
public final class Title {
  public static final Title UNKNOWN = new Title("an unknown title");
  private final String text;
  private Title(String text) { this.text = text; }

  public char initial() { return text.charAt(0); }

  public boolean repOK() { return text != null && !text.isEmpty(); }
}
