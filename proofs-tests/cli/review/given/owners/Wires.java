// SPDX-License-Identifier: Apache-2.0
// Wires whose two ends name their owners by one token.
public class Wires {
  static class Id {}
  static class Wire { Id from; Id to; int load; }
  Id id;
  Wire out;
  Wire in;
  int max;
  public boolean valid() { return id != null && (out == null || (out.from == id && out.load <= max)) && (in == null || (in.to == id && in.load <= max)); }
  public void loadOut() { if (out != null) out.load = max; }
  public void loadWire(Wire w) { if (w != null && w.from == id) w.load = max; }
  public void dropOut() { out = null; }
  public void shrink() { if (max > 0) max--; }
}
