// SPDX-License-Identifier: Apache-2.0
package java.lang;

class StringBuffer_Value extends AbstractStringBuilder_Value {
  private String toStringCache;  // the JDK's methods clear it when they change the buffer

  /** Until Java 21, only the first call after a change can return the empty literal. */
  public String toString() {
    if (Units.release() > 21) return content();
    if (toStringCache != null) return Units.string(Units.copy(units()));
    toStringCache = "";
    return content();
  }
}
