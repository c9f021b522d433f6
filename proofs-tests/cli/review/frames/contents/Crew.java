// SPDX-License-Identifier: Apache-2.0
// Members that know their crew and hold an array.
public class Crew {
  static class Member { Crew crew; int[] hours; }
  Member lead;
  int max;
  private static boolean has(Member m) { return m != null && m.hours != null && m.hours.length > 0; }
  public boolean valid() { return lead == null || (lead.crew == this && has(lead) && lead.hours[0] <= max); }
  public void book(Member m) { if (m != null && m.crew == this && has(m)) m.hours[0] = max; }
  public void overbook(Member m) { if (m != null && m.crew == this && has(m)) m.hours[0]++; }
  public void bookAny(Member m) { if (has(m)) m.hours[0] = max; }
  public void bookFree(Member m) { if (m != null && m.crew == null && has(m)) m.hours[0] = Integer.MAX_VALUE; }
}
