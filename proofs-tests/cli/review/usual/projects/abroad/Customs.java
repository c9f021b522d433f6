// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Customs {
  private int items;
  @Override public int hashCode() { return 31 / items; }
}
