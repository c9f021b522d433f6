// SPDX-License-Identifier: Apache-2.0
// Roads whose two ends are compared with a token in a local variable.
public class Roads {
  static class Id {}
  static class Road { Id from; Id to; int toll; }
  Id id;
  Road out;
  Road in;
  int max;
  public boolean valid() { Id me = id; return me != null && (out == null || (out.from == me && out.toll <= max)) && (in == null || (in.to == me && in.toll <= max)); }
  public void charge() { if (out != null) out.toll = max; }
  public void chargeRoad(Road r) { if (r != null) r.toll = max; }
  public void close() { out = null; }
}
