// SPDX-License-Identifier: Apache-2.0
package shop;

public interface Plan {
  default int parts() { return 12; }
}
