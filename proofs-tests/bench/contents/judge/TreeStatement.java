// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A statement about a tree. The TreeMap has the value of each key in a map, and otherwise the number of its copies. */
final class TreeStatement implements Statement<TreeMap<Long, Object>> {
  private interface Query extends Function<Call<TreeMap<Long, Object>>, Object> {}

  private interface Condition extends Predicate<Call<TreeMap<Long, Object>>> {}

  private interface Effect extends BiConsumer<Call<TreeMap<Long, Object>>, TreeMap<Long, Object>> {}

  private interface Rule extends Function<Call<TreeMap<Long, Object>>, Expected> {}

  private static final String ONLY = " and changes no other entry";
  private Rule rule;
  private Query takenKey;

  /** The first clause has the effect. Each later one adds the result, or a case that overrides the earlier ones. */
  TreeStatement(String sentence) {
    String[] clauses = sentence.split("; ", -1);
    Effect effect = effect(clauses[0]);
    rule = c -> {
      TreeMap<Long, Object> after = new TreeMap<>(c.contents());
      effect.accept(c, after);
      return Expected.returning(after, Expected.VOID);
    };
    for (int i = 1; i < clauses.length; i++) rule = refined(rule, clauses[i]);
  }

  @Override
  public TreeMap<Long, Object> contentsOf(Object container) {
    TreeMap<Long, Object> entries = new TreeMap<>();
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    Deque<Object> open = new ArrayDeque<>(Stream.ofNullable(Fields.get(container, "root")).toList());
    while (!open.isEmpty()) {
      Object node = open.pop();
      if (!seen.add(node)) throw new IllegalStateException("a node is shared");
      Long key = (Long) Element.rankOf(Fields.get(node, "key"));
      if (Fields.has(node, "value")) entries.put(key, Element.exact(Fields.get(node, "value")));
      else addCopy(entries, key);
      for (String side : new String[] {"left", "right"}) if (Fields.get(node, side) != null) open.push(Fields.get(node, side));
    }
    return entries;
  }

  @Override
  public Expected expected(Call<TreeMap<Long, Object>> call) {
    return rule.apply(call);
  }

  /** Copies are counted in an Integer, which no stored value is. */
  private static int copies(Object held) {
    return held instanceof Integer n ? n : 1;
  }

  private static void addCopy(TreeMap<Long, Object> entries, Long key) {
    entries.merge(key, 1, (old, one) -> copies(old) + 1);
  }

  private static void removeCopy(TreeMap<Long, Object> entries, Object key) {
    Object held = entries.remove(key);
    if (copies(held) > 1) entries.put((Long) key, copies(held) - 1);
  }

  private Effect effect(String words) {
    return new Phrases<Effect>()
        .add("it changes nothing", m -> (c, after) -> {})
        .add("it removes all entries", m -> (c, after) -> after.clear())
        .add("it adds one more (\\w+)" + ONLY, m -> (c, after) -> addCopy(after, c.rank(m.group(1))))
        .add("it adds (\\w+) unless it is there," + ONLY, m -> (c, after) -> after.putIfAbsent(c.rank(m.group(1)), 1))
        .add("it maps (\\w+) to (\\w+)" + ONLY, m -> (c, after) -> after.put(c.rank(m.group(1)), c.value(m.group(2))))
        .add("it maps (\\w+) to (\\w+) unless \\1 is there," + ONLY, m -> (c, after) -> {
          if (!after.containsKey(c.rank(m.group(1)))) after.put(c.rank(m.group(1)), c.value(m.group(2)));
        })
        .add("it removes one (\\w+)" + ONLY, m -> (c, after) -> removeCopy(after, c.rank(m.group(1))))
        .add("it removes (\\w+)" + ONLY, m -> (c, after) -> after.remove(c.rank(m.group(1))))
        .add("it removes (the \\w+ key)( once)?" + ONLY, m -> {
          takenKey = result(m.group(1));
          return (c, after) -> {
            if (after.isEmpty()) return;
            if (m.group(2) == null) after.remove(takenKey.apply(c));
            else removeCopy(after, takenKey.apply(c));
          };
        })
        .read(words);
  }

  /** A query for a key gives null if there is none. */
  private Query result(String words) {
    Phrases<Query> phrases = new Phrases<Query>()
        .add("true", m -> c -> true)
        .add("whether there is no entry", m -> c -> c.contents().isEmpty())
        .add("whether there was one", m -> c -> !c.contents().isEmpty())
        .add("whether (\\w+) (?:is|was) there", m -> c -> c.contents().containsKey(c.rank(m.group(1))))
        .add("whether (\\w+) was new", m -> c -> !c.contents().containsKey(c.rank(m.group(1))))
        .add("the number of entries", m -> c -> c.contents().values().stream().mapToLong(TreeStatement::copies).sum())
        .add("a key that equals (\\w+)", m -> c -> c.rank(m.group(1)))
        .add("the (?:old )?value of (\\w+)", m -> c -> c.contents().get(c.rank(m.group(1))))
        .add("the least key", m -> c -> c.contents().ceilingKey(Long.MIN_VALUE))
        .add("the greatest key", m -> c -> c.contents().floorKey(Long.MAX_VALUE))
        .add("the greatest key up to (\\w+)", m -> c -> c.contents().floorKey(c.rank(m.group(1))))
        .add("the least key from (\\w+) on", m -> c -> c.contents().ceilingKey(c.rank(m.group(1))));
    return (takenKey == null ? phrases : phrases.add("that key", m -> takenKey)).read(words);
  }

  /** "None" is about the key that the query looks for. */
  private static Condition condition(String words, Query sought) {
    Phrases<Condition> phrases = new Phrases<Condition>()
        .add("(\\w+) is absent", m -> c -> !c.contents().containsKey(c.rank(m.group(1))))
        .add("(\\w+) is there", m -> c -> c.contents().containsKey(c.rank(m.group(1))));
    return (sought == null ? phrases : phrases.add("there is none", m -> c -> sought.apply(c) == null)).read(words);
  }

  private static Rule returning(Rule earlier, Query result) {
    return c -> Expected.returning(earlier.apply(c).contents(), result.apply(c));
  }

  private static Rule throwing(Rule usual, Condition when) {
    return c -> when.test(c) ? Expected.throwing(c.contents()) : usual.apply(c);
  }

  private Rule refined(Rule earlier, String words) {
    return new Phrases<Rule>()
        .add("it returns (.*), or (\\S+) if (.*)", m -> {
          Query usual = result(m.group(1));
          Object special = Phrases.constant(m.group(2));
          Condition when = condition(m.group(3), usual);
          return returning(earlier, c -> when.test(c) ? special : usual.apply(c));
        })
        .add("it returns (.*), but throws if (.*), without any change",
            m -> throwing(returning(earlier, result(m.group(1))), condition(m.group(2), result(m.group(1)))))
        .add("it returns (.*)", m -> returning(earlier, result(m.group(1))))
        .add("it throws if (.*), without any change", m -> throwing(earlier, condition(m.group(1), takenKey)))
        .add("if (\\w+) is null, it (.*)", m -> {
          Rule special = forNull(m.group(2));
          return c -> (c.value(m.group(1)) == null ? special : earlier).apply(c);
        })
        .add("keys that compare as equal count as one key", m -> earlier)
        .read(words);
  }

  private Rule forNull(String words) {
    return new Phrases<Rule>()
        .add("throws and changes nothing", m -> c -> Expected.throwing(c.contents()))
        .add("changes nothing", m -> unchanged(Expected.VOID))
        .add("changes nothing, and may throw", m -> unchanged(Expected.VOID).andThen(Expected::orThrowing)::apply)
        .add("changes nothing and returns (\\S+)", m -> unchanged(Phrases.constant(m.group(1))))
        .add("changes nothing, and throws or returns (\\S+)",
            m -> unchanged(Phrases.constant(m.group(1))).andThen(Expected::orThrowing)::apply)
        .read(words);
  }

  private static Rule unchanged(Object result) {
    return c -> Expected.returning(c.contents(), result);
  }
}
