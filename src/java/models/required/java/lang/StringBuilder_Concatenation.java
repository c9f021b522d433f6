// SPDX-License-Identifier: Apache-2.0
package java.lang;

class StringBuilder_Concatenation {
  /** The result of a concatenation is a new string, even if it is empty. */
  String toNewString() { return new String(((StringBuilder) (Object) this).toString()); }
}
