// SPDX-License-Identifier: Apache-2.0
package post;

public final class Inland implements Zone {
  public int number() { return 1; }
}
