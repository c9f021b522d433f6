// SPDX-License-Identifier: Apache-2.0
/** Callers can lower the limit of the enum by its setter. */
public class Tuned {
  public enum Tier {
    BASIC;
    private int most = 5;

    public void setMost(int to) { most = to; }
  }
  private final Tier tier = Tier.BASIC;
  private int used;

  public void use() {
    if (used < tier.most) used++;
  }

  public boolean repOK() { return tier != null && used <= tier.most; }
}
