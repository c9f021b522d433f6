// SPDX-License-Identifier: Apache-2.0
package extra;

public class Pass extends zoo.Ticket implements Comparable<Pass> {
  @Override
  public int compareTo(Pass other) {
    return Integer.compare(price, other.price);
  }
}
