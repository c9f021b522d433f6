// SPDX-License-Identifier: Apache-2.0
// A vertex whose edges know both ends as objects.
public class Untyped {
  static final class Edge { Object from; Object to; int weight; }
  private Edge out;
  private Edge in;
  private int sent;
  private int got;
  public boolean valid() {
    if (out == null ? sent != 0 : out.from != this || out.weight != sent) return false;
    return in == null ? got == 0 : in.to == this && in.weight == got;
  }
  public void connect(Untyped other, int w) {
    if (other == null || out != null || other.in != null) return;
    Edge e = new Edge(); e.from = this; e.to = other; e.weight = w;
    out = e; sent = w; other.in = e; other.got = w;
  }
  public void reweigh(int w) { if (out != null) { out.weight = w; sent = w; if (in == out) got = w; } }
  public int balance() { return got - sent; }
}
