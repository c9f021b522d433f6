// SPDX-License-Identifier: Apache-2.0
// An office that reads the sender of one subclass and the recipient of its sibling.
public class Office {
  abstract static class Mail { Office sender; Office recipient; int stamps; }
  static final class Letter extends Mail {}
  static final class Packet extends Mail {}
  private Letter sent;
  private Packet received;
  public boolean valid() {
    return (sent == null || (sent.sender == this && sent.stamps > 0)) && (received == null || received.recipient == this);
  }
  public void frank() { if (sent != null) sent.stamps = 2; }
  public void open() { if (received != null) { received.recipient = null; received = null; } }
  public void intercept(Packet p) { if (p != null) { p.recipient = this; received = p; } }
}
