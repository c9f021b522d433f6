// SPDX-License-Identifier: Apache-2.0
// Boxes that hold arrays, one of which the invariant reads.
import java.util.Arrays;
public class Shelf {
  static class Box { int[] weights; int[] notes; }
  Box box;
  int max;
  public boolean valid() { return box == null || box.weights == null || box.weights.length == 0 || (box.weights[0] >= 0 && box.weights[0] <= max); }
  private static void put(int[] a, int v) { if (a != null && a.length > 0) a[0] = v; }
  public void load(Box b) { if (b != null) put(b.weights, max); }
  public void loadOwn() { if (box != null) put(box.weights, max); }
  public void overloadOwn() { if (box != null) put(box.weights, max + 1); }
  public void empty(Box b) { if (b != null) put(b.weights, 0); }
  public void spoil(Box b) { if (b != null) put(b.weights, -1); }
  public void spoilNotes(Box b) { if (b != null) put(b.notes, -1); }
  public void spoilArray(int[] a) { put(a, -1); }
  public void copyIn(Box b) { if (b != null && b.weights != null && b.weights.length > 0) System.arraycopy(new int[] {max}, 0, b.weights, 0, 1); }
  public int[] snapshot(Box b) { if (b == null || b.weights == null || b.weights.length != 1) return null; int[] c = b.weights.clone(); c[0] = max; return c; }
  public int[] grown(Box b) { if (b == null || b.weights == null || b.weights.length != 1) return null; int[] c = Arrays.copyOf(b.weights, 2); c[1] = max; return c; }
  public void adopt(Box b) { if (b != null && b.weights != null && b.weights.length > 0 && b.weights[0] >= 0 && b.weights[0] <= max) { Box c = new Box(); c.weights = new int[] {b.weights[0]}; box = c; } }
  public void loadFirst(Box[] all) { if (all != null && all.length > 0 && all[0] != null) put(all[0].weights, max); }
  public static Shelf drain(Box b) { if (b != null) put(b.weights, -1); return new Shelf(); }
}
