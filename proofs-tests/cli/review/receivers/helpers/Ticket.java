// SPDX-License-Identifier: Apache-2.0
// A ticket that a separate class of rules checks.
final class Rules { static boolean hold(Ticket t) { java.util.Objects.requireNonNull(t); return t.priority >= 0 && t.duplicate != t; } }
public class Ticket {
  Ticket duplicate;
  int priority;
  public boolean valid() { return Rules.hold(this); }
  public void raise() { if (priority < 5) priority++; }
  public void mark(Ticket t) { if (t != this) duplicate = t; }
  public void markAny(Ticket t) { duplicate = t; }
}
