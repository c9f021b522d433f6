// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The checker of a class with a constant reads a public immutable static list. */
public class Day {
  public static final List<Integer> LENGTHS = List.of(31, 28);
  public static final Day FIRST = new Day(1);
  private final int day;
  private Day(int day) { this.day = day; }
  public int share() { return 100 / day; }
  boolean repOK() { return day > 0 && day <= LENGTHS.get(0); }
}
