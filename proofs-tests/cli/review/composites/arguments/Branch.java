// SPDX-License-Identifier: Apache-2.0
// A branch whose twig is declared as a branch, with methods that take further branches.
class Twig { Branch stem; }
public class Branch extends Twig {
  private Branch shoot;
  public boolean valid() { return shoot == null || shoot.stem == this; }
  public void graft(Branch b) { if (b != null && b.shoot != b) { b.stem = this; shoot = b; } }
  public void graftFree(Branch b) { if (b != null && b.stem == null) { b.stem = this; shoot = b; } }
}
