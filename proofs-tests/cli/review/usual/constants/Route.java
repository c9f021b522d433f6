// SPDX-License-Identifier: Apache-2.0
import java.util.Optional;

/** An immutable list ends in an invalid private marker, which no caller gets. */
public class Route {
  private static final Route END = new Route(0, null);
  private final int miles;
  private final Route next;
  private Route(int miles, Route next) {
    this.miles = miles;
    this.next = next;
  }
  public static Route of(int miles) { return new Route(Math.max(1, miles), END); }
  public Optional<Route> rest() { return next == END ? Optional.empty() : Optional.of(next); }
  public int miles() { return miles; }
  boolean repOK() { return miles > 0 && next != null; }
}
