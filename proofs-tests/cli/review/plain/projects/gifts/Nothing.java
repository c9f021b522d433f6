// SPDX-License-Identifier: Apache-2.0
package gifts;

public class Nothing {
  public int parts() {
    return 0;
  }
}
