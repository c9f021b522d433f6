// SPDX-License-Identifier: Apache-2.0
// A station whose cable has a plug that knows its owner.
public class Ports {
  static final class Source { Ports owner; Cable cable; }
  static final class Cable { int load; }
  private Source out;
  private int sent;
  public boolean valid() { return out == null ? sent == 0 : out.owner == this && out.cable.load == sent; }
  public void open(int w) {
    Source s = new Source(); s.owner = this; s.cable = new Cable(); s.cable.load = w; out = s; sent = w;
  }
  public void load(int w) { if (out != null) { out.cable.load = w; sent = w; } }
}
