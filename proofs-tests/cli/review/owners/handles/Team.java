// SPDX-License-Identifier: Apache-2.0
// A list whose members know their team. Some methods change a member of another team.
public class Team {
  public static class Member {
    private Team team;
    private Member next;
    private int score;
  }

  private Member first, newest;
  private Team rival;

  boolean valid() {
    for (Member m = first; m != null; m = m.next) if (m.team != this || m.score < 0) return false;
    return true;
  }

  public Member hire() { Member m = new Member(); m.team = this; m.next = first; first = m; newest = m; return m; }

  // The old team still links the member.
  public void adopt(Member m) {
    if (m == null || m.team == this || m.score < 0) return;
    m.team = this;
    m.next = first;
    first = m;
  }

  public void fine(Member m) { if (m != null && m.team != null && m.team != this) m.score--; }

  public void fineNewest() {
    if (rival != null && rival != this && rival.newest != null && rival.newest.team == rival) rival.newest.score--;
  }

  public void fineFirst() {
    if (rival != null && rival != this && rival.first != null && rival.first.team == rival) rival.first.score--;
  }

  public void fineNewestOf(Team t) {
    if (t != null && t != this && t.newest != null && t.newest.team == t) t.newest.score--;
  }

  public void reset(Member m) { if (m != null && m.team == this) m.score = 0; }
  public void setRival(Team t) { rival = t; }
}
