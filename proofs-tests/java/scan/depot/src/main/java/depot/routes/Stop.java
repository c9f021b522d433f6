package depot.routes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;

/** A node of the road network, which may have cycles. */
public class Stop {
  private final List<Stop> roads = new ArrayList<>();

  public void connect(Stop other) {
    roads.add(Objects.requireNonNull(other));
  }

  public int reachable() {
    return visit(new HashSet<>());
  }

  private int visit(Set<Stop> seen) {
    if (seen.contains(this)) return 0; // fix: if (!seen.add(this)) return 0;
    int count = 1;
    for (Stop next : roads) count += next.visit(seen); // bug
    seen.add(this);
    return count;
  }
}
