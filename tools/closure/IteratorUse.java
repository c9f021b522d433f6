// SPDX-License-Identifier: Apache-2.0
package judge;

/** What a careful caller may do with its iterator. It takes each call on another object for a write, which ends the use. */
final class IteratorUse {
  private boolean isValid;
  private boolean hasNext;
  private boolean hasElement;

  void begin() {
    isValid = true;
    hasNext = false;
    hasElement = false;
  }

  void end() { isValid = false; }

  boolean allows(String method) {
    return isValid && (hasNext || !"next".equals(method)) && (hasElement || !"remove".equals(method));
  }

  void note(String method, Object result) {
    hasNext = "hasNext".equals(method) && Boolean.TRUE.equals(result);
    if (!"hasNext".equals(method)) hasElement = "next".equals(method);
  }
}
