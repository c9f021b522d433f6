// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Long_Key extends Object_Key {
  private long value;

  @Override
  protected boolean is$value() { return true; }

  public boolean equals(Object o) {
    boolean isBox = isA(o, (Long) null);
    return both(isBox, ((Long_Key) select(isBox, o, this)).value == value);
  }

  public static int compare(long a, long b) {
    return select(a < b, -1, select(a == b, 0, 1));
  }
}
