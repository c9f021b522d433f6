// SPDX-License-Identifier: Apache-2.0
import java.util.Date;

/** The getter hands out the date itself. */
public class Term {
  private final Date start = new Date(0), end = new Date(5);

  public Date end() { return end; }

  public boolean repOK() {
    return start != null && end != null && start.getTime() <= end.getTime();
  }
}
