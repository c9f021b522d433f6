// SPDX-License-Identifier: Apache-2.0
#include "culprit.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/calls/walks.hpp>
#include <heapsum/drivers/sequence_driver.hpp>
#include <heapsum/verdict/findings.hpp>

namespace heapsum::check {

namespace {

using OperandKind = callers::Operand::Kind;

/// The rule of ownership is not proved of the method.
bool may_share(const verdict::Table& table) {
  return std::ranges::any_of(table.premises(), [](const verdict::Premise& p) {
    return !p.is_of_depth && p.verdict != report::Verdict::safe;
  });
}

bool is_about(const std::string& checker, const report::PlaceInSource& assertion) {
  return assertion.text.starts_with(checker + " ") && assertion.text.contains(" after ");
}

/// The defect of a path keeps its input, which can be replayed, and shows the structure that the calls have built.
void show_by_calls(report::Defect& of_path, const report::Defect& by_calls) {
  if (!of_path.made_by.empty()) return;
  of_path.made_by = by_calls.made_by;
  of_path.not_made.clear();
  of_path.label = by_calls.label;
  of_path.label_reason = by_calls.label_reason;
  if (by_calls.kept.breakage) of_path.kept.breakage = by_calls.kept.breakage;
}

}  // namespace

Culprits::Culprits(callers::Api& api, const Settings& settings,
                   std::vector<programs::Entry> entries)
    : api_(api), settings_(settings), entries_(std::move(entries)) {
  for (const auto& [owner, method] : entries_) {
    const auto place = calls::method_behind(api, fmt::format("{}.{}", owner, method));
    methods_.push_back(place ? place->method : nullptr);
  }
}

/// A call through an interface counts for the only checked method that implements it.
std::optional<std::size_t> Culprits::index_of(const callers::Call& call) const {
  const auto place = api_.hierarchy().method(call.owner, call.name, call.descriptor);
  if (!place) return {};
  std::vector<std::size_t> fitting;
  for (std::size_t at = 0; at < entries_.size(); ++at) {
    if (methods_[at] == place->method && entries_[at].owner == call.owner) return at;
    if (methods_[at] == place->method ||
        (place->method->flags.is_abstract() && entries_[at].method == call.name + call.descriptor &&
         api_.hierarchy().is_below(entries_[at].owner, call.owner)))
      fitting.push_back(at);
  }
  return fitting.size() == 1 ? std::optional(fitting[0]) : std::nullopt;
}

/// The last call has one object of the program, and that is the broken one, or was returned by it. Or the call has made it.
bool Culprits::is_plain(const BreakingCalls& found) {
  const callers::Call& last = found.last();
  if (std::ranges::count(last.operands, OperandKind::result, &callers::Operand::kind) > 1)
    return false;
  if (found.crash) return true;
  const std::size_t holder = found.calls.back().operands.at(0).call;
  return holder == found.last_of_class() ||
         std::ranges::any_of(last.operands, [&](const callers::Operand& one) {
           if (one.kind != OperandKind::result) return false;
           const callers::Call& maker = found.calls.at(one.call);
           return one.call == holder || (maker.has_receiver && maker.operands[0].call == holder &&
                                         maker.owner != last.owner);
         });
}

std::optional<std::size_t> Culprits::plain_culprit(const BreakingCalls& found) const {
  return is_plain(found) && !found.crash ? index_of(found.last()) : std::nullopt;
}

/// Where two objects take part, an earlier call may have made them share a part.
std::optional<std::size_t> Culprits::culprit_of(const BreakingCalls& found,
                                                std::span<CheckedMethod> checked) const {
  const std::optional<std::size_t> last = index_of(found.last());
  if (last && is_plain(found)) return last;
  if (last && std::ranges::any_of(checked[*last].table.confirmed(), [&](const auto& failure) {
        return found.crash ? verdict::is_same_failure(failure.defect, *found.crash)
                           : bool(failure.defect.kept.breakage);
      }))
    return last;
  if (settings_.accepted.sharing || found.crash) return {};
  if (settings_.is_selection) return last && may_share(checked[*last].table) ? last : std::nullopt;
  for (const callers::Call& call : std::span(found.calls).first(found.last_of_class() + 1))
    if (const auto at = index_of(call); at && may_share(checked[*at].table)) return at;
  return last;
}

report::Defect Culprits::defect_of(const BreakingCalls& found, std::size_t culprit) const {
  const auto& [owner, method] = entries_.at(culprit);
  report::Defect d = found.crash.value_or(report::Defect{});
  d.entry = fmt::format("{}.{}", drivers::short_name(owner), method.substr(0, method.find('(')));
  const classfile::ClassFile* in =
      api_.find(found.crash ? verdict::failing_class(*d.cause) : owner);
  if (!found.crash) {
    const auto& code = methods_.at(culprit)->code;
    d.kind = report::OutcomeKind::invariant;
    d.where = {code ? std::uint32_t{code->line_of(0).value_or(0)} : 0U, 0,
               fmt::format("{} after {}", found.calls.back().name, d.entry)};
    d.kept.breakage = found.breakage;
    d.scenario.outcome = {java::Outcome::Kind::throws, "java.lang.AssertionError"};
  }
  if (in != nullptr) d.where.file = in->source_file.value_or("");
  if (d.where.text.empty()) d.where.text = "this line";
  d.made_by = found.statements;
  for (const std::string& statement : d.made_by) d.scenario.statements.push_back(statement + ";");
  d.scenario.calls = found.calls;
  d.call = found.statements.at(found.last().statement);
  d.condition = {"the input is this counterexample"};
  d.is_on_jvm = found.is_on_jvm;
  d.replayed_on = found.is_on_jvm ? "a Java virtual machine" : "the concrete machine";
  d.label = report::Label::bug;
  d.label_reason = "calls reach it";
  return d;
}

void Culprits::refute_separation(const BreakingCalls& found,
                                 std::span<CheckedMethod> checked) const {
  const std::optional<std::size_t> last = index_of(found.last());
  if (!last || settings_.accepted.sharing || found.crash || culprit_of(found, checked)) return;
  if (verdict::Table& table = checked[*last].table; !may_share(table))
    table.add(verdict::Premise{
        .sentence = fmt::format("it breaks an object that shares a part, as in {}; check the whole "
                                "class to see which method shares, or give --accept sharing",
                                fmt::join(found.statements, "; "))});
}

void Culprits::add(const BreakingCalls& found, std::span<CheckedMethod> checked) const {
  const std::optional<std::size_t> culprit = culprit_of(found, checked);
  if (!culprit || methods_[*culprit] == nullptr) return;
  verdict::Table& table = checked[*culprit].table;
  report::Defect d = defect_of(found, *culprit);
  d.entry = table.row().entry;
  if (found.crash) {
    if (!settings_.ignored.contains(d.kind) && !table.add(verdict::ByCalls{d}))
      table.add(verdict::Confirmed{std::move(d), verdict::Confirmed::By::calls});
    return;
  }
  const std::string& checker = found.calls.back().name;
  for (report::Defect* known : table.defects())
    if (known->kind == d.kind && is_about(checker, known->where)) return show_by_calls(*known, d);
  for (const report::Property& p : table.properties())
    if (p.kind == d.kind && is_about(checker, p.where)) d.where = p.where;
  table.add(verdict::Confirmed{std::move(d), verdict::Confirmed::By::calls});
}

}  // namespace heapsum::check
