// SPDX-License-Identifier: Apache-2.0
// A rack that reaches the samples of a tube through copies and library calls.
import java.util.Arrays;
public class Rack {
  public static final class Tube implements Cloneable {
    private Rack rack; private int[] level = new int[1];
    Tube copy() { try { return (Tube) clone(); } catch (CloneNotSupportedException e) { throw new AssertionError(); } }
  }
  private Tube tube;
  public boolean valid() {
    return tube == null || (tube.rack == this && tube.level != null && tube.level.length == 1 && tube.level[0] >= 0);
  }
  public Tube insert() { Tube t = new Tube(); t.rack = this; tube = t; return t; }
  private boolean isApart(Tube t) {
    return t != null && t.level != null && t.level.length == 1 && (tube == null || t.level != tube.level);
  }
  public void filled(Tube t) { if (isApart(t)) Arrays.fill(t.level, -1); }
  public void overwritten(Tube t) { if (isApart(t)) System.arraycopy(new int[] {-1}, 0, t.level, 0, 1); }
  public void shallow(Tube t) { if (isApart(t)) t.copy().level[0] = -1; }
  public void cloned(Tube t) { if (isApart(t)) { Tube[] all = {t}; all.clone()[0].rack = null; } }
  public void copied(Tube t) { if (isApart(t)) Arrays.copyOf(new Tube[] {t}, 1)[0].rack = null; }
  public void drain(Tube t) { if (t != null && t.rack == this && t.level != null && t.level.length == 1) t.level[0] = 0; }
}
