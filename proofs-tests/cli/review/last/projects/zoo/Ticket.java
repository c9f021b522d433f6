// SPDX-License-Identifier: Apache-2.0
package zoo;

public class Ticket {
  public int price;
}
