// SPDX-License-Identifier: Apache-2.0
#include "distinct_numbers.hpp"

#include <algorithm>
#include <map>
#include <utility>
#include <vector>

#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::task {
namespace {

using guard::NumberTerm;
using guard::NumberType;

struct InputNumber {
  NumberTerm term;
  NumberType type;
};

/// The library's fields and generated ones have meanings that only a read assumes.
bool may_get_any_value(const report::FrontEnd& source, syntax::ClassId of, syntax::FieldSlot f) {
  const syntax::Program& program = source.program();
  if (syntax::field(program, of, f).is_ghost) return false;
  return !source.has_generated_parts() ||
         (!source.is_generated(of) && !program[of].is_made() && !source.field_name(of, f).empty() &&
          !source.qualified_name(program[of]).starts_with("java."));
}

/// Returns the integers of the input apart from lengths, parameters first. An unread field gets a symbol.
std::vector<InputNumber> numbers_of(const report::FrontEnd& source, guard::Terms& terms,
                                    semantics::Config& c) {
  const syntax::Program& program = source.program();
  std::vector<InputNumber> all;
  const auto add = [&](std::size_t symbol, syntax::Type of) {
    const NumberType type = semantics::number_type(of.kind);
    all.push_back({terms.symbol(guard::NumberSymbol(symbol), type), type});
  };
  const auto is_integer = [](syntax::Type type) { return type.is_number() && !type.is_floating(); };
  std::map<std::pair<semantics::Location, syntax::FieldSlot>, std::size_t> read;
  for (std::size_t i = 0; i < c.inputs.ints.size(); ++i) {
    const semantics::InputSymbol& symbol = c.inputs.ints[i];
    if (!symbol.holder.is_null()) {
      read[{symbol.holder, symbol.field}] = i;
      continue;
    }
    const auto& parameter = program[program.entry].parameters[symbol.parameter.index() - 1];
    if (is_integer(parameter.type.resolved)) add(i, parameter.type.resolved);
  }
  for (std::size_t i = 0; i < c.heap.input_count(); ++i) {
    const auto l = semantics::Location::input(i);
    const syntax::ClassId of = c.heap[l].of;
    if (semantics::constant_at(program, i) != nullptr) continue;
    for (syntax::FieldSlot f;
         !syntax::has_length(program, of) && f.index() < program[of].fields.size(); ++f.value)
      if (syntax::has_slot(program, of, f) && !read.contains({l, f}) &&
          is_integer(syntax::field(program, of, f).type.resolved) &&
          may_get_any_value(source, of, f)) {
        read[{l, f}] = c.inputs.ints.size();
        c.inputs.ints.push_back({nullptr, l, f});
      }
  }
  for (const auto& [place, symbol] : read) {
    if (!place.first.is_input()) continue;
    const syntax::ClassId of = c.heap[place.first].of;
    const syntax::Type type = syntax::field(program, of, place.second).type.resolved;
    if (is_integer(type) && (place.second != syntax::kLength || !syntax::has_length(program, of)))
      add(symbol, type);
  }
  return all;
}

/// Adds each wish that the path admits. It takes no further ones after a query that stays open.
class Wishes {
 public:
  Wishes(guard::Terms& terms, guard::Path path, const solver::Limits& limits)
      : solver_(solver::make_chain(terms, {.limits = limits})), path_(std::move(path)) {}

  bool add(guard::Formula wish) {
    if (is_over_ || wish.is_false()) return false;
    const guard::Verdict verdict = solver_->ask(path_, wish);
    is_over_ = verdict.answer == guard::Answer::unknown;
    if (verdict.answer == guard::Answer::sat) path_ = path_.with(wish, verdict.model);
    return verdict.answer == guard::Answer::sat;
  }
  [[nodiscard]] const guard::Path& path() const { return path_; }

 private:
  std::unique_ptr<solver::Solver> solver_;
  guard::Path path_;
  bool is_over_ = false;
};

guard::Formula has_value(guard::Terms& terms, InputNumber number, std::int64_t value) {
  const auto [least, greatest] = guard::range_of(number.type);
  if (value < least || value > greatest) return guard::no();
  return terms.equal(number.term, guard::literal_like(number.term, value));
}

std::int64_t round_number(InputNumber number, std::size_t position) {
  constexpr std::int64_t kStep = 10, kLetters = 26;
  const auto n = static_cast<std::int64_t>(position);
  return number.type == NumberType::uint16 ? 'a' + (n % kLetters) : kStep * (n + 1);
}

void keep_apart(guard::Terms& terms, const std::vector<InputNumber>& all, Wishes& wishes) {
  constexpr std::size_t kMostPaired = 24;
  const auto wide = [&](std::size_t i, std::size_t other) {
    return all[other].term.is_wide() ? terms.convert(all[i].term, NumberType::int64) : all[i].term;
  };
  for (std::size_t i = 0; i < std::min(all.size(), kMostPaired); ++i)
    for (std::size_t j = 0; j < i; ++j) wishes.add(!terms.equal(wide(i, j), wide(j, i)));
}

/// Tries its own round number first, then others of both signs, and then small ones.
void make_small(guard::Terms& terms, const std::vector<InputNumber>& all, std::size_t at,
                Wishes& wishes) {
  const auto takes = [&](std::int64_t value) {
    return wishes.add(has_value(terms, all[at], value));
  };
  const std::int64_t own = round_number(all[at], at);
  if (takes(own) || takes(-own)) return;
  for (std::int64_t n = 1; std::cmp_less_equal(n, 2 * all.size() + 1); ++n)
    if (takes(n) || takes(-n)) return;
  takes(0);
}

}  // namespace

semantics::Config with_distinct_numbers(const report::FrontEnd& source, guard::Terms& terms,
                                        semantics::Config shape, const solver::Limits& limits) {
  const std::vector<InputNumber> all = numbers_of(source, terms, shape);
  const guard::ModelPtr model = solver::model_along(terms, shape.path, limits).model;
  if (all.empty() || !model) return shape;
  Wishes wishes(terms, shape.path.with_model(model), limits);
  guard::Formula are_round = guard::yes();
  for (std::size_t i = 0; i < all.size(); ++i)
    are_round = terms.both(are_round, has_value(terms, all[i], round_number(all[i], i)));
  if (!wishes.add(are_round)) {
    keep_apart(terms, all, wishes);
    for (std::size_t i = 0; i < all.size(); ++i) make_small(terms, all, i, wishes);
  }
  shape.path = wishes.path();
  return shape;
}

}  // namespace heapsum::task
