// SPDX-License-Identifier: Apache-2.0
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;

/** A statement about a list or an array, whose elements are those of an ArrayList. */
final class SequenceStatement implements Statement<List<Object>> {
  private interface Query extends Function<Call<List<Object>>, Object> {}

  private interface Position extends ToIntFunction<Call<List<Object>>> {}

  private interface Condition extends Predicate<Call<List<Object>>> {}

  private interface Effect extends BiConsumer<Call<List<Object>>, List<Object>> {}

  private interface Rule extends Function<Call<List<Object>>, Expected> {}

  static final String LAYOUT = " (the elements, from the front, are ";
  private static final String KEEPS = "(?:,| and) keeps the ";
  private final Layouts.Layout layout;
  private Rule rule;
  private UnaryOperator<Object> compared = UnaryOperator.identity();
  private Position edited;

  /** The first clause has the usual effect and result. Of the cases that follow, the first that applies overrides them. */
  SequenceStatement(String sentence) {
    int end = sentence.indexOf(LAYOUT);
    layout = new Phrases<Layouts.Layout>().add("(.*)\\)", m -> Layouts.read(m.group(1))).read(sentence.substring(end + LAYOUT.length()));
    String[] clauses = sentence.substring(0, end).split("; ", -1);
    rule = new Phrases<Rule>()
        .add("it (.*?),? and returns (.*)", m -> usual(effect(m.group(1)), result(m.group(2))))
        .add("it (.*)", m -> usual(effect(m.group(1)), c -> Expected.VOID))
        .read(clauses[0]);
    for (int i = clauses.length - 1; i > 0; i--) rule = refined(rule, clauses[i]);
  }

  @Override
  public List<Object> contentsOf(Object container) {
    return layout.apply(container);
  }

  @Override
  public Expected expected(Call<List<Object>> call) {
    return rule.apply(call);
  }

  private static Rule usual(Effect effect, Query result) {
    return c -> {
      List<Object> after = new ArrayList<>(c.contents());
      effect.accept(c, after);
      return Expected.returning(after, result.apply(c));
    };
  }

  private Rule refined(Rule later, String words) {
    return new Phrases<Rule>()
        .add("(?:but|else) if (.*), it changes no element(.*)", m -> {
          Condition when = condition(m.group(1));
          Rule special = refusal(m.group(2));
          return c -> (when.test(c) ? special : later).apply(c);
        })
        .add("it compares by (equals|==)", m -> {
          if (m.group(1).equals("equals")) compared = Element::rankOf;
          return later;
        })
        .read(words);
  }

  private static Rule refusal(String words) {
    return new Phrases<Rule>()
        .add("", m -> c -> Expected.returning(c.contents(), Expected.VOID))
        .add(" and returns (\\S+)", m -> {
          Object result = Phrases.constant(m.group(1));
          return c -> Expected.returning(c.contents(), result);
        })
        .add(" and throws (\\w+(?: or \\w+)*)", m -> {
          List<String> names = List.of(m.group(1).split(" or "));
          return c -> new Expected(c.contents(), false, Expected.VOID, thrown -> names.contains(thrown.getClass().getSimpleName()));
        })
        .read(words);
  }

  private Condition condition(String words) {
    return new Phrases<Condition>()
        .add("there is no element", m -> c -> c.contents().isEmpty())
        .add("(\\w+) is null", m -> c -> c.value(m.group(1)) == null)
        .add("(\\w+) is null and there is some element", m -> c -> c.value(m.group(1)) == null && !c.contents().isEmpty())
        .add("(?:an|some) element equals (\\w+)", m -> c -> occurrence(c, "first", m.group(1)) >= 0)
        .add("no element equals (\\w+)", m -> c -> occurrence(c, "first", m.group(1)) < 0)
        .add("it holds at least (.*) elements", m -> {
          ToIntFunction<Object> capacity = Layouts.number(m.group(1));
          return c -> c.contents().size() >= capacity.applyAsInt(c.receiver());
        })
        .add("(\\w+) is not between ([01]) and the number of elements( [-+] 1)?", m -> {
          int first = Integer.parseInt(m.group(2)), beyond = m.group(3) == null ? 0 : Integer.parseInt(m.group(3).replace(" ", ""));
          return c -> c.rank(m.group(1)) < first || c.rank(m.group(1)) > c.contents().size() + beyond;
        })
        .read(words);
  }

  private int occurrence(Call<List<Object>> c, String which, String name) {
    List<Object> all = new ArrayList<>(c.contents());
    all.replaceAll(compared);
    Object sought = compared.apply(c.value(name));
    return which.equals("first") ? all.indexOf(sought) : all.lastIndexOf(sought);
  }

  /** `added` is 1 for the position of a new element, and otherwise 0. */
  private Position position(String words, int added) {
    return new Phrases<Position>()
        .add("the element at (.*)", m -> position(m.group(1), added))
        .add("the front", m -> c -> 0)
        .add("the back", m -> c -> c.contents().size() - 1 + added)
        .add("position (\\w+) \\(from ([01])\\)", m -> c -> Math.toIntExact(c.rank(m.group(1)) - Integer.parseInt(m.group(2))))
        .add("the (first|last) element that equals (\\w+)", m -> c -> occurrence(c, m.group(1), m.group(2)))
        .read(words);
  }

  private Effect effect(String words) {
    return new Phrases<Effect>()
        .add("changes no element", m -> (c, after) -> {})
        .add("removes all elements", m -> (c, after) -> after.clear())
        .add("reverses the order of the elements", m -> (c, after) -> Collections.reverse(after))
        .add("inserts (\\w+) at (.*)" + KEEPS + "other elements in order", m -> {
          Position at = position(m.group(2), 1);
          return (c, after) -> after.add(at.applyAsInt(c), c.value(m.group(1)));
        })
        .add("removes (.*)" + KEEPS + "others in order", m -> {
          edited = position(m.group(1), 0);
          return (c, after) -> after.remove(edited.applyAsInt(c));
        })
        .add("replaces (.*) by (\\w+)" + KEEPS + "others", m -> {
          edited = position(m.group(1), 0);
          return (c, after) -> after.set(edited.applyAsInt(c), c.value(m.group(2)));
        })
        .read(words);
  }

  private Query result(String words) {
    Phrases<Query> phrases = new Phrases<>();
    if (edited != null) phrases.add("that element|the old element", m -> elementAt(edited));
    return phrases
        .add("true", m -> c -> true)
        .add("this", m -> Call::receiver)
        .add("\\w+", m -> c -> c.value(words))
        .add("the number of elements", m -> c -> (long) c.contents().size())
        .add("whether (.*)", m -> condition(m.group(1))::test)
        .add("the position \\(from ([01])\\) of (.*)", this::index)
        .add("the .*", m -> elementAt(position(words, 0)))
        .read(words);
  }

  private Query index(Matcher m) {
    Position at = position(m.group(2), 0);
    return c -> at.applyAsInt(c) + Long.parseLong(m.group(1));
  }

  private static Query elementAt(Position at) {
    return c -> c.contents().get(at.applyAsInt(c));
  }
}
