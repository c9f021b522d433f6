// SPDX-License-Identifier: Apache-2.0
// A landlord whose sublet hides the owner field of its superclass.
public class Landlord {
  static class Lease { Landlord owner; int rent; }
  static final class Sublet extends Lease { Landlord owner; }
  private Lease let;
  private Sublet taken;
  private int budget;
  public boolean valid() {
    return (let == null || let.owner == this) && (taken == null || (taken.owner == this && taken.rent <= budget));
  }
  public void sublet(Landlord other) {
    if (other == null) return;
    Sublet s = new Sublet(); ((Lease) s).owner = this; s.owner = other; s.rent = other.budget;
    let = s; other.taken = s;
  }
  public void charge(int rent) { if (let != null && rent <= budget) let.rent = rent; }
}
