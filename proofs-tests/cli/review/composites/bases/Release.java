// SPDX-License-Identifier: Apache-2.0
// A release whose base class checks a link to an earlier version.
abstract class Version { Version previous; int number; boolean isNumbered() { return number >= 0 && previous != this; } }
public class Release extends Version {
  private int downloads;
  public boolean valid() { return isNumbered() && downloads >= 0; }
  public void renumber(int n) { if (n >= 0) number = n; }
  public void forget() { previous = null; }
  public void download() { if (downloads < 1000) downloads++; }
  public void rollBack() { number--; }
}
