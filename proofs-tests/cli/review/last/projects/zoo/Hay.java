// SPDX-License-Identifier: Apache-2.0
package zoo;

public final class Hay implements Food {
  @Override
  public int portions() {
    return 2;
  }
}
