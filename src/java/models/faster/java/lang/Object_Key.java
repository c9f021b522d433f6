// SPDX-License-Identifier: Apache-2.0
package java.lang;

abstract class Object_Key {
  /** See HeapsumKeys.isValue. The name cannot meet one of the user's. */
  protected boolean is$value() { return false; }
}
