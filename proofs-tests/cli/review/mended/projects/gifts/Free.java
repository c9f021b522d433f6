// SPDX-License-Identifier: Apache-2.0
package gifts;

public interface Free extends shop.Plan {
  @Override
  default int parts() {
    return 0;
  }
}
