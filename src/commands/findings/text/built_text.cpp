// SPDX-License-Identifier: Apache-2.0
#include "built_text.hpp"

#include <algorithm>

#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>
#include "grounds/grounds.hpp"

namespace heapsum::report {
namespace {

constexpr std::size_t kFewOfClass = 3;

void write_signed(char sign, const std::string& text, std::ostream& out) {
  for (const std::string& part : wrapped(text, kLineWidth - 4))
    fmt::print(out, "  {} {}\n", std::exchange(sign, ' '), part);
}

void write_hanging(const std::string& text, std::ostream& out) {
  const char* margin = "";
  for (const std::string& part : wrapped(text, kLineWidth - 2))
    fmt::print(out, "{}{}\n", std::exchange(margin, "  "), part);
}

void write_built_class(const std::vector<const MethodCheck*>& rows, std::ostream& out) {
  const MethodCheck* worst = rows.front();
  std::vector<std::string> reasons;
  for (const MethodCheck* m : rows) {
    if (m->verdict == Verdict::violation || worst->verdict == Verdict::within_bounds) worst = m;
    for (const std::string& reason : m->reasons)
      if (std::ranges::count(reasons, reason) == 0) reasons.push_back(reason);
  }
  const StateSearch& search = worst->states.value();
  fmt::print(out, "{}  {}  {} in {}\n", search.of, word(worst->verdict),
             counted(rows.size(), "method"), counted(search.states, "built state"));
  if (worst->verdict == Verdict::within_bounds && !search.sentence.empty())
    write_signed('+', search.sentence, out);
  const bool is_open = worst->verdict == Verdict::inconclusive;
  if (is_open && search.covered) write_signed('+', search.covered->sentence, out);
  if (const std::size_t all = reasons.size(); all > kFewOfClass + 1) {
    reasons.resize(kFewOfClass);
    reasons.push_back(fmt::format("{} more reasons; -v lists them", all - kFewOfClass));
  }
  for (const std::string& reason : reasons)
    write_signed('-', worst->verdict == Verdict::violation ? "also open: " + reason : reason, out);
  if (is_open) write_next_steps(search, "heapsum scan", out);
}

}  // namespace

/// The options stay on one line, so that they can be copied.
void write_next_steps(const StateSearch& search, std::string_view instead, std::ostream& out) {
  if (search.is_out_of_scope)
    write_hanging(
        fmt::format(
            "hint: {} is outside the scope of --inputs built, so use {}. It looks into the "
            "caller's objects, a string's characters, or its environment, such as the clock",
            search.of, instead),
        out);
  if (!search.to_exclude.empty())
    fmt::print(out, "hint: to leave out the members that keep it open, add --exclude {}\n",
               fmt::join(search.to_exclude, " --exclude "));
}

void write_unchecked(const Grounds& grounds, std::vector<std::string> names, bool is_verbose,
                     std::ostream& out) {
  names.insert(names.end(), {"larger states", "subclasses", "threads"});
  const std::set<UncheckedMethod>& all = grounds.unchecked;
  if (all.size() > kFewOfClass && !is_verbose)
    names.push_back(fmt::format("{} methods that -v lists", all.size()));
  else
    std::ranges::transform(all, std::back_inserter(names), &UncheckedMethod::method);
  write_hanging(fmt::format("not checked: {}", fmt::join(names, ", ")), out);
}

void write_built_classes(const CheckFindings& findings, std::ostream& out) {
  std::map<std::string, std::vector<const MethodCheck*>> classes;
  std::size_t passed = 0;
  for (const MethodCheck& m : findings.methods)
    if (is_built(m))
      classes[m.states.value().of].push_back(&m);
    else if (m.verdict <= Verdict::within_bounds)
      ++passed;
  for (const auto& [name, rows] : classes) write_built_class(rows, out);
  if (passed > 0)
    fmt::print(out, "{} no bug within the bounds that -v shows; termination is not proved\n",
               counted(passed, "static method has", "static methods have"));
}

void write_built_grounds(const CheckFindings& findings, std::ostream& out) {
  const auto passes = [](const MethodCheck& m) {
    return m.verdict <= Verdict::within_bounds || (m.states && m.states->covered);
  };
  if (findings.gate() == Verdict::violation || std::ranges::none_of(findings.methods, passes))
    return;
  for (const std::string& refusal : refusal_lines(findings.grounds)) write_hanging(refusal, out);
  std::set<std::string> others;
  for (const auto& [name, sentence] : findings.grounds.trusted)
    if (name == "encapsulated" || name == "non-null-arguments" || name == "careful-iteration" ||
        name == "assertions" || name == "shallow-recursion" || name == "lawful-callbacks" ||
        name == "consistent-order" || name == "guarded-calls")
      write_hanging(fmt::format("trusted: {}: {}", name, sentence), out);
    else
      others.insert(name);
  if (!others.empty()) fmt::print(out, "trusted: {} (-v explains)\n", fmt::join(others, ", "));
  write_unchecked(findings.grounds, {}, false, out);
}

}  // namespace heapsum::report
