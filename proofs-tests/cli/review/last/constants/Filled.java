// SPDX-License-Identifier: Apache-2.0
import java.util.Arrays;

/** A nested class fills its table by a lambda, from 0. */
public class Filled {
  public static final class Presets {
    public static final Filled[] ALL = new Filled[3];
    static { Arrays.setAll(ALL, i -> new Filled(i)); }
  }
  private final int parts;
  private Filled(int parts) { this.parts = parts; }
  public int share() { return 100 / parts; }
  boolean repOK() { return parts > 0; }
}
