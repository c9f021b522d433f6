// SPDX-License-Identifier: Apache-2.0
package java.util;

public abstract class AbstractMap_Made {
  /** False for a map of the input. */
  protected boolean made$;

  public AbstractMap_Made() { made$ = true; }
}
