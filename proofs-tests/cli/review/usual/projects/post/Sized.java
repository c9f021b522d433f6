// SPDX-License-Identifier: Apache-2.0
package post;

public interface Sized {
  default int width() { return 10; }
}
