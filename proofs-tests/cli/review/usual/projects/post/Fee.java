// SPDX-License-Identifier: Apache-2.0
package post;

public interface Fee {
  int cents();
}
