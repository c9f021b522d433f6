// SPDX-License-Identifier: Apache-2.0
/** The checker reads a field of an enum constant, and anyone can lower it. */
public class Plan {
  public enum Tier {
    BASIC,
    FULL;
    private int limit = 100;
    public void setLimit(int limit) { this.limit = limit; }
  }

  private final Tier tier = Tier.BASIC;
  private int used;

  public void use() {
    if (used < tier.limit) used++;
  }

  public boolean repOK() { return tier != null && (used == 0 || (used > 0 && used <= tier.limit)); }
}
