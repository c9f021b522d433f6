// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The few members of each type that one aimed walk draws from. Some run the edit, more of them are near it and build its state, and
 * one is any member. Among all members of a large class, the calls that a difference needs would seldom meet.
 */
final class Focus {
  private static final int RUNNING = 2, NEAR = 5, SIZE = RUNNING + NEAR + 1, NEAREST_WEIGHT = 24;

  private final Map<String, Integer> distances;
  private final Domain domain;
  private final Map<List<Members.Callable>, List<Members.Callable>> chosen = new IdentityHashMap<>();

  /** The distances are those of equiv/java/distances.hpp. Without any, the walk is not aimed. */
  Focus(Map<String, Integer> distances, Domain domain) {
    this.distances = distances;
    this.domain = domain;
  }

  List<Members.Callable> of(List<Members.Callable> all) {
    return distances.isEmpty() || all.size() <= SIZE ? all : chosen.computeIfAbsent(all, this::drawn);
  }

  /** Some of these static members were edited, or were seen to run an edit although they build no instance. */
  boolean prefers(List<Members.Callable> statics) {
    for (Members.Callable c : distances.isEmpty() ? List.<Members.Callable>of() : statics)
      if (c.runsEdit && c.result.raw != c.owner.raw || distances.getOrDefault(c.name, 1) == 0) return true;
    return false;
  }

  private List<Members.Callable> drawn(List<Members.Callable> all) {
    List<Members.Callable> running = new ArrayList<>(), near = new ArrayList<>();
    for (Members.Callable c : all) {
      if (c.runsEdit || distances.getOrDefault(c.name, 1) % 2 == 0) running.add(c);
      if (c.runsEdit || distances.containsKey(c.name)) near.add(c);
    }
    if (near.isEmpty()) return all;
    Set<Members.Callable> few = new LinkedHashSet<>();
    while (few.size() < RUNNING && !running.isEmpty()) few.add(taken(running));
    near.removeAll(few);
    while (few.size() < RUNNING + NEAR && !near.isEmpty()) few.add(taken(near));
    few.add(domain.pick(all));
    return new ArrayList<>(few);
  }

  private int weightOf(Members.Callable c) {
    int byDistance = Math.max(1, NEAREST_WEIGHT / (2 + distances.getOrDefault(c.name, 2)));
    return byDistance * (c.runsEdit ? 2 : 1) * (c.writes ? 2 : 1);
  }

  /** Removes one member by its weight. */
  private Members.Callable taken(List<Members.Callable> from) {
    int sum = 0, at = 0;
    for (Members.Callable c : from) sum += weightOf(c);
    for (int left = domain.below(sum); (left -= weightOf(from.get(at))) >= 0; ) at++;
    return from.remove(at);
  }
}
