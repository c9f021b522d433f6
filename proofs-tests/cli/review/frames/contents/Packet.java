// SPDX-License-Identifier: Apache-2.0
// Frames whose bytes and whose header are reached through getters.
public class Packet {
  static class Header { int length; }
  static class Frame { byte[] bytes; Header header; byte[] bytes() { return bytes; } Header header() { return header; } }
  static class Buffer { byte[] bytes; }
  Frame frame;
  byte version;
  public boolean valid() { return frame == null || (frame.header != null && frame.header.length <= version && frame.bytes != null && frame.bytes.length > 0 && frame.bytes[0] == version); }
  public void stamp(Frame f) { if (f != null && f.bytes() != null && f.bytes().length > 0) f.bytes()[0] = version; }
  public void resize(Frame f) { if (f != null && f.header() != null) f.header().length = version; }
  public void export(Buffer b) { if (b != null) { b.bytes = new byte[1]; b.bytes[0] = version; } }
  public void stampNew(Frame f) { if (f == null || f.header == null) return; Frame c = new Frame(); c.header = new Header(); c.header.length = version; c.bytes = new byte[1]; c.bytes[0] = version; frame = c; }
  public void erase(Buffer b) { if (b != null && b.bytes != null && b.bytes.length > 0) b.bytes[0] = 0; }
}
