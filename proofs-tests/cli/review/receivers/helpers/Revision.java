// SPDX-License-Identifier: Apache-2.0
// A revision that reads itself through locals of its base type.
class Stamp { Stamp origin; int number; }
public class Revision extends Stamp {
  public boolean valid() { Stamp s = this; Stamp t = s; return t.number > 0 && s.origin != t; }
  public void next() { if (number < 99) number++; }
  public void reset() { number = 0; }
  public void fork() { origin = null; }
}
