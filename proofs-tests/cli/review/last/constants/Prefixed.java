// SPDX-License-Identifier: Apache-2.0
/** A nested class builds a text with a private helper. */
public class Prefixed {
  private static String key(String name) { return "rate." + name; }
  public static final class Keys { public static final String PARTS = key("parts"); }
  private final int parts;
  public Prefixed(int parts) { this.parts = Math.max(1, parts); }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
