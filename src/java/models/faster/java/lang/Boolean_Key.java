// SPDX-License-Identifier: Apache-2.0
package java.lang;

import static java.lang.HeapsumIntrinsics.*;

abstract class Boolean_Key extends Object_Key {
  @Override
  protected boolean is$value() { return true; }

  public static Boolean valueOf(boolean b) { return select(b, Boolean.TRUE, Boolean.FALSE); }

  public static int hashCode(boolean b) { return select(b, 1231, 1237); }
}
