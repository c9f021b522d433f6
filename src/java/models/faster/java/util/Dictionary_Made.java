// SPDX-License-Identifier: Apache-2.0
package java.util;

abstract class Dictionary_Made {
  /** False for a table of the input. */
  boolean made$;

  public Dictionary_Made() { made$ = true; }
}
