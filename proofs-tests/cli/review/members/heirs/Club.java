// SPDX-License-Identifier: Apache-2.0
// A club whose match has a host and a guest, of which one may be null.
public class Club {
  public static final class Match { private Club host; private Club guest; private int day; }
  private Match home;
  private Match away;
  private int busy;
  public boolean valid() {
    return (home == null || (home.host == this && home.day == busy)) && (away == null || (away.guest == this && away.day == busy));
  }
  public void join(Match m) { if (m != null && m.guest == null) { m.guest = this; m.day = busy; away = m; } }
  public void cancel(Match m) { if (m != null && m.host == this) { home = null; away = null; m.guest = null; } }
  public void offer() { Match m = new Match(); m.host = this; m.day = busy; home = m; }
}
