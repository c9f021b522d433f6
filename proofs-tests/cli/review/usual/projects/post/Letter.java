// SPDX-License-Identifier: Apache-2.0
package post;

public class Letter {
  public int grams;
  public int stamps() { return 1; }
  public final int sheets() { return 2; }
}
