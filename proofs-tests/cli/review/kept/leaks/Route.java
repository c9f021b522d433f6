// SPDX-License-Identifier: Apache-2.0
import java.util.Collections;
import java.util.List;

/** The constructor wraps the caller's list and does not copy it. */
public class Route {
  private final List<String> stops;

  public Route(List<String> stops) {
    if (stops == null || stops.isEmpty()) throw new IllegalArgumentException();
    this.stops = Collections.unmodifiableList(stops);
  }

  public int length() { return stops.size(); }

  public boolean repOK() { return stops != null && !stops.isEmpty(); }
}
