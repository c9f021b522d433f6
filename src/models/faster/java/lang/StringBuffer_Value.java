// SPDX-License-Identifier: Apache-2.0
package java.lang;

class StringBuffer_Value extends AbstractStringBuilder_Value {
  public String toString() { return content(); }
}
