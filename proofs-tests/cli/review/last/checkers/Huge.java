// SPDX-License-Identifier: Apache-2.0
import java.math.BigInteger;

/** The checker and the method read a static big number. */
public class Huge {
  private static final BigInteger MOST = BigInteger.valueOf(1000);
  private int count;
  public int bits() { return MOST.bitLength(); }
  boolean repOK() { return count >= 0 && count <= MOST.bitLength(); }
}
