// SPDX-License-Identifier: Apache-2.0
/** The checker only compares an enum that has an array of aliases. */
public class Lamp {
  public enum Mode {
    OFF("off", "0"),
    ON("on", "1");
    private final String[] aliases;
    Mode(String... aliases) { this.aliases = aliases; }
  }
  private Mode mode = Mode.OFF;
  private int watts;
  public void set(Mode next) {
    if (next == null) return;
    mode = next;
    watts = next == Mode.ON ? 40 : 0;
  }
  public int spellings() { return mode.aliases.length; }
  boolean repOK() { return mode != null && (mode == Mode.ON) == (watts > 0); }
}
