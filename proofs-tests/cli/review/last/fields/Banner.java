// SPDX-License-Identifier: Apache-2.0
/** The singleton has a public builder. */
public class Banner {
  public static final Banner INSTANCE = new Banner();
  private Banner() {}
  public final StringBuilder text = new StringBuilder("a");
  public int share() { return 100 / text.length(); }
  boolean repOK() { return text != null && text.length() > 0; }
}
