// SPDX-License-Identifier: Apache-2.0
// A vertex whose edge has two owners.
public class Vertex {
  public static final class Edge { private Vertex from; private Vertex to; private int weight; }
  private Edge edge;
  private int total;
  public boolean valid() { return edge == null || ((edge.from == this || edge.to == this) && total == edge.weight); }
  public void join(Vertex o, int w) {
    if (o == null) return;
    Edge e = new Edge();
    e.from = this; e.to = o; e.weight = w; edge = e; o.edge = e; total = w; o.total = w;
  }
  public void reweigh(int w) { if (edge != null) { edge.weight = w; total = w; } }
  public void set(Edge e, int w) { if (e != null && e.from == this && e == edge) { e.weight = w; total = w; } }
  public void leave() { edge = null; }
  public void tell(int w) { if (edge != null && edge.to != null && edge.to != this) edge.to.total = w; }
}
