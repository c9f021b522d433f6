// SPDX-License-Identifier: Apache-2.0
package post;

public final class Flat implements Fee {
  public int cents() { return 80; }
}
