// SPDX-License-Identifier: Apache-2.0
/** The checker asks for the ordinal of an enum that has an array. */
public class Career {
  public enum Rank {
    JUNIOR(1),
    SENIOR(2, 3);
    private final int[] grades;
    Rank(int... grades) { this.grades = grades; }
  }
  private Rank rank = Rank.JUNIOR;
  private int stars;
  public void appoint(Rank next) {
    if (next == null) return;
    rank = next;
    stars = next.ordinal();
  }
  public int grades() { return rank.grades.length; }
  boolean repOK() { return rank != null && stars == rank.ordinal(); }
}
