// SPDX-License-Identifier: Apache-2.0
/** The checker sets a divisor in a static object. */
public class Shared {
  private static class Settings { int scale; }
  private static final Settings SETTINGS = new Settings();
  private int count;

  public int scaled() { return count / SETTINGS.scale; }

  public boolean repOK() {
    SETTINGS.scale = 10;
    return count >= 0;
  }
}
