// SPDX-License-Identifier: Apache-2.0
// A worker with two owners, a lead and a mentor.
public class Worker {
  Worker lead;
  Worker mentor;
  Worker report;
  Worker pupil;
  int grade;
  public boolean valid() { return (report == null || (report.lead == this && report.grade >= 0)) && (pupil == null || (pupil.mentor == this && pupil.grade > 0)); }
  public void resetFree(Worker w) { if (w != null && w.lead == null && w != pupil && w != w.pupil) w.grade = 0; }
  public void resetOwn(Worker w) { if (w != null && w.lead == this && w != pupil && w != w.pupil) w.grade = 0; }
  public void graduate() { pupil = null; }
}
