// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Character_Key extends Object_Key {
  private char value;

  @Override
  protected boolean is$value() { return true; }

  public boolean equals(Object o) {
    boolean isBox = isA(o, (Character) null);
    return both(isBox, ((Character_Key) select(isBox, o, this)).value == value);
  }
}
