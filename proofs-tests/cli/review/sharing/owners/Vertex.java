// SPDX-License-Identifier: Apache-2.0
// A vertex whose edges know both of their ends.
public class Vertex {
  public static class Edge { Vertex from; Vertex to; }
  private Edge out;
  private Edge in;
  boolean valid() { return (out == null || out.from == this) && (in == null || in.to == this); }
  public void connect(Vertex v) { if (v != null) { Edge e = new Edge(); e.from = this; e.to = v; out = e; v.in = e; } }
  public void cut() { if (out != null && out != in) { out.to = null; out = null; } }
  public void cutEdge(Edge e) { if (e != null && e.from == this && e != in) e.to = null; }
  public void adopt(Edge e) { if (e != null && e.from == null) { e.from = this; e.to = this; out = e; } }
  public void dropOut() { out = null; }
}
