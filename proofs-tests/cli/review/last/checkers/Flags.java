// SPDX-License-Identifier: Apache-2.0
import java.util.BitSet;

/** The checker and the method read a static bit set. */
public class Flags {
  private static final BitSet OPEN = new BitSet();
  static { OPEN.set(0, 3); }
  private int door;
  public boolean isFirstOpen() { return OPEN.get(0); }
  boolean repOK() { return door >= 0 && door < 3 && OPEN.get(door); }
}
