// SPDX-License-Identifier: Apache-2.0
// The rule of a crew, in a file of its own.
class Rules {
  static Crew.Hand first(Crew c) { return c.first; }
  static boolean fits(Crew c, Crew.Hand h) { return h == null || (h.crew == c && h.hours <= c.max); }
  static void book(Crew.Hand h, int hours) { h.hours = hours; }
}
