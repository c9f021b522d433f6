// SPDX-License-Identifier: Apache-2.0
// A buffer whose methods change the array of a peer through the JDK.
import java.util.Arrays;

public class Buffer {
  private int[] data = {0};
  private Buffer peer;

  boolean valid() { return data != null && data.length == 1 && data[0] >= 0; }

  private boolean hasPeer() { return peer != null && peer.data != null && peer.data != data && peer.data.length == 1; }
  private int[] data() { return data; }

  public void fillPeer() { if (hasPeer()) Arrays.fill(peer.data, -1); }
  public void copyToPeer() { if (hasPeer()) System.arraycopy(new int[] {-1}, 0, peer.data, 0, 1); }
  public void byGetter() { if (hasPeer()) peer.data()[0]--; }

  public void copyFromPeer() { if (hasPeer() && peer.data[0] >= 0) System.arraycopy(peer.data, 0, data, 0, 1); }
  public Buffer copy() { Buffer b = new Buffer(); b.data = data.clone(); return b; }
  public Buffer copyOf() { Buffer b = new Buffer(); b.data = Arrays.copyOf(data, 1); return b; }
  public int[] ofPeer() { if (!hasPeer()) return null; int[] a = peer.data.clone(); a[0] = 0; return a; }
  public boolean same(Object o) { return o instanceof Buffer && Arrays.equals(data, ((Buffer) o).data); }
}
