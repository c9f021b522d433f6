// SPDX-License-Identifier: Apache-2.0
// Constructors that mark a given stub and then refuse it, or pass it on.
public class Ticket {
  static class Stub { int left; }
  Stub stub;
  public boolean valid() { return stub == null || stub.left >= 0; }
  public Ticket() {}
  public Ticket(Stub s) { if (s == null) return; if (--s.left < 0) throw new IllegalArgumentException(); stub = s; }
  public Ticket(Stub s, int left) { this(); if (s != null && s.left >= 0 && left >= 0) { stub = new Stub(); stub.left = Math.min(left, s.left); } }
  public static Ticket redeem(Stub s) { return s == null || s.left > 0 ? new Ticket(s) : null; }
  public static Ticket cancel(Stub s) { if (s != null) s.left = -1; return null; }
  public static Ticket cancelAndKeep(Stub s) { Ticket t = new Ticket(); t.stub = s; if (s != null) s.left = -1; return t; }
}
