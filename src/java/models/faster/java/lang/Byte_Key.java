// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Byte_Key extends Object_Key {
  private byte value;

  @Override
  protected boolean is$value() { return true; }

  public boolean equals(Object o) {
    boolean isBox = isA(o, (Byte) null);
    return both(isBox, ((Byte_Key) select(isBox, o, this)).value == value);
  }
}
