// SPDX-License-Identifier: Apache-2.0
package post;

public class Stamp {
  public int cents;
  public int count() { return 1; }
}
