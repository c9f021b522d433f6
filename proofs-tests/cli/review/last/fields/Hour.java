// SPDX-License-Identifier: Apache-2.0
import java.util.List;

/** The checker reads a public immutable static list, and the class has a public constructor. */
public class Hour {
  public static final List<Integer> LIMITS = List.of(12, 24);
  private int hour = 1;
  public int share() { return 100 / hour; }
  boolean repOK() { return hour > 0 && hour <= LIMITS.get(1); }
}
