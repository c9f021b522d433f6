// SPDX-License-Identifier: Apache-2.0
// A pump whose pipe shows its two ends through two interfaces.
public class Pump {
  interface Outlet { Pump source(); void push(int flow); }
  interface Inlet { Pump sink(); int flow(); }
  static final class Pipe implements Outlet, Inlet {
    Pump source; Pump sink; int flow;
    public Pump source() { return source; }
    public Pump sink() { return sink; }
    public int flow() { return flow; }
    public void push(int to) { flow = to; }
  }
  private Outlet out;
  private Inlet in;
  private int most;
  public boolean valid() {
    return (out == null || out.source() == this) && (in == null || (in.sink() == this && in.flow() <= most));
  }
  public void push(int flow) { if (out != null && flow <= most) out.push(flow); }
  public void unplug() { out = null; }
}
