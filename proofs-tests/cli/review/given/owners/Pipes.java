// SPDX-License-Identifier: Apache-2.0
// Pipes whose two ends name their owners by two tokens.
public class Pipes {
  static class Port {}
  static class Pipe { Port from; Port to; int flow; }
  Port outlet;
  Port inlet;
  Pipe out;
  Pipe in;
  int max;
  public boolean valid() { return outlet != null && inlet != null && (out == null || (out.from == outlet && out.flow <= max)) && (in == null || (in.to == inlet && in.flow <= max)); }
  public void open() { if (out != null) out.flow = max; }
  public void openPipe(Pipe p) { if (p != null && p.from == outlet) p.flow = max; }
  public void detach() { in = null; }
}
