// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/testgen/testgen.hpp>

#include <algorithm>
#include <map>

#include <fmt/format.h>
#include <fmt/ostream.h>
#include <fmt/ranges.h>

#include <heapsum/naming/named_places.hpp>

#include "calls/call_tests.hpp"

namespace heapsum::testgen {

namespace {

/// A branch in the words of the source: equal for all methods that get there.
struct Place {
  std::string where, text;
  bool taken;
  auto operator<=>(const Place&) const = default;
};

enum class Reached : std::uint8_t { no, possible, by_a_test };

/// Of the branches of all methods, each by its place.
std::map<Place, Reached> table(const programs::Targets& targets,
                               const std::vector<MethodTests>& methods) {
  std::map<Place, Reached> all;
  for (std::size_t m = 0; m < methods.size(); ++m) {
    const syntax::Program& program = targets.methods[m].program;
    const auto note = [&](const Branch& b, Reached how) {
      const report::PlaceInSource where = report::describe(program, b.where);
      Reached& known = all[{report::shown(where), where.text, b.taken}];
      known = std::max(known, how);
    };
    for (const syntax::ExprId at : methods[m].conditions)
      for (const bool taken : {false, true}) note({at, taken}, Reached::no);
    for (const Branch& b : methods[m].feasible) note(b, Reached::possible);
    for (const Test& t : methods[m].tests)
      for (const Branch& b : t.ran.branches) note(b, Reached::by_a_test);
  }
  return all;
}

std::size_t count(const std::map<Place, Reached>& all, Reached how) {
  return static_cast<std::size_t>(
      std::ranges::count_if(all, [&](const auto& b) { return b.second == how; }));
}

std::string counted(std::size_t n, const std::string& what) {
  return fmt::format("{} {}{}", n, what, n == 1 ? "" : what.ends_with("ch") ? "es" : "s");
}

std::string_view plural_of(Fault fault) {
  switch (fault) {
    case Fault::refused_call: return "refusals";
    case Fault::null_argument: return "null arguments";
    case Fault::of_program: break;
  }
  return "defects";
}

/// The tests of one method, by how they end.
struct Tally {
  std::size_t tests = 0;
  std::map<Fault, std::size_t> throwing{};

  void add(bool throws, Fault fault) {
    ++tests;
    if (throws) ++throwing[fault];
  }
  void add(const MethodTests& m) {
    for (const Test& t : m.tests) add(t.is_defect(), t.fault);
  }
  [[nodiscard]] bool has_only_defects() const {
    return throwing.size() == throwing.count(Fault::of_program);
  }
  [[nodiscard]] std::string of_throwing() const {
    std::string text;
    for (const auto& [fault, count] : throwing)
      text += fmt::format(", {}{} of {}", count, text.empty() ? " of them" : "", plural_of(fault));
    return text;
  }
};

void write_method(const MethodTests& m, Cover cover, std::ostream& out) {
  std::set<Branch> covered;
  for (const Test& t : m.tests) covered.insert(t.ran.branches.begin(), t.ran.branches.end());
  Tally tally;
  tally.add(m);
  fmt::print(out, "{}: {}", m.entry, counted(m.tests.size(), "test"));
  if (cover != Cover::defects || !tally.has_only_defects()) out << tally.of_throwing();
  if (cover != Cover::defects)
    fmt::print(out, "; {} of {} taken", covered.size(),
               counted(m.feasible.size(), "feasible branch"));
  fmt::print(out, "\n");
}

/// Counts the interpreted sequences, and their branches, among the tests of the methods.
std::vector<MethodTests> with_interpreted(const programs::Targets& targets,
                                          std::vector<MethodTests> methods,
                                          const CallTests& calls) {
  const calls::Goals met = calls.goals();
  for (std::size_t m = 0; m < methods.size(); ++m) {
    std::vector<Test>& tests = methods[m].tests;
    for (const CallTest& t : calls.tests)
      if (t.entry == entry_of(targets.methods[m]))
        tests.emplace_back().ran.kind = semantics::OutcomeKind::returned;
    const auto source = targets.methods[m].front_end();
    for (const syntax::ExprId at : methods[m].conditions)
      for (const Branch branch : {Branch{at, false}, Branch{at, true}})
        if (!tests.empty() && met.contains(goal_at(*source, branch))) {
          tests.back().ran.branches.insert(branch);
          methods[m].feasible.insert(branch);
        }
  }
  return methods;
}

void write_run(const WrittenTests& w, const Settings& settings, std::ostream& out) {
  if (!w.trouble.empty()) {
    fmt::print(out, "{}, not run: {}\n", counted(w.generated, "test"), w.trouble);
  } else if (settings.running == Running::no) {
    fmt::print(out, "{}, not run\n", counted(w.generated, "test"));
  } else {
    const char* passed = settings.defects == Expected::success ? "as expected" : "passed";
    fmt::print(out, "{} generated, {} compiled, {} {}\n", counted(w.generated, "test"), w.compiled,
               w.passed, passed);
  }
}

/// Says what kept the search from the other branches.
const char* not_reached(const std::set<explore::Stop>& stops) {
  if (stops.contains(explore::Stop::interrupted)) return "not reached before the interrupt";
  if (stops.contains(explore::Stop::timeout)) return "not reached before --timeout";
  if (stops.contains(explore::Stop::max_work)) return "not reached within --max-work";
  return "not reached within the bounds";
}

/// The summary where a JVM has measured the tests. It counts the branches of the bytecode.
class MeasuredText {
 public:
  MeasuredText(const programs::Targets& targets, const std::vector<MethodTests>& methods,
               const CallTests& calls)
      : targets_(targets), methods_(methods), calls_(calls), plain_(calls.goals()), met_(plain_) {
    for (const MethodTests& m : methods)
      for (const Test& t : m.tests) {
        met_.insert(t.goals.begin(), t.goals.end());
        if (!t.is_forged) plain_.insert(t.goals.begin(), t.goals.end());
      }
  }

  void write_methods(Summary& summary, std::ostream& out) const {
    for (const programs::Entry& entry : calls_.entries) {
      Tally tally;
      for (const CallTest& t : calls_.tests)
        if (t.entry == entry) tally.add(t.is_defect, t.fault);
      const MethodTests* paths = paths_of(entry);
      if (paths == nullptr && tally.tests == 0) continue;
      if (paths != nullptr) tally.add(*paths);
      fmt::print(out, "{}: {}{}", entry.shown(), counted(tally.tests, "test"), tally.of_throwing());
      const std::vector<calls::Branch> all = calls_.branches.behind({calls::goal_of(entry)});
      if (!all.empty())
        fmt::print(out, "; {} of {} taken", taken(all, met_), counted(all.size(), "branch"));
      fmt::print(out, "\n");
      if (paths == nullptr || (taken(all, met_) == all.size() && tally.tests > 0)) continue;
      summary.write_reasons(*paths, out);
    }
  }

  void write_branches(std::ostream& out) const {
    calls::Goals roots = met_;
    std::set<explore::Stop> stops{calls_.stop};
    for (const programs::Entry& entry : calls_.entries) {
      roots.insert(calls::goal_of(entry));
      if (const MethodTests* paths = paths_of(entry);
          paths != nullptr && !calls_.done.contains(entry))
        stops.insert(paths->stop);
    }
    const std::vector<calls::Branch> all =
        calls_.is_whole_class ? calls_.branches.all() : calls_.branches.behind(roots);
    const std::size_t by_test = taken(all, met_);
    fmt::print(out, "{} of {} taken by a test", by_test, counted(all.size(), "branch"));
    if (by_test > taken(all, plain_))
      fmt::print(out, ", {} of them only with reflection", by_test - taken(all, plain_));
    if (by_test < all.size()) fmt::print(out, "; {} {}", all.size() - by_test, not_reached(stops));
    fmt::print(out, "\n");
    std::map<std::uint32_t, std::vector<calls::Branch>> by_line;
    for (const calls::Branch& b : all) by_line[b.line].push_back(b);
    const classfile::ClassFile& c = *targets_.java->classes().find(targets_.java->name()).value();
    for (const auto& [line, there] : by_line)
      if (const std::size_t open = there.size() - taken(there, met_); open > 0)
        fmt::print(out, "  {}:{}: {} of {} {} in no test\n", c.source_file.value_or(c.name), line,
                   open, counted(there.size(), "branch"), open == 1 ? "is" : "are");
    if (calls_.has_tried_writes) write_unnoticed(out);
  }

 private:
  void write_unnoticed(std::ostream& out) const {
    std::map<std::pair<std::string, std::uint32_t>, std::set<std::string>> fields;
    std::size_t open = 0, all = 0;
    for (const calls::Write& write : calls_.branches.writes()) {
      // Most stores into arrays have no name to show, such as those of variable arguments.
      if (write.field.empty()) continue;
      ++all;
      if (met_.contains("shows " + write.name) || met_.contains("shows " + write.name + "r"))
        continue;
      fields[{write.file, write.line}].insert(write.field);
      ++open;
    }
    if (open > 0)
      fmt::print(out, "{} of {} noticed by no test of calls\n", open, counted(all, "write"));
    for (const auto& [where, names] : fields)
      fmt::print(out, "  {}:{}: {}\n", where.first, where.second, fmt::join(names, ", "));
  }

  static std::size_t taken(const std::vector<calls::Branch>& all, const calls::Goals& goals) {
    return static_cast<std::size_t>(
        std::ranges::count_if(all, [&](const calls::Branch& b) { return b.is_among(goals); }));
  }

  [[nodiscard]] const MethodTests* paths_of(const programs::Entry& entry) const {
    for (std::size_t m = 0; m < methods_.size(); ++m)
      if (entry_of(targets_.methods[m]) == entry) return &methods_[m];
    return nullptr;
  }

  const programs::Targets& targets_;
  const std::vector<MethodTests>& methods_;
  const CallTests& calls_;
  calls::Goals plain_, met_;  // of the tests without reflection, and of all
};

}  // namespace

void Summary::write_reasons(const MethodTests& method, std::ostream& out) {
  std::map<std::string, std::size_t> repeated;  // by entry
  std::set<std::string> seen;
  for (const auto* lines : {&method.reasons, &method.unconfirmed})
    for (const std::string& line : *lines) {
      if (!seen.insert(line).second) continue;
      if (const auto [first, is_new] = first_entries_.try_emplace(line, method.entry); is_new)
        fmt::print(out, "  - {}\n", line);
      else
        ++repeated[first->second];
    }
  std::vector<std::string> others;
  others.reserve(repeated.size());
  for (const auto& [entry, count] : repeated)
    others.push_back(fmt::format("{} of {}", counted(count, "reason"), entry));
  if (!others.empty()) fmt::print(out, "  - as above: {}\n", fmt::join(others, ", "));
}

void Summary::write(const programs::Targets& targets, const std::vector<MethodTests>& methods,
                    const WrittenTests& written, const Settings& settings, std::ostream& out,
                    const CallTests* calls) {
  if (calls != nullptr && !calls->is_measured)
    return write(targets, with_interpreted(targets, methods, *calls), written, settings, out,
                 nullptr);
  if (calls != nullptr)
    MeasuredText(targets, methods, *calls).write_methods(*this, out);
  else
    for (std::size_t m = 0; m < methods.size(); ++m) {
      write_method(methods[m], settings.cover, out);
      write_reasons(methods[m], out);
    }
  for (const programs::LeftOut& m : targets.left_out)
    fmt::print(out, "{}: no test\n  - {}\n", m.entry, m.why);
  fmt::print(out, "\n");
  for (const auto& [file, tests] : written.files)
    fmt::print(out, "{}: {}\n", file,
               tests == 0 ? "support code for the tests" : counted(tests, "test"));
  for (const std::string& test : written.left_out) fmt::print(out, "left out: {}\n", test);
  write_run(written, settings, out);
  if (settings.cover == Cover::defects) return;
  if (calls != nullptr) return MeasuredText(targets, methods, *calls).write_branches(out);
  std::set<explore::Stop> stops;
  for (const MethodTests& m : methods) stops.insert(m.stop);
  const std::map<Place, Reached> all = table(targets, methods);
  const std::size_t by_test = count(all, Reached::by_a_test);
  const std::size_t feasible = by_test + count(all, Reached::possible);
  const bool is_complete =
      targets.left_out.empty() &&
      std::ranges::all_of(methods, [](const MethodTests& m) { return m.reasons.empty(); });
  fmt::print(out, "{} of {} taken by a test; {} {}\n", by_test,
             counted(feasible, "feasible branch"), all.size() - feasible,
             is_complete ? "infeasible" : not_reached(stops));
  for (const auto& [branch, how] : all)
    if (how != Reached::by_a_test)
      fmt::print(out, "  {}: {} is {}{}\n", branch.where, branch.text,
                 how == Reached::no ? "never " : "in no test ", branch.taken);
}

}  // namespace heapsum::testgen
