// SPDX-License-Identifier: Apache-2.0
/** The checker trims and compares a text. */
public class Login {
  private String name = "guest";
  private int tries;
  public void fail() { if (tries < 3) tries++; }
  public int width() { return name.length(); }
  boolean repOK() { return name != null && !name.trim().isEmpty() && tries <= 3; }
}
