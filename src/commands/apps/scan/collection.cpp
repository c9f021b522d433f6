// SPDX-License-Identifier: Apache-2.0
#include "collection.hpp"

#include <algorithm>
#include <bit>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/drivers/laws.hpp>

#include <heapsum/blame/odd_inputs.hpp>

namespace heapsum::scan {

using report::Defect;
using report::Label;

namespace {

const report::Cause::Frame* own_frame(const Defect& d) {
  const auto at = std::ranges::find_if(d.cause->stack, &report::Cause::Frame::is_users);
  return at == d.cause->stack.end() ? nullptr : &*at;
}

/// javac numbers lambdas and anonymous classes, so an unrelated edit renames them.
std::string without_numbers(std::string_view name) {
  std::string all;
  for (const char c : name)
    if (c < '0' || c > '9' || !all.ends_with('$')) all += c;
  return all;
}

/// In units of one statement.
std::size_t rank_of(const drivers::InputTraits& traits) {
  return static_cast<std::size_t>(std::bit_width(traits.largest)) / 3 +
         (traits.has_negative || traits.has_huge ? 3U : 0U) + (traits.has_lambda_result ? 2U : 0U);
}

bool is_of_collection_law(const Defect& d) {
  return d.is_of_law() && d.cause->law == name_of(drivers::Law::collection);
}

/// Returns the sentence of the whole law. Baselines up to version 0.4 have only that, and it covers each clause and method.
std::string whole_sentence(const Defect& d) {
  const std::string& text = d.where.stable_text();
  for (const std::string_view clause : {" is antisymmetric", " is transitive"})
    if (text.ends_with(clause))
      return text.substr(0, text.size() - clause.size()) + " is antisymmetric and transitive";
  if (!is_of_collection_law(d)) return text;
  const std::string owner = d.entry.substr(0, d.entry.rfind('.'));
  return fmt::format("the size, iterator, contains and remove of {} agree",
                     owner.substr(owner.find_last_of(".$") + 1));
}

/// A JVM does not tell a failed `assert` from a thrown AssertionError, so both are one kind.
std::string kind_in_location(const Defect& d) {
  const bool is_thrown =
      d.kind == report::OutcomeKind::exception && d.cause->thrown == "java/lang/AssertionError";
  return is_thrown ? std::string(word(report::OutcomeKind::assertion_failure)) : title(d);
}

Location line_of(Location at) {
  std::get<3>(at).clear();
  return at;
}

}  // namespace

Collection::Collection(const programs::Project& project) : project_(project), labeller_(project) {}

std::optional<Location> Collection::place(Defect& defect) const {
  if (!defect.cause) return {};
  // Code outside the project has no file to show, even where it has a position in the user's code.
  for (report::Cause::Frame& frame : defect.cause->stack)
    frame.is_users &= project_.has(frame.owner);
  const report::Cause::Frame* frame = own_frame(defect);
  if (frame == nullptr) return {};
  if (!defect.is_of_law()) labeller_.label(defect);
  // A handler that throws again is not where the failure is.
  if (frame->line != defect.where.line && !defect.cause->thrown.ends_with("AssertionError"))
    defect.where = {frame->line, 0, {}, {}};
  defect.where.file = project_.source_of(frame->owner);
  return Location(defect.where.file, defect.where.line, kind_in_location(defect),
                  defect.where.text);
}

std::optional<Location> Collection::place(Failed& failed) const {
  Defect& d = failed.defect;
  auto at = place(d);
  if (!at || !failed.traits || d.label != Label::unreached_state) return at;
  const report::Cause::Frame& frame = *own_frame(d);
  const classfile::Method* m = labeller_.method_of(frame);
  // Many a correct loop waits for a lambda to return another value.
  if (d.is_endless_loop() && failed.traits->has_lambda_result)
    d.label_reason = "a function that always returns the same value";
  else if (m != nullptr && !labeller_.has_source(frame))
    d.label_reason =
        blame::rejection_by_input(d, *failed.traits, *classes().find(frame.owner).value(), *m);
  d.label = d.label_reason.empty() ? Label::bug : Label::rejected_argument;
  return at;
}

bool Collection::has_source(const Defect& placed) const {
  return labeller_.has_source(*own_frame(placed));
}

bool Collection::is_bug(Failed failed) const {
  return place(failed) && failed.defect.label == Label::bug;
}

bool Collection::has_bug(const Location& at) const {
  for (auto one = findings_.lower_bound(line_of(at));
       one != findings_.end() && line_of(one->first) == line_of(at); ++one)
    if (one->second.defect.label == Label::bug && (one->first == at || at == line_of(at)))
      return true;
  return false;
}

std::optional<Location> Collection::suspect(Defect defect) const {
  auto at = place(defect);
  if (!at || defect.label != Label::unreached_state || labeller_.is_suppressed(*defect.cause))
    return {};
  return at;
}

std::set<Location> Collection::bugs() const {
  std::set<Location> all;
  for (const auto& [at, one] : findings_)
    if (one.defect.label == Label::bug) all.insert(at);
  return all;
}

const Defect* Collection::add(Failed failed, const programs::Entry& entry, Rank rank) {
  constexpr std::size_t kRankOfLate = 1000;
  Defect& defect = failed.defect;
  const auto at = place(failed);
  if (!at) return nullptr;
  const std::vector<std::string> woven_calls =
      failed.test.empty() ? defect.scenario.statements : failed.test;
  for (std::string& call : defect.scenario.statements) call = drivers::without_contracts(call);
  if (failed.traits) {
    // The input of a driver means nothing to people.
    defect.call = fmt::format("{}", fmt::join(defect.scenario.statements, " "));
    defect.input.reset();
    defect.heap = {};
    defect.condition.clear();
    defect.made_by.clear();
  }
  defect.entry = entry.shown();
  if (labeller_.is_suppressed(*defect.cause)) {
    if (defect.label <= Label::broken_law) suppressed_.insert(line_of(*at));
    return nullptr;
  }
  const auto old = findings_.find(*at);
  if (old != findings_.end() && old->second.defect.label <= defect.label) return nullptr;
  const std::string method = entry.method.substr(0, entry.method.find('('));
  report::ScanFinding finding{std::move(defect), entry.owner, method.substr(method.rfind('.') + 1)};
  finding.woven_calls = woven_calls;
  finding.needs_particular_values = failed.needs_particular_values;
  if (failed.traits)
    finding.input_rank = rank_of(*failed.traits) + finding.defect.scenario.statements.size();
  if (rank == Rank::late) finding.input_rank += kRankOfLate;
  return &findings_.insert_or_assign(*at, std::move(finding)).first->second.defect;
}

void Collection::add_unconfirmed(Defect defect) {
  if (const auto at = defect.cause ? place(defect) : std::nullopt)
    unconfirmed_.insert(line_of(*at));
}

std::string Collection::method_key(const Defect& d) const {
  if (!d.cause || own_frame(d) == nullptr) return fmt::format("{}|{}", title(d), d.entry);
  const report::Cause::Frame& frame = *own_frame(d);
  const classfile::Method* m = labeller_.method_of(frame);
  return fmt::format("{}|{}|{}{}", title(d), without_numbers(frame.owner),
                     m ? without_numbers(m->name) : "", m ? m->descriptor : "");
}

/// Failures of one kind have one cause if the same field is behind them, or else if they are in methods of one name.
std::string Collection::group_of(const Defect& d) const {
  if (d.is_of_law())
    return report::hash_of(d.where.file +
                           (is_of_collection_law(d) ? d.entry + d.where.text : whole_sentence(d)));
  const std::string field = labeller_.field_behind(*d.cause), method = method_key(d);
  return report::hash_of(word(*d.label) +
                         (field.empty() ? method.substr(0, method.find('(')) : title(d) + field));
}

/// A finding without an expression is the same as one of its line and kind that has one.
void Collection::join_duplicates() {
  for (auto bare = findings_.begin(); bare != findings_.end();) {
    report::ScanFinding* best = nullptr;
    for (auto at = std::next(bare); at != findings_.end() && line_of(at->first) == bare->first;
         ++at)
      if (best == nullptr || at->second.defect.label < best->defect.label) best = &at->second;
    if (best != nullptr && bare->second.defect.label < best->defect.label) {
      bare->second.defect.where = best->defect.where;
      *best = std::move(bare->second);
    }
    bare = best != nullptr ? findings_.erase(bare) : std::next(bare);
  }
}

/// A fingerprint has neither lines nor the entry, which depends on the order of the search. One that no finding has any more
/// serves a finding that has got another label or its expression, or that was reported where a handler threw it again.
void Collection::mark_known(const std::vector<Defect*>& defects,
                            const std::set<std::string>& baseline) const {
  const auto fingerprint = [&](const Defect& d, Label label, const std::string& text, int number) {
    return report::hash_of(fmt::format("{}|{}|{}|{}", word(label), method_key(d), text, number));
  };
  const auto former_fingerprint = [&](const Defect& d, Label label, const std::string& text,
                                      int number) {
    const std::string key = d.cause->rethrow->title + method_key(d).substr(title(d).size());
    return report::hash_of(fmt::format("{}|{}|{}|{}", word(label), key, text, number));
  };
  const auto is_in_whole_law = [&](const Defect& d) {
    if (!d.is_of_law() || whole_sentence(d) == d.where.stable_text()) return false;
    return baseline.contains(fingerprint(d, Label::broken_law, whole_sentence(d), 0)) ||
           baseline.contains(fingerprint(d, Label::unreached_state, whole_sentence(d), 0));
  };
  std::set<std::string> unused = baseline;
  std::map<std::string, int> seen;
  for (Defect* one : defects) {
    Defect& d = *one;
    d.fingerprint = fingerprint(d, *d.label, d.where.stable_text(),
                                seen[fingerprint(d, *d.label, d.where.stable_text(), 0)]++);
    d.is_known = unused.erase(d.fingerprint) > 0 || is_in_whole_law(d);
  }
  constexpr int kMostAlike = 4;
  for (Defect* d : defects)
    for (const Label label : {Label::bug, Label::broken_law, Label::rejected_argument,
                              Label::unreached_state, Label::null_argument})
      for (int n = 0; n < kMostAlike && !d->is_known && !unused.empty(); ++n)
        d->is_known =
            unused.erase(fingerprint(*d, label, d->where.stable_text(), n)) > 0 ||
            unused.erase(fingerprint(*d, label, "", n)) > 0 ||
            (d->cause && d->cause->rethrow &&
             (unused.erase(former_fingerprint(*d, label, d->cause->rethrow->text, n)) > 0 ||
              unused.erase(former_fingerprint(*d, label, "", n)) > 0));
}

void Collection::move_into(report::ScanFindings& found, const std::set<std::string>& baseline) && {
  const auto without_bug = [&](const std::set<Location>& all) {
    return static_cast<std::size_t>(
        std::ranges::count_if(all, [&](const Location& at) { return !has_bug(at); }));
  };
  found.suppressed = without_bug(suppressed_);
  found.unconfirmed = without_bug(unconfirmed_);
  join_duplicates();
  std::vector<Defect*> defects;
  defects.reserve(findings_.size());
  for (auto& [at, one] : findings_) defects.push_back(&one.defect);
  mark_known(defects, baseline);
  for (auto& [at, one] : findings_) {
    one.is_known = one.defect.is_known;
    one.group = group_of(one.defect);
    found.findings.push_back(std::move(one));
  }
}

}  // namespace heapsum::scan
