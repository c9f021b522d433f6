// SPDX-License-Identifier: Apache-2.0
package post;

public final class Standard implements Rule {
  public int days() { return 3; }
}
