// SPDX-License-Identifier: Apache-2.0
import java.util.Date;

/** Dates are copied on the way in and on the way out. */
public final class Period {
  private final Date start, end;

  public Period(long from, long to) {
    if (from > to) throw new IllegalArgumentException();
    start = new Date(from);
    end = new Date(to);
  }

  public Date end() { return new Date(end.getTime()); }

  public boolean repOK() {
    return start != null && end != null && start.getTime() <= end.getTime();
  }
}
