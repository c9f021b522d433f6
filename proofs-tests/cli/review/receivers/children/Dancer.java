// SPDX-License-Identifier: Apache-2.0
// A dancer whose partner must point back.
public class Dancer {
  Dancer partner;
  int steps;
  public boolean valid() { return partner == null || (partner != this && partner.partner == this); }
  public void leave() { partner = null; }
  public void part() { if (partner != null) { partner.partner = null; partner = null; } }
  public void step() { steps++; }
}
