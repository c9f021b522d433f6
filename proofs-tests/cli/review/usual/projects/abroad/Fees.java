// SPDX-License-Identifier: Apache-2.0
package abroad;

public class Fees {
  public static int most() { return 500; }
  public static post.Fee free() {
    return new post.Fee() {
      public int cents() { return 0; }
    };
  }
}
