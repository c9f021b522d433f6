// SPDX-License-Identifier: Apache-2.0
// Generates Java classes that store objects in one method and use them in another. A seed chooses the objects, the container
// around them, the field that holds it, and the route by which they get there.
#pragma once

#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>

namespace heapsum::testing::storing_classes {

struct Family {
  std::string type;
  std::string own;     // an expression that `use` evaluates, so that the type has a known class
  std::string use;     // of the variable v
  std::string narrow;  // a subtype that only a signature names
  std::vector<std::string> values;
};

inline std::vector<Family> families() {
  return {
      {"Comparator<String>",
       "new Comparator<String>() { public int compare(String a, String b) { return 0; } }",
       "v.compare(null, null)",
       "Part",
       {"Comparator.naturalOrder()", "Collections.reverseOrder()", "String.CASE_INSENSITIVE_ORDER",
        "Comparator.comparing(String::length)", "(a, b) -> 1", "String::compareTo",
        "new Part().reversed()", "new Part()"}},
      {"Function<String, String>",
       "new Function<String, String>() { public String apply(String s) { return s; } }",
       "v.apply(null)",
       "Part",
       {"Function.identity()", "UnaryOperator.<String>identity()", "s -> s", "String::trim",
        "new Part().andThen(s -> s)", "new Part()"}},
      {"List<String>",
       "new ArrayList<String>()",
       "v.contains(null)",
       "Vector<String>",
       {"List.of()", "Arrays.asList(\"a\")", "Collections.emptyList()", "new Stack<>()",
        "Collections.unmodifiableList(new Vector<>())", "new ArrayList<String>().subList(0, 0)",
        "Stream.of(\"a\").toList()", "Collections.synchronizedList(new ArrayList<>())",
        "new LinkedList<>()"}},
      {"Set<String>",
       "new HashSet<String>()",
       "v.contains(null)",
       "TreeSet<String>",
       {"Set.of()", "new HashMap<String, String>().keySet()", "Collections.singleton(\"a\")",
        "new TreeSet<>(Comparator.<String>reverseOrder())", "new LinkedHashSet<>()",
        "new TreeSet<String>().descendingSet()", "new HashSet<>() {}"}},
      {"Number",
       "Integer.valueOf(0)",
       "v.intValue()",
       "Long",
       {"1f", "(short) 1", "new AtomicLong()", "java.math.BigDecimal.ONE"}},
      {"Object",
       "new Object()",
       "v.hashCode()",
       "Part",
       {"new Part()", "Map.of()", "new TreeMap<>()", "\"a\"", "1L", "new Object() {}",
        "Comparator.naturalOrder()", "Map.entry(1, 2)"}},
  };
}

/// In these, {0} is the type of the objects, and {1} the field. `store` stores the variable v.
struct Shape {
  std::string type, first, store, load;
};

inline std::vector<Shape> shapes() {
  return {
      {"{0}", "null", "{1} = v", "{1}"},
      {"Object", "null", "{1} = v", "({0}) {1}"},
      {"List<{0}>", "new ArrayList<>()", "{1}.add(v)", "{1}.get(0)"},
      {"Deque<{0}>", "new ArrayDeque<>()", "{1}.push(v)", "{1}.peek()"},
      {"Map<String, {0}>", "new HashMap<>()", "{1}.put(\"\", v)", "{1}.get(\"\")"},
      {"Map<String, List<{0}>>", "new TreeMap<>()",
       "{1}.computeIfAbsent(\"\", k -> new ArrayList<>()).add(v)", "{1}.get(\"\").get(0)"},
      {"Object[]", "new Object[1]", "{1}[0] = v", "({0}) {1}[0]"},
      {"Optional<{0}>", "Optional.empty()", "{1} = Optional.of(v)", "{1}.get()"},
      {"AtomicReference<{0}>", "new AtomicReference<>()", "{1}.set(v)", "{1}.get()"},
      {"Box<{0}>", "new Box<>()", "{1}.put(v)", "{1}.content"},
  };
}

struct Holder {
  std::string kind, members, access;  // in `members`, {0} declares the field
};

inline std::vector<Holder> holders() {
  return {
      {"class", "private {0}", "held"},
      {"class", "{0}", "held"},
      {"class", "private static {0}", "held"},
      {"enum", "ONLY; private {0}", "held"},
      {"class",
       "private static class Row {{ {0} }} private final List<Row> rows = new ArrayList<>(); "
       "{{ rows.add(new Row()); }}",
       "rows.get(0).held"},
  };
}

/// Each passes the variable `made` of the type {0} to `keep`.
inline std::vector<std::string> routes() {
  return {"keep(made)",
          "keep(made)",
          "keep(Optional.of(made).get())",
          "keep(Objects.requireNonNullElse(null, made))",
          "keep(((Supplier<{0}>) () -> made).get())",
          "Collections.singleton(made).forEach(one -> keep(one))"};
}

/// Returns the source of the class Storing in the package. Its methods `use` and `peek` read the objects.
inline std::string source(const std::string& package, unsigned seed) {
  std::mt19937 random(seed);
  const auto one_of = [&](const auto& all) { return all[random() % all.size()]; };
  const Family family = one_of(families());
  const Shape shape = one_of(shapes());
  const Holder holder = one_of(holders());
  const auto filled = [&](const std::string& text) {
    return fmt::format(fmt::runtime(text), family.type, holder.access);
  };
  const std::string route = filled(one_of(routes())), value = one_of(family.values);
  const std::string own = random() % 4 == 0 ? "null" : family.own;
  const std::string parameter = one_of(std::vector<std::string>{"", family.narrow, family.type});
  return fmt::format(
      R"(package {0};
import java.util.*;
import java.util.concurrent.atomic.*;
import java.util.function.*;
import java.util.stream.*;
{1} Storing {{
  {2}
  private void keep({3} v) {{ {4}; }}
  void store() {{ {3} made = {5}; {6}; }}
  {7}
  void use() {{ {3} v = {8}; if (v == null) v = {9}; {10}; }}
  static void peek(Map<String, {11}> all) {{ {3} v = all.get(null); {10}; }}
}}
class Box<T> {{ T content; void put(T next) {{ content = next; }} }}
class Part implements Comparator<String>, Function<String, String> {{
  public int compare(String a, String b) {{ return 1; }}
  public String apply(String s) {{ return s; }}
}}
)",
      package, holder.kind,
      fmt::format(fmt::runtime(holder.members),
                  filled(shape.type) + " held = " + shape.first + ";"),
      family.type, filled(shape.store), value, route,
      parameter.empty() ? "" : "void take(" + parameter + " given) { keep(given); }",
      filled(shape.load), own, family.use, family.narrow);
}

}  // namespace heapsum::testing::storing_classes
