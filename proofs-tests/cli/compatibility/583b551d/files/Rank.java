/** Its order is not antisymmetric. */
public class Rank implements Comparable<Rank> {
  private final int level;

  public Rank(int level) { this.level = level; }

  @Override public int compareTo(Rank other) { return level == other.level ? 0 : 1; }
}
