// SPDX-License-Identifier: Apache-2.0
// A vertex whose edges know both ends by typed tokens.
public class Keyed {
  static final class Edge { Key from; Key to; int weight; }
  private static final class Key {}
  private final Key token = new Key();
  private Edge out;
  private Edge in;
  private int sent;
  private int got;
  public boolean valid() {
    if (out == null ? sent != 0 : out.from != token || out.weight != sent) return false;
    return in == null ? got == 0 : in.to == token && in.weight == got;
  }
  public void connect(Keyed other, int w) {
    if (other == null || out != null || other.in != null) return;
    Edge e = new Edge(); e.from = token; e.to = other.token; e.weight = w;
    out = e; sent = w; other.in = e; other.got = w;
  }
  public void reweigh(int w) { if (out != null) { out.weight = w; sent = w; if (in == out) got = w; } }
  public int balance() { return got - sent; }
}
