// SPDX-License-Identifier: Apache-2.0
package java.util;

public abstract class AbstractMap_Made {
  /** False for a map of the input. The constructor sets it (util.txt). */
  protected boolean made$;
}
