// SPDX-License-Identifier: Apache-2.0
/** The checker reads only the length of a public array. */
public class Pixel {
  public final int[] channels = new int[3];
  public int blue() { return channels[2]; }
  boolean repOK() { return channels != null && channels.length == 3; }
}
