// SPDX-License-Identifier: Apache-2.0
package post;

public interface Zone {
  int number();
}
