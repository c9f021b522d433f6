// SPDX-License-Identifier: Apache-2.0
#include "statements.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include <fmt/format.h>

#include "capacities.hpp"
#include "results.hpp"

namespace heapsum::prover {

namespace {

constexpr const char *kTakenAt = "the next element is taken at", *kAddedAt = "add inserts at",
                     *kFirstIndex = "the first index is", *kNoElement = "a missing element gives",
                     *kNoIndex = "a missing index is";

enum class Side : std::uint8_t { front, back };

const char* name_of_side(Side side) { return side == Side::front ? "the front" : "the back"; }
Side opposite_of(Side side) { return side == Side::front ? Side::back : Side::front; }

class StatementsOfRole {
 public:
  StatementsOfRole(const contents::Role& role, const Call& call, const Layout& layout, Container& c,
                   Searches& searches)
      : role_(role), call_(call), layout_(layout), c_(c), searches_(searches) {}

  std::vector<Statement> all() && {
    using enum contents::Operation;
    using Does = Edit::Kind;
    switch (role_.operation) {
      case add: add_insertions(); break;
      case push:
      case enqueue: at_either_end(Does::insert); break;
      case poll:
      case pop:
      case dequeue: at_either_end(Does::erase); break;
      case peek:
      case top: at_either_end(Does::none); break;
      case add_first: at_named_end(Does::insert, Side::front); break;
      case add_last: at_named_end(Does::insert, Side::back); break;
      case remove_first: at_named_end(Does::erase, Side::front); break;
      case remove_last: at_named_end(Does::erase, Side::back); break;
      case get_first: at_named_end(Does::none, Side::front); break;
      case get_last: at_named_end(Does::none, Side::back); break;
      case remove_min: at_extreme(Does::erase, Searches::Order::rising); break;
      case remove_max: at_extreme(Does::erase, Searches::Order::falling); break;
      case min: at_extreme(Does::none, Searches::Order::rising); break;
      case max: at_extreme(Does::none, Searches::Order::falling); break;
      case add_at: at_index(Does::insert); break;
      case set_at: at_index(Does::replace); break;
      case remove_at: at_index(Does::erase); break;
      case get_at: at_index(Does::none); break;
      case index_of:
      case last_index_of:
      case remove:
      case contains:
      case find: add_lookups(); break;
      case reverse: of_whole("reverses the order of the elements", Does::reverse); break;
      case clear: of_whole("removes all elements", Does::clear); break;
      case size: of_length({"the number of elements", returns_.number(n_)}); break;
      case is_empty: of_length({"whether there is no element", returns_.truth(is_empty_)}); break;
      case none:
      case construct:
      case put:
      case insert:
      case put_if_absent:
      case get:
      case floor:
      case ceiling: break;
    }
    return std::move(all_);
  }

 private:
  using Result = Statement::Result;
  using Case = Statement::Case;
  using Results = ResultsOfCall::Results;

  /// Each parameter occurs in the statement.
  [[nodiscard]] bool takes(std::string_view letters) const {
    return call_.arguments.size() == letters.size() &&
           std::ranges::is_permutation(role_.parameters, letters);
  }
  [[nodiscard]] Typed argument(char letter) const {
    return call_.arguments.at(role_.parameters.find(letter));
  }
  [[nodiscard]] const std::string& name(char letter) const {
    return call_.names.at(role_.parameters.find(letter));
  }
  [[nodiscard]] bool is_of_jdk() const { return !role_.interface.empty(); }
  [[nodiscard]] std::string_view prescribed(std::string_view thrown) const {
    return is_of_jdk() ? thrown : "";
  }
  [[nodiscard]] std::vector<Wide> first_indices() const {
    return is_of_jdk() ? std::vector<Wide>{0} : std::vector<Wide>{0, 1};
  }

  // Cases.

  /// Under java.util, the name of the method decides between a throw and a special value.
  [[nodiscard]] Case refusal(Case one, Results special) const {
    const bool is_special = role_.has_special_value;
    if (!is_of_jdk() || is_special) one.results = std::move(special);
    one.may_throw = !is_of_jdk() || !is_special;
    return one;
  }

  void add_cases_of_storing(Statement& s) const {
    const Results refused = role_.has_result ? returns_.failure() : Results{};
    if (const Typed x = argument('E'); x.type.is_reference()) {
      s.may_be_null = x.value.term;
      s.cases.push_back({name('E') + " is null", t_.equal(x.value.term, kZero), Case::Is::of_null,
                         is_of_jdk() ? Results{} : refused, true,
                         prescribed("NullPointerException")});
    }
    if (s.edit.kind != Edit::Kind::insert) return;
    for (const Layout::Capacity& capacity : layout_.capacities)
      s.cases.push_back(
          refusal({.text = fmt::format("it holds at least {} elements", capacity.name),
                   .when = t_.at_most(capacity.most({}, c_.object), n_),
                   .is = Case::Is::optional,
                   .thrown = prescribed("IllegalStateException"),
                   .conventions = as_limit(capacity, Limit::holds)},
                  refused));
  }

  // Statements.

  /// `where` names a position, or the element that is there.
  [[nodiscard]] Statement at(Edit::Kind kind, Term index, const std::string& where) const {
    Statement s{.effect = "changes no element", .edit = {kind, index}};
    if (kind == Edit::Kind::none) {
      s.results = {returns_.element_at(index, "the element at " + where)};
      return s;
    }
    if (kind == Edit::Kind::erase) {
      s.effect = fmt::format("removes the element at {}, keeps the others in order", where);
      s.results = returns_.or_success({returns_.element_at(index, "that element")});
      return s;
    }
    const Typed x = argument('E');
    s.edit.is_new = [&c = c_, &heap = call_.heap, x, type = layout_.type](Value stored) {
      return is_same_value(c, heap, x, {stored, type});
    };
    if (kind == Edit::Kind::replace) {
      s.effect =
          fmt::format("replaces the element at {} by {}, keeps the others", where, name('E'));
      s.results = returns_.or_success({returns_.element_at(index, "the old element")});
    } else {
      s.effect =
          fmt::format("inserts {} at {}, keeps the other elements in order", name('E'), where);
      s.results = returns_.or_success();
      if (!is_of_jdk()) s.results.push_back({name('E'), returns_.value(x)});
    }
    add_cases_of_storing(s);
    return s;
  }

  [[nodiscard]] Statement at_end(Edit::Kind kind, Side side, const std::string& note = {}) const {
    const Term back = kind == Edit::Kind::insert ? n_ : t_.sum(n_, t_.number(-1));
    Statement s = at(kind, side == Side::front ? kZero : back, name_of_side(side) + note);
    if (kind != Edit::Kind::insert)
      s.cases.push_back(refusal({.text = "there is no element",
                                 .when = is_empty_,
                                 .is = Case::Is::required,
                                 .thrown = prescribed("NoSuchElementException")},
                                returns_.no_value(kNoElement)));
    return s;
  }

  /// A class that names its ends or has indices is expected to append.
  void at_named_end(Edit::Kind kind, Side side) {
    if (takes(kind == Edit::Kind::insert ? "E" : ""))
      all_.emplace_back(at_end(kind, side)).conventions = {{kAddedAt, name_of_side(Side::back)}};
  }

  /// `first_in` is the order that has the wanted element at the front.
  void at_extreme(Edit::Kind kind, Searches::Order first_in) {
    if (takes("") && searches_.order() != Searches::Order::none)
      all_.push_back(
          at_end(kind, searches_.order() == first_in ? Side::front : Side::back,
                 first_in == Searches::Order::rising ? " (the least)" : " (the greatest)"));
  }

  void at_either_end(Edit::Kind kind) {
    using enum contents::Operation;
    if (!takes(kind == Edit::Kind::insert ? "E" : "")) return;
    const contents::Operation operation = role_.operation;
    const bool is_adding = kind == Edit::Kind::insert && operation != push;
    const bool is_of_queue = operation == enqueue || operation == dequeue;
    const Side usual = is_adding ? Side::back : Side::front;
    for (const Side side : {usual, opposite_of(usual)}) {
      contents::Conventions& conventions = all_.emplace_back(at_end(kind, side)).conventions;
      if (is_adding || is_of_queue)
        conventions[kAddedAt] = name_of_side(is_adding ? side : opposite_of(side));
      if (!is_adding || is_of_queue)
        conventions[kTakenAt] = name_of_side(is_adding ? opposite_of(side) : side);
    }
  }

  void add_insertions() {
    using Copies = contents::Role::Copies;
    if (!takes("E")) return;
    const Typed x = argument('E');
    if (is_whole_number(x.type) && searches_.order() != Searches::Order::none)
      for (const auto among : {Searches::Among::before_equals, Searches::Among::after_equals})
        all_.push_back(at(Edit::Kind::insert, searches_.place_of(x.value.term, among),
                          searches_.order() == Searches::Order::rising
                              ? "its place in the rising order"
                              : "its place in the falling order"));
    at_either_end(Edit::Kind::insert);
    if (role_.copies != Copies::one) return;
    const std::vector<Statement> plain = std::exchange(all_, {});
    for (const Found& found : occurrences(Searches::From::front))
      for (Statement s : plain) {
        s.cases.insert(s.cases.begin(),
                       {"an element equals " + name('E'), t_.less(found.position, n_),
                        Case::Is::required, returns_.failure(), !is_of_jdk()});
        s.compared_by = found.compared_by;
        if (s.conventions.contains(kAddedAt)) s.conventions[kAddedAt] += ", unless it is there";
        all_.push_back(std::move(s));
      }
  }

  void at_index(Edit::Kind kind) {
    const bool stores = kind == Edit::Kind::insert || kind == Edit::Kind::replace;
    if (!takes(stores ? "IE" : "I") || !is_whole_number(argument('I').type)) return;
    for (const Wide first : first_indices()) {
      const Term index = t_.sum(argument('I').value.term, t_.number(-first));
      const Wide beyond = first - (kind == Edit::Kind::insert ? 0 : 1);
      Statement s = at(kind, index, fmt::format("position {} (from {})", name('I'), first));
      s.cases.insert(
          s.cases.begin(),
          refusal({.text = fmt::format("{} is not between {} and the number of elements{}",
                                       name('I'), first,
                                       beyond == 0  ? ""
                                       : beyond < 0 ? " - 1"
                                                    : " + 1"),
                   .when = t_.no(t_.between(t_.number(first), argument('I').value.term,
                                            t_.sum(n_, t_.number(beyond)))),
                   .is = Case::Is::required,
                   .thrown = prescribed("IndexOutOfBoundsException")},
                  returns_.no_value(kNoElement)));
      s.conventions = {{kFirstIndex, fmt::format("{}", first)},
                       {kAddedAt, name_of_side(Side::back)}};
      all_.push_back(std::move(s));
    }
  }

  std::vector<Found> occurrences(Searches::From from) {
    std::vector<Found> all = searches_.occurrences(argument('E'), from);
    // Java's containers compare objects by equals. A comparison that never holds would make any denial right.
    std::erase_if(all, [&](const Found& one) {
      return (c_.m.program.is_from_class_files() && one.compared_by == "==") ||
             c_.always(t_.equal(one.position, n_));
    });
    return all;
  }

  /// A lookup may deny null only if the class stores none. It may fail on null only once it compares.
  void add_lookup(Statement s, const Found& found, Results denials) {
    s.compared_by = found.compared_by;
    if (const Typed x = argument('E'); x.type.is_reference()) {
      const Term is_null = t_.equal(x.value.term, kZero);
      if (c_.always(t_.implies(is_null, t_.equal(found.position, n_)))) denials.clear();
      const contents::Conventions refuses{{kNullElement, "is refused"}};
      for (Result& denial : denials) denial.conventions.insert_range(refuses);
      const std::string_view thrown = prescribed("NullPointerException");
      s.cases.insert(
          s.cases.begin(),
          {{name('E') + " is null", is_null, Case::Is::of_null, denials, true, thrown, {}, refuses},
           {name('E') + " is null and there is some element",
            t_.both(is_null, t_.no(is_empty_)),
            Case::Is::of_null,
            {},
            true,
            thrown,
            {},
            refuses}});
    }
    all_.push_back(std::move(s));
  }

  void add_lookups() {
    using enum contents::Operation;
    if (!takes("E")) return;
    const contents::Operation operation = role_.operation;
    const bool is_last = operation == last_index_of;
    const std::string which =
        fmt::format("the {} element that equals {}", is_last ? "last" : "first", name('E'));
    for (const Found& found : occurrences(is_last ? Searches::From::back : Searches::From::front)) {
      const Term p = found.position;
      const auto add_with = [&](Statement s, const Results& missing) {
        s.cases = {{"no element equals " + name('E'), t_.equal(p, n_), Case::Is::required, missing,
                    !is_of_jdk()}};
        add_lookup(std::move(s), found, missing);
      };
      if (operation == contains)
        add_lookup({.effect = "changes no element",
                    .results = {{"whether some element equals " + name('E'),
                                 returns_.truth(t_.less(p, n_))}}},
                   found, returns_.failure());
      else if (operation == find)
        add_with({.effect = "changes no element", .results = {returns_.element_at(p, which)}},
                 returns_.no_value(kNoElement));
      else if (operation == remove)
        add_with({fmt::format("removes {}, keeps the others in order", which),
                  {Edit::Kind::erase, p},
                  returns_.or_success({returns_.element_at(p, "that element")})},
                 returns_.no_value(kNoElement));
      else
        for (const Wide first : first_indices())
          add_with({.effect = "changes no element",
                    .results = {{fmt::format("the position (from {}) of {}", first, which),
                                 returns_.number(t_.sum(p, t_.number(first)))}},
                    .conventions = {{kFirstIndex, fmt::format("{}", first)},
                                    {kAddedAt, name_of_side(Side::back)}}},
                   returns_.no_value(kNoIndex, first));
    }
  }

  void of_whole(std::string effect, Edit::Kind kind) {
    if (takes("")) all_.push_back({std::move(effect), {kind}, returns_.or_success()});
  }

  void of_length(Result result) {
    if (takes("")) all_.push_back({"changes no element", {}, {std::move(result)}});
  }

  const contents::Role& role_;
  const Call& call_;
  const Layout& layout_;
  Container& c_;
  Searches& searches_;
  const ResultsOfCall returns_{role_, call_, layout_, c_};
  Terms& t_ = c_.t;
  const Term n_ = layout_.length, is_empty_ = t_.equal(n_, kZero);
  std::vector<Statement> all_;
};

}  // namespace

std::vector<Statement> statements_of(const contents::Role& role, const Call& call,
                                     const Layout& layout, Container& c, Searches& searches) {
  return StatementsOfRole(role, call, layout, c, searches).all();
}

}  // namespace heapsum::prover
