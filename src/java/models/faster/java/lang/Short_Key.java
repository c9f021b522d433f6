// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Short_Key extends Object_Key {
  private short value;

  @Override
  protected boolean is$value() { return true; }

  public boolean equals(Object o) {
    boolean isBox = isA(o, (Short) null);
    return both(isBox, ((Short_Key) select(isBox, o, this)).value == value);
  }
}
