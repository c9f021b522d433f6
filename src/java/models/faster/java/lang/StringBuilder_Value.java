// SPDX-License-Identifier: Apache-2.0
package java.lang;

class StringBuilder_Value extends AbstractStringBuilder_Value {
  public String toString() { return content(); }

  String toNewString() { return Units.string(Units.copy(units())); }
}
