// SPDX-License-Identifier: Apache-2.0
#include "built_text.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>
#include "grounds/grounds.hpp"

namespace heapsum::report {
namespace {

constexpr std::size_t kFewOfClass = 3;

Statement hanging(std::string text) { return {std::move(text), "", 2}; }

void add_built_class(const std::vector<const MethodCheck*>& rows, Statements& out) {
  const MethodCheck* worst = rows.front();
  std::vector<std::string> reasons;
  for (const MethodCheck* m : rows) {
    if (m->verdict == Verdict::violation || worst->verdict == Verdict::within_bounds) worst = m;
    for (const std::string& reason : m->reasons)
      if (std::ranges::count(reasons, reason) == 0) reasons.push_back(reason);
  }
  const StateSearch& search = worst->states.value();
  out.push_back(
      {fmt::format("{}  {}  {} in {}", search.of, word(worst->verdict),
                   counted(rows.size(), "method"), counted(search.states, "built state"))});
  if (worst->verdict == Verdict::within_bounds && !search.sentence.empty())
    out.push_back(signed_item('+', search.sentence));
  const bool is_open = worst->verdict == Verdict::inconclusive;
  if (is_open && search.covered) out.push_back(signed_item('+', search.covered->sentence));
  if (const std::size_t all = reasons.size(); all > kFewOfClass + 1) {
    reasons.resize(kFewOfClass);
    reasons.push_back(fmt::format("{} more reasons; -v lists them", all - kFewOfClass));
  }
  for (const std::string& reason : reasons)
    out.push_back(
        signed_item('-', worst->verdict == Verdict::violation ? "also open: " + reason : reason));
  if (is_open) out.append_range(next_steps(search, "heapsum scan"));
}

}  // namespace

/// The options stay on one line, so that they can be copied.
Statements next_steps(const StateSearch& search, std::string_view instead) {
  Statements out;
  if (search.is_out_of_scope)
    out.push_back(hanging(fmt::format(
        "hint: {} is outside the scope of --inputs built, so use {}. It looks into the "
        "caller's objects, a string's characters, or its environment, such as the clock",
        search.of, instead)));
  if (!search.to_exclude.empty())
    out.push_back({fmt::format("hint: to leave out the members that keep it open, add --exclude {}",
                               fmt::join(search.to_exclude, " --exclude "))});
  return out;
}

Statement unchecked(const Grounds& grounds, std::vector<std::string> names, bool is_verbose) {
  names.insert(names.end(), {"larger states", "subclasses", "threads"});
  const std::set<UncheckedMethod>& all = grounds.unchecked;
  if (all.size() > kFewOfClass && !is_verbose)
    names.push_back(fmt::format("{} methods that -v lists", all.size()));
  else
    std::ranges::transform(all, std::back_inserter(names), &UncheckedMethod::method);
  return hanging(fmt::format("not checked: {}", fmt::join(names, ", ")));
}

Statements built_classes(const CheckFindings& findings) {
  Statements out;
  std::map<std::string, std::vector<const MethodCheck*>> classes;
  std::size_t passed = 0;
  for (const MethodCheck& m : findings.methods)
    if (is_built(m))
      classes[m.states.value().of].push_back(&m);
    else if (m.verdict <= Verdict::within_bounds)
      ++passed;
  for (const auto& [name, rows] : classes) add_built_class(rows, out);
  if (passed > 0)
    out.push_back(
        {fmt::format("{} no bug within the bounds that -v shows; termination is not proved",
                     counted(passed, "static method has", "static methods have"))});
  return out;
}

Statements built_grounds(const CheckFindings& findings) {
  const auto passes = [](const MethodCheck& m) {
    return m.verdict <= Verdict::within_bounds || (m.states && m.states->covered);
  };
  if (findings.gate() == Verdict::violation || std::ranges::none_of(findings.methods, passes))
    return {};
  Statements out;
  for (const std::string& refusal : refusal_lines(findings.grounds))
    out.push_back(hanging(refusal));
  std::set<std::string> others;
  for (const auto& [name, sentence] : findings.grounds.trusted)
    if (name == "encapsulated" || name == "non-null-arguments" || name == "careful-iteration" ||
        name == "assertions" || name == "shallow-recursion" || name == "lawful-callbacks" ||
        name == "consistent-order" || name == "guarded-calls")
      out.push_back(hanging(fmt::format("trusted: {}: {}", name, sentence)));
    else
      others.insert(name);
  if (!others.empty())
    out.push_back({fmt::format("trusted: {} (-v explains)", fmt::join(others, ", "))});
  out.push_back(unchecked(findings.grounds, {}, false));
  return out;
}

}  // namespace heapsum::report
