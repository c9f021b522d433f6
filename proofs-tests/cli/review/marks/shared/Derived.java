// SPDX-License-Identifier: Apache-2.0
// A vertex whose edges know both ends in two classes.
public class Derived {
  static class Arrow { Derived to; int weight; }
  static final class Edge extends Arrow { Derived from; }
  private Edge out;
  private Arrow in;
  private int sent;
  private int got;
  public boolean valid() {
    if (out == null ? sent != 0 : out.from != this || out.weight != sent) return false;
    return in == null ? got == 0 : in.to == this && in.weight == got;
  }
  public void connect(Derived other, int w) {
    if (other == null || out != null || other.in != null) return;
    Edge e = new Edge(); e.from = this; e.to = other; e.weight = w;
    out = e; sent = w; other.in = e; other.got = w;
  }
  public void reweigh(int w) { if (out != null) { out.weight = w; sent = w; if (in == out) got = w; } }
  public int balance() { return got - sent; }
}
