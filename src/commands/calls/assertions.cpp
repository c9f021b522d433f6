// SPDX-License-Identifier: Apache-2.0
// Writes a call sequence and its results as the body of a JUnit test.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>

#include <heapsum/calls/pool.hpp>
#include <heapsum/calls/readings.hpp>
#include <heapsum/calls/walks.hpp>

namespace heapsum::calls {

namespace {

using drivers::Role;
using jvm::Reading;
using jvm::Seen;

std::string array_assertion(const std::string& text, const std::string& actual,
                            const std::string& descriptor) {
  if (!descriptor.starts_with('[')) return fmt::format("assertNotNull({});", actual);
  return fmt::format("assertEquals({}, java.util.Arrays.{}({}));", text,
                     descriptor.size() == 2 ? "toString" : "deepToString", actual);
}

/// Returns an empty string if nothing can be asserted.
std::string assertion_of(const Seen& seen, const std::string& actual,
                         const std::string& descriptor) {
  const std::string expected = literal_of(seen).value_or("");
  switch (seen.kind) {
    case Seen::kNothing: return {};
    case Seen::kNull: return fmt::format("assertNull({});", actual);
    case Seen::kObject: return fmt::format("assertNotNull({});", actual);
    case Seen::kString: return fmt::format("assertEquals({}, {});", expected, actual);
    case Seen::kText: return fmt::format("assertEquals({}, {}.toString());", expected, actual);
    case Seen::kArray: return array_assertion(expected, actual, descriptor);
    default: break;
  }
  if (descriptor.size() > 1)
    return fmt::format("assertEquals({}.valueOf({}), {});", drivers::box_name(seen.kind), expected,
                       actual);
  if (seen.kind == 'Z')
    return fmt::format("assert{}({});", seen.value.bits != 0 ? "True" : "False", actual);
  return fmt::format("assertEquals({}, {}{});", expected, actual,
                     seen.kind == 'F' || seen.kind == 'D' ? ", 0" : "");
}

/// Returns the exception's class, or its nearest superclass that the test can name.
std::string nameable_exception(std::string name, callers::Api& api, const std::string& package) {
  std::ranges::replace(name, '.', '/');
  while (name != classfile::kThrowable && !api.is_named(name, package)) {
    const classfile::ClassFile* c = api.find(name);
    name = c != nullptr && c->super_name ? *c->super_name : classfile::kThrowable;
  }
  if (const std::string in = callers::package_of(name); in == package || in == "java/lang")
    name.erase(0, name.rfind('/') + 1);
  std::ranges::replace_if(
      name, [](char c) { return c == '/' || c == '$'; }, '.');
  return name;
}

/// Returns the lines of a statement that has ended with this result.
std::vector<std::string> asserted_lines(const drivers::JavaStatement& s, const Seen& seen) {
  const bool is_call = s.expression.ends_with(')');
  // The calls that follow show an object in a variable, and the test knows which arguments are null.
  const bool is_known = s.variable.empty()
                            ? !is_call && (seen.kind == Seen::kObject || seen.kind == Seen::kNull)
                            : seen.kind == Seen::kText || s.expression.starts_with("new ");
  const std::string assertion =
      is_known ? ""
               : assertion_of(seen, s.variable.empty() ? s.expression : s.variable, s.descriptor);
  std::vector<std::string> lines;
  if (!s.variable.empty() || (assertion.empty() && s.role == Role::tested))
    lines.push_back(s.text + ";");
  if (!assertion.empty()) lines.push_back(assertion);
  return lines;
}

/// Returns an empty string if the next readings say all that this one does.
std::string line_of(const Reading& r, const Sequence& sequence) {
  const std::string actual = in_java(r.expression, sequence);
  const std::string other = in_java(text_of(r.seen), sequence);
  switch (r.seen.kind) {
    case Reading::kEntered:
    case Reading::kOrdered:
    case Reading::kUnordered: return {};
    case Reading::kDeclared: return actual + ";";
    case Reading::kSame:
      return other == actual ? "" : fmt::format("assertSame({}, {});", other, actual);
    case Reading::kApart: return fmt::format("assertNotSame({}, {});", other, actual);
    case Reading::kThrown:
      return fmt::format("assertThrows(RuntimeException.class, () -> {});", actual);
    default:
      return assertion_of(r.seen, actual,
                          r.is_primitive ? std::string{r.seen.kind} : "Ljava/lang/Object;");
  }
}

bool has_parts(const Reading& r) {
  return r.seen.kind == Reading::kEntered || r.seen.kind == Reading::kOrdered ||
         r.seen.kind == Reading::kUnordered;
}

/// The readings of one result.
struct Parts {
  std::span<const Reading> readings;
  bool is_cut;  // they end before the objects do
};

/// Returns the lines of a statement together with those of the objects that its result reaches. They evaluate a call once.
std::vector<std::string> lines_with_readings(drivers::JavaStatement s, const Seen& seen,
                                             const Parts& parts, const Sequence& sequence) {
  std::span<const Reading> readings = parts.readings;
  const bool is_call = s.expression.ends_with(')');
  // The result itself tells as much as a first reading that enters nothing.
  if (!readings.empty() && readings[0].seen.kind == Seen::kObject) readings = readings.subspan(1);
  std::vector<std::string> lines;
  for (const Reading& r : readings)
    if (std::string line = line_of(r, sequence); !line.empty()) lines.push_back(std::move(line));
  if (lines.empty()) return asserted_lines(s, seen);
  const bool has_variable = readings.size() > 1 && readings[1].seen.kind == Reading::kDeclared;
  // The string shows what the readings leave out. A call whose parts need no variable is a getter.
  const bool is_repeatable = !is_call || has_variable || (parts.is_cut && has_parts(readings[0]));
  const bool is_held = is_call && has_variable;
  if (!is_repeatable || (seen.kind != Seen::kText && seen.kind != Seen::kArray) ||
      (readings[0].seen.kind == Reading::kUnordered && readings.back().seen.kind != 'I'))
    return lines;
  if (is_held) s.expression = text_of(readings[1].seen);
  // A sorted copy has another string.
  if (is_held && !readings[1].expression.ends_with('@')) return lines;
  const std::string whole = assertion_of(seen, s.expression, s.descriptor);
  if (lines.size() > 1 || readings.back().seen.value != seen.value)
    lines.insert(lines.begin() + (is_held ? 1 : 0), whole);
  return lines;
}

std::string throwing_line(const drivers::JavaStatement& s, const std::string& thrown,
                          Thrown exception) {
  // A cast is not a statement.
  const std::string call = s.expression.starts_with('(')
                               ? s.expression.substr(s.expression.find(") ") + 2)
                               : s.expression;
  return exception == Thrown::fails
             ? call + ";"
             : fmt::format("assertThrows({}.class, () -> {});", thrown, call);
}

/// Each call of a walk has a result, and a call that throws is one more step.
java::TestMethod asserting_walk(const Sequence& sequence, const jvm::TestRun& run,
                                callers::Api& api) {
  const jvm::Walk& walk = *sequence.walk;
  const auto name_at = [&](std::size_t n) {
    const std::string method = entry_of(walk.calls[n]).method;
    return method.starts_with('<') ? "constructor" : method.substr(0, method.find('('));
  };
  const std::size_t last = walk.calls.size() - 1;
  java::TestMethod test{name_at(walk.focus) +
                        (walk.focus == last
                             ? "_after_" + name_at(last - std::min<std::size_t>(last, 1))
                             : "_then_" + name_at(last))};
  for (std::size_t n = 0; n < std::min(run.seen.size(), sequence.statements.size()); ++n) {
    const drivers::JavaStatement& s = sequence.statements[n];
    const Seen& seen = run.seen[n];
    if (seen.kind == Reading::kThrown)
      test.statements.push_back(throwing_line(
          s, nameable_exception(text_of(seen), api, callers::package_of(sequence.entry.owner)),
          Thrown::is_expected));
    else if (!s.variable.empty() ||
             (seen.kind == Seen::kNothing && (s.text.ends_with(')') || s.descriptor == "V")))
      test.statements.push_back(s.text + ";");
    else if (seen.kind != Seen::kNothing)
      test.statements.push_back(assertion_of(seen, s.expression, s.descriptor));
  }
  return test;
}

}  // namespace

java::TestMethod asserting(const Sequence& sequence, const jvm::TestRun& run, callers::Api& api,
                           Thrown exception) {
  if (sequence.walk) return asserting_walk(sequence, run, api);
  const programs::Entry& entry = sequence.entry;
  java::TestMethod test{entry.method.starts_with('<')
                            ? "constructor"
                            : entry.method.substr(0, entry.method.find('('))};
  std::vector<std::string>& lines = test.statements;
  auto seen = run.seen.begin();
  const auto unread = unread_in(run);
  std::set<std::string> drained;  // observers that have thrown or returned null
  std::set<std::string> read;  // getters among the readings, which need not come again as observers
  for (const drivers::JavaStatement& s : sequence.statements) {
    if (s.role == Role::setup) {
      lines.push_back(s.text + ";");
    } else if (seen != run.seen.end()) {
      const auto result = static_cast<std::size_t>(seen - run.seen.begin());
      const Parts parts{readings_of(run, result), unread.contains(result)};
      if (!drained.contains(s.text) && (s.role == Role::tested || !read.contains(s.text)))
        std::ranges::move(lines_with_readings(s, *seen, parts, sequence),
                          std::back_inserter(lines));
      for (const Reading& r : parts.readings)
        if (!r.expression.ends_with('@') && !(parts.is_cut && has_parts(r)))
          read.insert(in_java(r.expression, sequence));
      if (s.role == Role::observer && (seen->kind == Seen::kNothing || seen->kind == Seen::kNull))
        drained.insert(s.text);
      ++seen;
    } else {
      const std::string thrown =
          nameable_exception(run.exception, api, callers::package_of(entry.owner));
      lines.push_back(throwing_line(s, thrown, exception));
      test.name += "_throws" + thrown.substr(thrown.rfind('.') + 1);
      return test;
    }
  }
  test.name += "_returns";
  if (run.seen.empty()) return test;
  if (run.seen[0].kind == 'Z') test.name += run.seen[0].value.bits != 0 ? "True" : "False";
  if (run.seen[0].kind == Seen::kNull) test.name += "Null";
  return test;
}

}  // namespace heapsum::calls
