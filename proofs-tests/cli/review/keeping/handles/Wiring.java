// SPDX-License-Identifier: Apache-2.0
// Only a graph makes its vertices. A loop on one vertex fails.
public class Wiring {
  public static final class Vertex {
    private final int[] edges = new int[1];
    private int degree;

    private Vertex() {}
  }

  public Vertex vertex() {
    return new Vertex();
  }

  public boolean connect(Vertex a, Vertex b) {
    if (a.degree > 0 || b.degree > 0) return false;
    a.edges[a.degree++] = 1;
    b.edges[b.degree++] = 1;
    return true;
  }
}
