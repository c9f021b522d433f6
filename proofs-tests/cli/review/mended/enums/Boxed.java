// SPDX-License-Identifier: Apache-2.0
/** The enum has a final object, whose field a method lowers for all objects. */
public class Boxed {
  private static class Quota { int most = 500; }
  private enum Tier {
    BASIC;
    final Quota quota = new Quota();
  }
  private final Tier tier = Tier.BASIC;
  private int used;

  public void use() {
    if (used < tier.quota.most) used++;
  }

  public void tighten() { tier.quota.most = used; }

  public boolean repOK() { return tier != null && used <= tier.quota.most; }
}
