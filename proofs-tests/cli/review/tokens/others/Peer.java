// SPDX-License-Identifier: Apache-2.0
// An object that reaches another one, a static field and a callback.
public class Peer {
  private static int floor;
  private static Peer last;
  private final int[] cell = new int[1];
  private Peer peer;
  private Object tag;
  private int size;
  public boolean valid() { return size >= floor && cell != null && cell.length == 1 && cell[0] >= 0; }
  public void set(int n) { if (n >= floor && n >= 0) { size = n; cell[0] = n; } }
  public void link(Peer p, Object t) { peer = p; tag = t; }
  public void raise() { floor = size; }
  public void poke() { if (peer != null && peer != this) peer.size = -1; }
  public void pokeTag() { if (tag instanceof Peer p && p != this) p.size = -1; }
  public void pokeLast() { if (last != null && last != this) last.size = -1; }
  public void remember() { last = this; }
  public void spawn() { Peer p = new Peer(); p.size = -1; peer = p; }
  public void spawnInto(Object[] out) {
    Peer p = new Peer(); p.size = -1; if (out != null && out.length > 0) out[0] = p;
  }
  public Peer bad() { Peer p = new Peer(); p.size = -1; return p; }
  public Object badObject() { Peer p = new Peer(); p.size = -1; return p; }
  public Peer[] badArray() { Peer p = new Peer(); p.size = -1; return new Peer[] {p}; }
  public void fillPeer() { if (peer != null && peer.cell != cell) java.util.Arrays.fill(peer.cell, -1); }
  public void copyPeer() {
    if (peer != null && peer.cell != cell) System.arraycopy(new int[] {-1}, 0, peer.cell, 0, 1);
  }
  public void refuse(int n) { int old = size; size = n; if (n < old) throw new IllegalArgumentException(); }
  public void refuseFirst(int n) { if (n < size) throw new IllegalArgumentException(); size = n; }
}
