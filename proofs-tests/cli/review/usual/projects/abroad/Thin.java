// SPDX-License-Identifier: Apache-2.0
package abroad;

public interface Thin extends post.Sized {
  @Override default int width() { return 0; }
}
