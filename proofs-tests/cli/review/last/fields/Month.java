// SPDX-License-Identifier: Apache-2.0
/** The checker of a class with a constant reads the length of a public static table. */
public class Month {
  public static final String[] NAMES = {"jan", "feb"};
  public static final Month FIRST = new Month(0);
  private final int index;
  private Month(int index) { this.index = index; }
  public String label() { return NAMES[index]; }
  boolean repOK() { return index >= 0 && index < NAMES.length; }
}
