// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Integer_Key extends Object_Key {
  private int value;

  @Override
  protected boolean is$value() { return true; }

  public boolean equals(Object o) {
    boolean isBox = isA(o, (Integer) null);
    return both(isBox, ((Integer_Key) select(isBox, o, this)).value == value);
  }

  public static int compare(int a, int b) {
    return select(a < b, -1, select(a == b, 0, 1));
  }
}
