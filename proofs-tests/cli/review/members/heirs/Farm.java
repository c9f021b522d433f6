// SPDX-License-Identifier: Apache-2.0
// A farm whose two sibling classes of animals have one owner each.
public class Farm {
  public abstract static class Animal { int age; }
  public static final class Cow extends Animal { private Farm barn; }
  public static final class Hen extends Animal { private Farm coop; }
  private Cow cow;
  private Hen hen;
  public boolean valid() {
    return (cow == null || (cow.barn == this && cow.age >= 0)) && (hen == null || (hen.coop == this && hen.age >= 0));
  }
  public void buy(Cow c) { if (c != null && c.barn == null) { c.barn = this; c.age = 0; cow = c; } }
  public void renew() { if (hen != null) hen.age = 0; }
  public void retire(Animal a) { if (a != null && a != cow && a != hen) a.age = -1; }
  public void adopt(Animal a) {
    if (!(a instanceof Hen)) return;
    Hen h = (Hen) a;
    if (h.coop == null) { h.coop = this; h.age = 0; hen = h; }
  }
}
