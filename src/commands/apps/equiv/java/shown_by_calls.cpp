// SPDX-License-Identifier: Apache-2.0
// A sequence also runs other methods than its subject: those that build the input, and observers. So its difference goes first
// to a row that the solver found different, then to an open one, and to one that the solver decided only if no row shows it.
#include "shown_by_calls.hpp"

#include <algorithm>

#include <heapsum/attempts/samples.hpp>

namespace heapsum::equiv {

namespace {

using report::EquivVerdict;
using report::VersionDifference;

/// A field of a class without an initializer is an input of its own. Calls that set it are the better counterexample.
bool presets_static_field(const VersionDifference& d) {
  const java::Heap& heap = d.scenario.input;
  return heap.statics &&
         std::ranges::any_of(heap.objects[*heap.statics].fields, [](const java::Field& f) {
           return f.member.role == java::JavaField::Role::declared && !is_default(f.value);
         });
}

class RowsWithCalls {
 public:
  RowsWithCalls(const Pooled& pooled, std::map<std::size_t, Row>& by_subject,
                std::vector<Row>& of_classes)
      : pooled_(pooled), by_subject_(by_subject) {
    for (auto& [n, row] : by_subject)
      if (!row.needs_calls) all_.push_back(&row);
    for (Row& row : of_classes) all_.push_back(&row);
  }

  std::vector<TestByCalls> tests(const Settings& settings) && {
    const bool is_confirming = settings.needs_calls && count(EquivVerdict::different) > 0;
    const bool was_proved =
        !settings.has_built_inputs && count(EquivVerdict::equivalent) == std::ssize(all_);
    for (const auto& [n, calls] : pooled_.by_subject)
      if (Row& row = by_subject_.at(n);
          row.method.verdict() == EquivVerdict::different && !is_of_observer(calls))
        replace_forged(row, calls);
    add_to(EquivVerdict::inconclusive, Taken::counted);
    // A bound may hide a difference that is known to be the method's own.
    for (const auto& [n, calls] : pooled_.by_subject)
      if (Row& row = by_subject_.at(n); calls.is_counted && calls.is_own && !calls.observer &&
                                        row.method.verdict() == EquivVerdict::within_bounds &&
                                        !shown_.contains(calls.difference.call))
        add(row, calls);
    if (settings.needs_calls) reopen_forged();
    for (const EquivVerdict verdict :
         {EquivVerdict::inconclusive, EquivVerdict::within_bounds, EquivVerdict::equivalent})
      if (count(EquivVerdict::different) == 0)
        add_to(verdict, is_confirming ? Taken::all : Taken::counted);
    for (Row* row : all_)
      if (was_proved && row->method.verdict() == EquivVerdict::different)
        row->method.add_reason(task::kRefutedProof);
    for (auto& [n, row] : by_subject_)
      if (pooled_.are_all_counted && pooled_.unread.contains(n))
        add_unread(row, pooled_.unread.at(n));
    for (auto& [n, row] : by_subject_)
      if (pooled_.unbuilt.contains(n) && row.method.verdict() == EquivVerdict::inconclusive)
        row.method.add_reason("no random walk could build an object of its class");
    return std::move(tests_);
  }

 private:
  enum class Taken : std::uint8_t { counted, all };

  [[nodiscard]] std::ptrdiff_t count(EquivVerdict verdict) const {
    return std::ranges::count_if(all_,
                                 [&](const Row* row) { return row->method.verdict() == verdict; });
  }

  /// The observer has calls of its own and is not proved equivalent, so these calls say nothing about their subject.
  [[nodiscard]] bool is_of_observer(const ShownByCalls& calls) const {
    const auto own =
        calls.observer ? pooled_.by_subject.find(*calls.observer) : pooled_.by_subject.end();
    return own != pooled_.by_subject.end() && !own->second.observer &&
           by_subject_.at(own->first).method.verdict() >= EquivVerdict::inconclusive;
  }

  /// A plain input is a call already, and has the condition of its path. A likely fix does not hide another difference.
  void replace_forged(Row& row, const ShownByCalls& calls) {
    const bool is_fix = calls.difference.is_likely_fix;
    std::vector<VersionDifference>& known = row.method.differences;
    if (std::ranges::any_of(known, [&](const VersionDifference& d) {
          return has_plain_input(d) && !presets_static_field(d) && (is_fix || !d.is_likely_fix);
        }))
      return;
    std::erase_if(known, [&](const VersionDifference& d) { return !is_fix || d.is_likely_fix; });
    if (known.empty()) row.witnesses.clear();
    add(row, calls);
  }

  void add_to(EquivVerdict verdict, Taken taken) {
    for (const auto& [n, calls] : pooled_.by_subject)
      if (Row& row = by_subject_.at(n);
          row.method.verdict() == verdict && (calls.is_counted || taken == Taken::all) &&
          !shown_.contains(calls.difference.call) && !is_of_observer(calls))
        add(row, calls);
  }

  void add(Row& row, const ShownByCalls& calls) {
    Table& m = row.method;
    if (std::exchange(row.needs_calls, false)) all_.push_back(&row);
    // The solver's bounds and reasons say nothing about these calls.
    if (m.differences.empty()) m = {.entry = m.entry, .where = m.where};
    m.differences.insert(m.differences.begin(), calls.difference);
    shown_.insert(calls.difference.call);
    if (const auto& [of, source] = calls.test; !of.empty()) tests_.push_back(calls.test);
  }

  /// A proof covers objects of any size. No --accept covers the unread ones that may differ.
  static void add_unread(Row& row, Unread unread) {
    const EquivVerdict verdict = row.method.verdict();
    if (!row.needs_calls &&
        (verdict == EquivVerdict::equivalent || verdict == EquivVerdict::different))
      return;
    const std::string reason = "calls left objects that are too large to compare in full";
    if (unread == Unread::alike) return row.method.add_reason(reason, Gap::none);
    row.needs_calls = false;
    row.method.add_reason(reason + ", and the rest may differ");
  }

  void reopen_forged() {
    for (Row* row : all_) {
      row->method.counts_only_calls = true;
      if (!row->method.differences.empty() && row->method.verdict() != EquivVerdict::different)
        row->method.add_reason(
            "its counterexample has a null argument, or a state that calls may not build");
    }
  }

  const Pooled& pooled_;
  std::map<std::size_t, Row>& by_subject_;
  std::vector<Row*> all_{};  // that will be shown
  std::set<std::string> shown_{};
  std::vector<TestByCalls> tests_{};
};

/// A subject that the solver has cleared passes its walk on to the suspect with the worst verdict.
Pooled blamed(const Pooled& pooled, const std::map<std::size_t, Row>& rows) {
  const auto verdict = [&](std::size_t n) {
    return rows.contains(n) ? rows.at(n).method.verdict() : EquivVerdict::equivalent;
  };
  Pooled all = pooled;
  for (const auto& [n, calls] : pooled.by_subject) {
    const auto worst = std::ranges::max_element(calls.other_suspects, {}, verdict);
    if (worst == calls.other_suspects.end() ||
        verdict(n) >= std::min(verdict(*worst), EquivVerdict::inconclusive))
      continue;
    all.by_subject.erase(n);
    all.by_subject.try_emplace(*worst, calls);
  }
  return all;
}

void add_hints(const java::Scenario& scenario, calls::Hints& to) {
  const auto add = [&](const java::Value& value) {
    const auto* number = std::get_if<java::Primitive>(&value);
    if (number != nullptr && number->kind != classfile::TypeKind::float_ &&
        number->kind != classfile::TypeKind::double_)
      to.numbers.insert(number->bits);
  };
  for (const java::Argument& argument : scenario.call.arguments) add(argument.value);
  for (const java::Object& o : scenario.input.objects) {
    if (const auto* text = o.as<java::String>()) to.strings.push_back(text->units);
    if (const auto* box = o.as<java::Box>()) add(box->value);
    for (const java::Field& f : o.fields)
      if (f.member.role == java::JavaField::Role::declared) add(f.value);
  }
}

}  // namespace

calls::Hints hints_in(const std::map<std::size_t, Row>& by_subject, const Pooled& pooled) {
  calls::Hints all;
  for (const auto& [n, row] : by_subject)
    if (!pooled.by_subject.contains(n) &&
        std::ranges::none_of(row.method.differences, has_plain_input))
      for (const VersionDifference& d : row.method.differences) add_hints(d.scenario, all);
  return all;
}

std::vector<TestByCalls> show_by_calls(const Pooled& pooled, const Settings& settings,
                                       std::map<std::size_t, Row>& by_subject,
                                       std::vector<Row>& of_classes) {
  return RowsWithCalls(blamed(pooled, by_subject), by_subject, of_classes).tests(settings);
}

}  // namespace heapsum::equiv
