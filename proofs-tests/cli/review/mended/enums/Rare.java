// SPDX-License-Identifier: Apache-2.0
/** The enum has a final array, which a method lowers for all objects if it gets a code. */
public class Rare {
  private enum Tier {
    BASIC;
    final int[] most = {5};
  }
  private final Tier tier = Tier.BASIC;
  private int used;

  public void use() {
    if (used < tier.most[0]) used++;
  }

  public void tighten(int code) {
    if (code * 7 == 864199) tier.most[0] = used;
  }

  public boolean repOK() { return tier != null && used <= tier.most[0]; }
}
