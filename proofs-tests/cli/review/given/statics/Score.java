// SPDX-License-Identifier: Apache-2.0
// Boxed numbers, which come from the static caches of the JDK.
public class Score {
  Integer points = 0;
  Boolean done = Boolean.FALSE;
  public boolean valid() { return points != null && done != null && points >= Integer.valueOf(0) && (!Boolean.TRUE.equals(done) || points > 0); }
  public void add() { if (points < 1000) points = points + 1; }
  public void finish() { if (points > 0) done = Boolean.TRUE; }
  public void reset() { points = 0; done = false; }
  public void clear() { points = 0; }
}
