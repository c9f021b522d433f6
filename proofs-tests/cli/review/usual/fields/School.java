// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.List;

/** A getter returns a part with a public list. */
public class School {
  public static final class Staff {
    public final List<String> names = new ArrayList<>(List.of("head"));
  }
  private final Staff staff = new Staff();
  public Staff staff() { return staff; }
  public int share() { return 100 / staff.names.size(); }
  boolean repOK() { return !staff.names.isEmpty(); }
}
