// SPDX-License-Identifier: Apache-2.0
#include "summaries/contents/statements.hpp"

#include <algorithm>
#include <limits>
#include <utility>

#include <fmt/format.h>

#include "summaries/contents/refused.hpp"

namespace heapsum::unfold::trees {
namespace {

using contents::Operation;

/// The operations of a tree. Several roles may mean one of them.
enum class Family : std::uint8_t {
  none,
  add,
  put,
  remove,
  contains,
  get,
  take_end,
  show_end,
  nearest,
  clear,
  size,
  is_empty
};

Family family_of(Operation operation) {
  using enum Operation;
  switch (operation) {
    case add:
    case push:
    case enqueue: return Family::add;
    case put:
    case insert:
    case put_if_absent: return Family::put;
    case remove: return Family::remove;
    case contains: return Family::contains;
    case get:
    case find: return Family::get;
    case poll:
    case pop:
    case dequeue:
    case remove_first:
    case remove_last:
    case remove_min:
    case remove_max: return Family::take_end;
    case peek:
    case top:
    case get_first:
    case get_last:
    case min:
    case max: return Family::show_end;
    case floor:
    case ceiling: return Family::nearest;
    case clear: return Family::clear;
    case size: return Family::size;
    case is_empty: return Family::is_empty;
    case none:
    case construct:
    case add_first:
    case add_last:
    case add_at:
    case set_at:
    case reverse:
    case remove_at:
    case get_at:
    case index_of:
    case last_index_of: return Family::none;
  }
  std::unreachable();
}

/// The results by which a method may say that it has found nothing.
std::vector<std::pair<std::string, Expr>> results_for_nothing(const FollowedCall& call) {
  const Logic& logic = call.m.logic;
  const Expr& result = call.claims.result.value();
  if (logic.is_reference(result)) return {{"null", logic.same(result, logic.null)}};
  if (result.is_bool()) return {{"false", logic.negated(result)}};
  std::vector<std::pair<std::string, Expr>> all;
  using Limits = std::numeric_limits<std::int32_t>;
  for (const std::int32_t n : {-1, 0, Limits::min(), Limits::max()})
    all.emplace_back(std::to_string(n), result == logic.number(n));
  return all;
}

constexpr const char* kChoiceOfAbsence = "an absent key gives";

contents::Conventions as_nothing(const FollowedCall& call, std::string_view choice,
                                 const std::string& nothing) {
  const Expr& result = call.claims.result.value();
  if (result.is_bool()) return {};
  return {{fmt::format("{}, as {}", choice, result.is_int() ? "a number" : "an object"), nothing}};
}

class Menu {
 public:
  explicit Menu(const FollowedCall& call)
      : call_(call), m_(call.m), logic_(m_.logic), entry_(call.entry), role_(call.role) {}

  [[nodiscard]] Statements all() const {
    switch (family_of(role_.operation)) {
      case Family::none: return {};
      case Family::add: return with_refused_arguments(call_, of_add());
      case Family::put: return with_refused_arguments(call_, with_null_value(of_put()));
      case Family::remove: return of_remove();
      case Family::contains: return reading(flag("whether {} is there", at_key(), had_));
      case Family::get: return reading(found_entry("the", absent()));
      case Family::take_end: return at_ends(&Menu::taking);
      case Family::show_end: return at_ends(&Menu::showing);
      case Family::nearest: return of_nearest();
      case Family::clear:
        return joined(plain("removes all entries", logic_.negated(has_)), silence());
      case Family::size: return of_size();
      case Family::is_empty:
        return reading(flag("whether there is no entry", logic_.yes, is_empty_));
    }
    std::unreachable();
  }

 private:
  enum class End : std::uint8_t { least, greatest };
  /// The case that has no usual result. `holds` describes it only where `scope` holds.
  struct Exception {
    Expr scope, holds;
    std::string words;
    std::string choice;  // of the result in this case
    bool may_throw;
    bool may_return = true;
  };

  [[nodiscard]] std::string named(std::string_view words) const {
    return fmt::format(fmt::runtime(words), call_.key ? call_.key->name : "",
                       call_.value ? call_.value->name : "");
  }
  [[nodiscard]] Expr rank() const { return entry_.rank_of(call_.key.value().held); }
  [[nodiscard]] Expr at_key() const { return q_ == rank(); }
  [[nodiscard]] Expr only(const Expr& where, const Expr& change) const {
    return logic_.choose(where, change, is_unchanged_);
  }
  [[nodiscard]] Expr loses_one() const {
    return entry_.may_repeat ? Expr(after_[0] == before_[0] - logic_.choose(had_, logic_.number(1),
                                                                            logic_.number(0)))
                             : logic_.negated(has_);
  }
  [[nodiscard]] Exception absent() const {
    return {at_key(), logic_.negated(had_), named("if {} is absent"), kChoiceOfAbsence,
            role_.interface.empty()};
  }
  [[nodiscard]] Exception none(const Expr& holds) const {
    const bool is_free = role_.interface.empty();
    return {logic_.yes,
            holds,
            "if there is none",
            "a missing key gives",
            is_free || !role_.has_special_value,
            is_free || role_.has_special_value};
  }

  // Parts of statements.

  [[nodiscard]] Statement plain(std::string_view words, const Expr& holds) const {
    return {named(words), {holds, logic_.no}};
  }
  [[nodiscard]] static Statement throwing(Statement usual, const Exception& e, const Logic& logic) {
    usual.words = fmt::format("{}{}throws {}, without any change", usual.words,
                              usual.words.empty() ? "" : ", but ", e.words);
    usual.claim = {
        logic.both(usual.claim.on_return, logic.implies(e.scope, logic.negated(e.holds))),
        logic.implies(e.scope, e.holds)};
    return usual;
  }
  [[nodiscard]] Statements joined(const Statement& effect, Statements results) const {
    for (Statement& one : results) {
      one.words = "it " + effect.words + (one.words.empty() ? "" : "; it " + one.words);
      one.claim.on_return = logic_.both(effect.claim.on_return, one.claim.on_return);
      one.conventions.insert_range(effect.conventions);
    }
    return results;
  }
  [[nodiscard]] Statements reading(Statements results) const {
    return joined(plain("changes nothing", is_unchanged_), std::move(results));
  }

  [[nodiscard]] Statements silence(const std::optional<Exception>& e = {}) const {
    if (result_) return {};
    Statements all{plain("", logic_.yes)};
    if (e && e->may_throw) all.push_back(throwing(all[0], *e, logic_));
    return all;
  }
  [[nodiscard]] Statements flag(std::string_view words, const Expr& scope,
                                const Expr& truth) const {
    if (!result_ || !result_->is_bool()) return {};
    return {plain(fmt::format("returns {}", words), logic_.implies(scope, *result_ == truth))};
  }
  /// `is_found` describes the usual result.
  [[nodiscard]] Statements valued(const std::string& words, const Expr& is_found,
                                  const Exception& e) const {
    Statements all;
    for (const auto& [nothing, is_nothing] : results_for_nothing(call_)) {
      if (!e.may_return) break;
      all.push_back(plain(fmt::format("returns {}, or {} {}", words, nothing, e.words),
                          logic_.implies(e.scope, logic_.choose(e.holds, is_nothing, is_found))));
      // The least key of nothing may be the greatest int, and the reverse.
      const bool is_extreme =
          is(e.scope, logic_.yes) && nothing != "null" && nothing != "-1" && nothing != "0";
      if (!e.choice.empty() && !is_extreme)
        all.back().conventions = as_nothing(call_, e.choice, nothing);
    }
    if (e.may_throw)
      all.push_back(
          throwing(plain("returns " + words, logic_.implies(e.scope, is_found)), e, logic_));
    return all;
  }
  /// `fits` gets the rank of the result.
  [[nodiscard]] Statements keyed(const std::string& words, const auto& fits,
                                 const Exception& e) const {
    const auto held = result_ ? entry_.as_key(*result_, call_.result_type) : std::nullopt;
    if (!held) return {};
    return valued(words, logic_.both(is_object(), fits(entry_.rank_of(*held))), e);
  }
  [[nodiscard]] Expr is_object() const {
    return logic_.is_reference(*result_) ? logic_.negated(logic_.same(*result_, logic_.null))
                                         : logic_.yes;
  }
  /// A map returns the value, and a set its element.
  [[nodiscard]] Statements found_entry(const std::string& article, const Exception& e) const {
    if (!entry_.value)
      return keyed(
          "a key that equals {}", [&](const Expr& r) { return Expr(r == q_); }, e);
    const auto held = result_ ? entry_.as_value(*result_, call_.result_type) : std::nullopt;
    if (!held) return {};
    const Expr is_value = entry_.maps_to(before_, *held);
    return valued(
        entry_.value == entry_.key ? "the stored key that equals {}" : article + " value of {}",
        is(*held, *result_) ? is_value : logic_.both(is_object(), is_value), e);
  }

  // Operations.

  [[nodiscard]] Statements results_of_insertion(bool may_refuse) const {
    Statements all = silence(Exception{at_key(), had_, named("if {} is there"), "", may_refuse});
    all.append_range(flag("whether {} was new", at_key(), logic_.negated(had_)));
    return all;
  }

  [[nodiscard]] Statements of_add() const {
    using enum contents::Role::Copies;
    constexpr const char* kChoice = "a key that is added again is";
    Statements all;
    if (entry_.value) return all;
    if (entry_.may_repeat && role_.copies != one) {
      Statement effect = plain("adds one more {} and changes no other entry",
                               only(at_key(), after_[0] == before_[0] + 1));
      effect.conventions = {{kChoice, "held twice"}};
      Statements results = silence();
      results.append_range(flag("true", logic_.yes, logic_.yes));
      all = joined(effect, std::move(results));
    }
    if (role_.copies == many || role_.operation != Operation::add || !m_.order) return all;
    const Expr is_new = entry_.may_repeat ? Expr(after_[0] == 1) : has_;
    Statement effect = plain("adds {} unless it is there, and changes no other entry",
                             only(at_key(), logic_.choose(had_, is_unchanged_, is_new)));
    effect.conventions = {{kChoice, "held once"}};
    all.append_range(joined(effect, results_of_insertion(role_.interface.empty())));
    return all;
  }

  [[nodiscard]] Statements of_put() const {
    const Expr stores = logic_.both(has_, entry_.maps_to(after_, call_.value.value().held));
    Exception is_new = absent();
    is_new.may_throw = false;
    const auto results = [&](bool may_refuse) {
      Statements all = results_of_insertion(may_refuse);
      all.append_range(found_entry("the old", is_new));
      return all;
    };
    Statements all;
    if (role_.operation != Operation::put_if_absent)
      all = joined(plain("maps {} to {} and changes no other entry", only(at_key(), stores)),
                   results(false));
    if (role_.operation != Operation::put)
      all.append_range(
          joined(plain("maps {0} to {1} unless {0} is there, and changes no other entry",
                       only(at_key(), logic_.choose(had_, is_unchanged_, stores))),
                 results(role_.interface.empty())));
    return all;
  }

  [[nodiscard]] Statements with_null_value(const Statements& usual) const {
    const FollowedCall::Argument& value = call_.value.value();
    if (!logic_.is_reference(value.given)) return usual;
    const Expr is_null = logic_.same(value.given, logic_.null);
    Statements all;
    const auto add = [&](Statement s, std::string_view words, const Claims::One& claim) {
      s.words += named(words);
      s.claim = {logic_.choose(is_null, claim.on_return, s.claim.on_return),
                 logic_.choose(is_null, claim.on_throw, s.claim.on_throw)};
      s.conventions.emplace(kChoiceOfNullValues, kNeverStored);
      all.push_back(std::move(s));
    };
    for (const Statement& s : usual) {
      if (is(value.given, value.held) && entry_.values == FollowedEntry::Values::any)
        all.emplace_back(s).conventions.emplace(kChoiceOfNullValues, "stored");
      add(s, "; if {1} is null, it throws and changes nothing", {logic_.no, logic_.yes});
      if (!result_ && role_.interface.empty())
        add(s, "; if {1} is null, it removes {0} instead",
            {only(at_key(), loses_one()), logic_.no});
    }
    return all;
  }

  [[nodiscard]] Statements of_remove() const {
    Statements results = silence(absent());
    results.append_range(flag("whether {} was there", at_key(), had_));
    results.append_range(found_entry("the old", absent()));
    return joined(plain(entry_.may_repeat ? "removes one {} and changes no other entry"
                                          : "removes {} and changes no other entry",
                        only(at_key(), loses_one())),
                  std::move(results));
  }

  [[nodiscard]] Statements of_size() const {
    if (!result_ || !result_->is_int() || call_.result_type.is_floating()) return {};
    return reading({plain("returns the number of entries", *result_ == first_[kCount])});
  }

  /// Of the keys that are wanted, this one was there, and no other was nearer to the end.
  [[nodiscard]] Expr is_outermost(const Expr& key, End end, const Expr& is_q_wanted) const {
    return logic_.both(
        logic_.implies(q_ == key, had_),
        logic_.implies(logic_.both(had_, is_q_wanted), end == End::least ? key <= q_ : q_ <= key));
  }
  static std::string key_at(End end) {
    return end == End::least ? "the least key" : "the greatest key";
  }

  [[nodiscard]] Statements showing(End end) const {
    return reading(keyed(
        key_at(end), [&](const Expr& r) { return is_outermost(r, end, logic_.yes); },
        none(is_empty_)));
  }

  [[nodiscard]] Statements taking(End end) const {
    const Expr taken = m_.order ? first_[end == End::least ? m_.order->least : m_.order->greatest]
                                : entry_.rank_of(first_[entry_.key]);
    const Expr takes =
        logic_.both(is_outermost(taken, end, logic_.yes), only(q_ == taken, loses_one()));
    Statements results = silence(none(is_empty_));
    results.append_range(flag("whether there was one", logic_.yes, logic_.negated(is_empty_)));
    results.append_range(keyed(
        "that key", [&](const Expr& r) { return Expr(r == taken); }, none(is_empty_)));
    return joined(plain(fmt::format("removes {}{} and changes no other entry", key_at(end),
                                    entry_.may_repeat ? " once" : ""),
                        logic_.choose(is_empty_, is_unchanged_, takes)),
                  std::move(results));
  }

  [[nodiscard]] Statements at_ends(Statements (Menu::*at)(End) const) const {
    using enum Operation;
    if (std::ranges::contains(std::array{min, remove_min, get_first, remove_first},
                              role_.operation))
      return (this->*at)(End::least);
    if (std::ranges::contains(std::array{max, remove_max, get_last, remove_last}, role_.operation))
      return (this->*at)(End::greatest);
    Statements all;
    for (const End end : {End::least, End::greatest})
      for (Statement& s : (this->*at)(end))
        all.emplace_back(std::move(s)).conventions.emplace("the next element is", key_at(end));
    return all;
  }

  [[nodiscard]] Statements of_nearest() const {
    if (!m_.order) return {};
    const bool is_floor = role_.operation == Operation::floor;
    const auto is_wanted = [&](const Expr& key) {
      return Expr(is_floor ? key <= rank() : rank() <= key);
    };
    const auto fits = [&](const Expr& r) {
      return logic_.both(is_wanted(r),
                         is_outermost(r, is_floor ? End::greatest : End::least, is_wanted(q_)));
    };
    const Expr farthest = first_[is_floor ? m_.order->least : m_.order->greatest];
    return reading(keyed(is_floor ? "the greatest key up to {}" : "the least key from {} on", fits,
                         none(logic_.either(is_empty_, logic_.negated(is_wanted(farthest))))));
  }

  const FollowedCall& call_;
  const Measures& m_;
  Logic& logic_;
  const FollowedEntry& entry_;
  const contents::Role& role_;
  const Expr& q_ = entry_.q;
  const Measure& first_ = call_.claims.at_entry;
  const std::optional<Expr>& result_ = call_.claims.result;
  const Exprs before_ = m_.sums_of(first_), after_ = call_.claims.sums_at_exit;
  const Expr had_ = FollowedEntry::has_key(before_), has_ = FollowedEntry::has_key(after_);
  const Expr is_unchanged_ = m_.are_same(before_, after_), is_empty_ = m_.is_null(first_);
};

}  // namespace

FollowedCall::FollowedCall(const Measures& measures, const FollowedEntry& followed,
                           const contents::Role& of)
    : m(measures), entry(followed), role(of) {
  Subject& subject = m.subject;
  const Fresh fresh = [&](const Expr& like) { return m.logic.fresh(like.get_sort()); };
  claims.at_entry = m.unknown(fresh, Measures::Part::all);
  for (const Expr& sum : m.sums_of(m.own)) claims.sums_at_exit.push_back(fresh(sum));
  const syntax::Method& method = subject.program[subject.method];
  result_type = method.result.resolved;
  if (role.has_result) claims.result = m.logic.fresh(result_type);
  for (std::size_t i = 0; i < role.parameters.size(); ++i) {
    const syntax::Parameter& p = method.parameters.at(i);
    const Expr& given = subject.arguments[i + 1];
    const bool is_key = role.parameters[i] == 'E';
    const auto held =
        is_key ? entry.as_key(given, p.type.resolved) : entry.as_value(given, p.type.resolved);
    const std::string name = subject.task.names.variable(p.name);
    if (!held) throw NotCovered{fmt::format("{} has another type than the entries", name)};
    (is_key ? key : value).emplace(Argument{name, given, *held});
  }
}

bool suits_trees(const contents::Role& role) { return family_of(role.operation) != Family::none; }

std::string_view prescribed_throw(const contents::Role& role) {
  const Family family = family_of(role.operation);
  const bool is_at_end = family == Family::take_end || family == Family::show_end;
  return is_at_end && !role.interface.empty() ? "NoSuchElementException" : "";
}

Statements statements_of(const FollowedCall& call) { return Menu(call).all(); }

Statements statements_for_null_key(const FollowedCall& call) {
  const Logic& logic = call.m.logic;
  const Expr is_unchanged =
      call.m.are_same(call.m.sums_of(call.claims.at_entry), call.claims.sums_at_exit);
  const auto words = [&](const std::string& outcome) {
    return fmt::format("if {} is null, it {}", call.key.value().name, outcome);
  };
  Statements all{{words("throws and changes nothing"), {logic.no, logic.yes}}};
  // Any other result of an insertion may also mean success.
  if (contents::adds_entries(call.role.operation) &&
      !(call.claims.result && call.claims.result->is_bool()))
    return all;
  if (!call.claims.result) {
    all.push_back({words("changes nothing"), {is_unchanged, logic.no}});
    all.push_back({words("changes nothing, and may throw"), {is_unchanged, logic.yes}});
    return all;
  }
  for (const auto& [nothing, is_nothing] : results_for_nothing(call)) {
    const Expr returns = logic.both(is_unchanged, is_nothing);
    const contents::Conventions as_absent = as_nothing(call, kChoiceOfAbsence, nothing);
    all.push_back(
        {words("changes nothing and returns " + nothing), {returns, logic.no}, as_absent});
    all.push_back({words("changes nothing, and throws or returns " + nothing),
                   {returns, logic.yes},
                   as_absent});
  }
  return all;
}

}  // namespace heapsum::unfold::trees
