// SPDX-License-Identifier: Apache-2.0
#include "statement_proof.hpp"

#include <algorithm>
#include <ranges>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "capacities.hpp"

namespace heapsum::prover {

namespace {

// PROVE prove/statement                                      ours
//   from   cases that are taken in turn, each without the earlier ones, and in each of which the sequence stays as it is
//   to     the edit and one result on all other inputs, where nothing is thrown
//   also   a case has only throws or only one result; no required case is left over; some other input is not refuted
class StatementProof {
 public:
  StatementProof(const Statement& statement, const MethodExits& exits, const Layout& layout,
                 Container& c)
      : s_(statement), exits_(exits), layout_(layout), c_(c) {}

  std::expected<ProvedStatement, OpenStatement> run() && {
    const auto open = [](int progress, std::string reason) {
      return std::unexpected(OpenStatement{progress, std::move(reason)});
    };
    std::vector<Case> left = s_.cases;
    // A case that overlaps another one has a single class once that is taken.
    while (take_one(left, Classes::one) || take_one(left, Classes::any)) {
    }
    for (const Case& one : left)
      if (one.is == Case::Is::required && !is_refuted(one.when))
        return open(0, "it is not proved to refuse, and change no element, if " + one.text);
    for (const MethodExits::Throw& thrown : exits_.throws)
      if (!is_refuted(thrown.when))
        return open(1, thrown.name + " may be thrown in a case that the operation does not have");
    const Result* result = result_among(s_.results, kTrue);
    if (result == nullptr) return open(2, "its result is not proved");
    if (!has_edit(exits_.returns, exits_.heap, s_.edit))
      return open(3, "its effect on the elements is not proved");
    if (is_refuted(exits_.returns)) return open(4, "it refuses every call");
    conventions_.insert_range(result->conventions);
    for (const Layout::Capacity& capacity : layout_.capacities)
      if (gives_way(capacity))
        for (const auto& [choice, made] : as_limit(capacity, Limit::gives_way))
          if (conventions_.emplace(choice, made).first->second != made)
            return open(4,
                        "it refuses an element for lack of space, but may also change that space");
    if (s_.may_be_null != kNoTerm && !is_refuted(t_.equal(s_.may_be_null, kZero)))
      conventions_[kNullElement] = "is stored";
    if (!s_.compared_by.empty()) conventions_["elements are compared by"] = s_.compared_by;
    return ProvedStatement{sentence(*result), conventions_};
  }

 private:
  using Case = Statement::Case;
  using Result = Statement::Result;
  enum class Classes : std::uint8_t { one, any };

  /// The formula is false on each input that no case has taken.
  bool is_refuted(Term formula) { return c_.refutes(t_.both(rest_, formula)); }

  /// A limit stays the same at each exit, also of a refusal, and is not exceeded.
  bool gives_way(const Layout::Capacity& capacity) {
    const Term before = capacity.most({}, c_.object);
    const auto may_change = [&](Term when, const Logs& heap) {
      return !c_.always(t_.implies(when, t_.equal(capacity.most(heap, c_.object), before)));
    };
    return may_change(exits_.returns, exits_.heap) ||
           std::ranges::any_of(exits_.throws,
                               [&](const MethodExits::Throw& thrown) {
                                 return may_change(thrown.when, thrown.heap);
                               }) ||
           !is_refuted(
               t_.both(exits_.returns, t_.less(before, s_.edit.length_after(t_, layout_.length))));
  }

  bool has_edit(Term when, const Logs& heap, const Edit& edit) {
    if (edit.kind == Edit::Kind::none && std::ranges::all_of(layout_.columns, [&](ColumnId column) {
          return log_of(heap, column) == Log{};
        }))
      return true;
    return std::ranges::any_of(layout_.mismatches(layout_, heap, c_.object, edit),
                               [&](Term mismatch) { return is_refuted(t_.both(when, mismatch)); });
  }

  const Result* result_among(const std::vector<Result>& results, Term when) {
    const auto found = std::ranges::find_if(results, [&](const Result& r) {
      return r.holds != kFalse &&
             is_refuted(t_.both(t_.both(when, exits_.returns), t_.no(r.holds)));
    });
    return found == results.end() ? nullptr : &*found;
  }

  /// Returns what the method does in the case, after "it changes no element".
  std::optional<Result> behaviour_in(const Case& one, Classes classes) {
    std::set<std::string> names;
    for (const MethodExits::Throw& thrown : exits_.throws) {
      const Term when = t_.both(one.when, thrown.when);
      if (is_refuted(when)) continue;
      if (!one.may_throw || (!thrown.is_deliberate && one.is != Case::Is::of_null) ||
          (!one.thrown.empty() && !std::ranges::contains(thrown.supertypes, one.thrown)) ||
          !has_edit(when, thrown.heap, {}))
        return {};
      names.insert(thrown.name);
    }
    const Term returns = t_.both(one.when, exits_.returns);
    if (!names.empty()) {
      if ((classes == Classes::one && names.size() > 1) || !is_refuted(returns)) return {};
      return Result{fmt::format(" and throws {}", fmt::join(names, " or ")), kTrue,
                    one.conventions_of_throw};
    }
    const Result* result = result_among(one.results, one.when);
    if (result == nullptr || is_refuted(one.when) || !has_edit(returns, exits_.heap, {})) return {};
    return Result{result->text.empty() ? "" : " and returns " + result->text, kTrue,
                  result->conventions};
  }

  bool take_one(std::vector<Case>& cases, Classes classes) {
    for (auto one = cases.begin(); one != cases.end(); ++one)
      if (const std::optional<Result> behaviour = behaviour_in(*one, classes)) {
        clauses_ += fmt::format("; {} if {}, it changes no element{}",
                                clauses_.empty() ? "but" : "else", one->text, behaviour->text);
        conventions_.insert_range(behaviour->conventions);
        conventions_.insert_range(one->conventions);
        rest_ = t_.both(rest_, t_.no(one->when));
        cases.erase(one);
        return true;
      }
    return false;
  }

  [[nodiscard]] std::string sentence(const Result& result) const {
    std::string main = s_.effect;
    const std::size_t comma = main.rfind(", ");
    if (!result.text.empty())
      main += (comma == std::string::npos ? " and returns " : ", and returns ") + result.text;
    else if (comma != std::string::npos)
      main.replace(comma, 1, " and");
    return fmt::format("it {}{}{}", main, clauses_,
                       s_.compared_by.empty() ? "" : "; it compares by " + s_.compared_by);
  }

  const Statement& s_;
  const MethodExits& exits_;
  const Layout& layout_;
  Container& c_;
  Terms& t_ = c_.t;
  Term rest_ = c_.admitted;
  std::string clauses_;
  contents::Conventions conventions_ = s_.conventions;
};

}  // namespace

std::expected<ProvedStatement, OpenStatement> proved(const Statement& statement,
                                                     const MethodExits& exits, const Layout& layout,
                                                     Container& c) {
  return StatementProof(statement, exits, layout, c).run();
}

}  // namespace heapsum::prover
