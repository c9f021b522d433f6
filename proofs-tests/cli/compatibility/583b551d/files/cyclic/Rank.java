/** Its order is antisymmetric, but not transitive. */
public class Rank implements Comparable<Rank> {
  private final int level;

  public Rank(int level) { this.level = level; }

  @Override public int compareTo(Rank other) { return Math.floorMod(level % 3 - other.level % 3 + 1, 3) - 1; }
}
