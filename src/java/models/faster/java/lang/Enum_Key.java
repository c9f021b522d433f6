// SPDX-License-Identifier: Apache-2.0
package java.lang;

abstract class Enum_Key extends Object_Key {
  @Override
  protected boolean is$value() { return true; }
}
