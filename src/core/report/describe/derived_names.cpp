// SPDX-License-Identifier: Apache-2.0
// Names in a path with deferred sets: `a.f@2`, `a[i]`, and short names for what would be long. With those, no formula is cut,
// and the text grows in proportion to the path.
#include <heapsum/base/match.hpp>
#include <heapsum/semantics/expansion.hpp>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/describe/naming.hpp>
#include "describe/simplify/simple_path.hpp"

namespace heapsum::report {

Naming::PathText Naming::derived(const semantics::AccessPath& p) const {
  using semantics::Derivation;
  constexpr std::size_t kLongestName = 72, kLongestHeldName = 16;
  const Holder* holder = simple_ != nullptr ? simple_->holder_of(p) : nullptr;
  const auto stem = [&] { return holder != nullptr ? holder->stem : "r"; };
  const auto name = [&](semantics::Location l) { return operand(semantics::Reference(l)); };
  const auto plain = [](std::string text) { return PathText{std::move(text), {}, 0}; };
  PathText made =
      !p.derivation
          ? extended(p)
          : std::visit(
                match{[&](std::monostate) { return extended(p); },
                      [&](const Derivation::Allocated& one) { return plain(object(one.object)); },
                      [&](const Derivation::Index& index) {
                        if (const auto hop = values_->hop(p);
                            hop && std::holds_alternative<PathText>(*hop))
                          return std::get<PathText>(*hop);

                        return plain(fmt::format("{}[{}]", text(words_.paths.at(p.base.get())),
                                                 index_text(index.term)));
                      },
                      [&](const Derivation::Select& select) {
                        return plain(
                            define(stem(), [this, &select] { return select_text(select.cases); }));
                      },
                      [&](const Derivation::Same& same) {
                        const std::string left = name(same.a);
                        return PathText{
                            left + " = " + name(same.b), {}, 0, Visibility::equation, left.size()};
                      },
                      [&](const Derivation::Among& among) {
                        std::vector<std::string> cases;
                        cases.reserve(among.classes.size());
                        for (const auto& of : among.classes)
                          cases.push_back(name(among.reference) +
                                          (of ? " is a " + type(*of) : " = null"));
                        return plain(cases.size() == 1
                                         ? cases[0]
                                         : fmt::format("({})", fmt::join(cases, " or ")));
                      }},
                p.derivation->form);
  if (!p.base) return made;
  const std::uint32_t after = number_of_write(p);
  const bool is_base_late = words_.paths.at(p.base.get()).is_late, is_late = after > 0;
  if (is_late) made = {text(made) + '@' + std::to_string(after), {}, 0, made.visibility};
  if (is_late && made.visibility == Visibility::shown) explain(p, made.start);
  if (is_late && !has_late_names()) words_.has_late_names.edit() = true;
  const bool is_long = (is_late && is_base_late) || made.start.size() > kLongestName ||
                       (holder != nullptr && text(made).size() > kLongestHeldName);
  if (is_long && &p != assigned_ && made.visibility == Visibility::shown &&
      syntax::field(program_, p.owner, p.field).type.resolved.is_reference())
    made = plain(define(stem(), [whole = text(made)] { return whole; }));
  made.is_late = is_late || is_base_late;
  return made;
}

/// Returns the last shown write that the read is behind, or 0.
std::uint32_t Naming::number_of_write(const semantics::AccessPath& p) const {
  if (!p.derivation || p.derivation->after == 0 || values_->is_inside_value(p)) return 0;
  if (simple_ == nullptr) return p.derivation->after;
  return writes_up_to(p.derivation->after);
}

std::uint32_t Naming::writes_up_to(std::uint32_t w) const {
  const std::vector<std::uint32_t>& shown = words_.shown_writes.all();
  return static_cast<std::uint32_t>(std::ranges::upper_bound(shown, w) - shown.begin());
}

void Naming::explain(const semantics::AccessPath& late_read, const std::string& name) const {
  if (simple_ == nullptr || !explains_) return;
  std::vector<SimplePath::Case> cases = simple_->cases_of(late_read);
  // Each case repeats about as much as the name, and a paragraph explains less than the legend does.
  constexpr std::size_t kLongestCases = 128;
  if (cases.empty() || (cases.size() + 1) * name.size() > kLongestCases) return;
  auto meaning = [this, cases = std::move(cases)] {
    std::string shown;
    shown.reserve(kLongestCases);
    for (const auto& one : cases) {
      if (&one != &cases.back()) shown.append("if ").append(formula(one.guard)).append(" then ");
      shown += value(one.value);
      if (&one != &cases.back()) shown += "\nelse ";
    }
    return shown;
  };
  unworded_.push_back({name, std::move(meaning), true});
}

std::string Naming::index_text(guard::NumberTerm index) const {
  if (is_in_index_ && !index.is_literal() && terms_.node(index).kind != guard::NumberKind::symbol)
    return short_name(index);
  const bool was_in_index = std::exchange(is_in_index_, true);
  std::string shown = as_it_is(index);
  is_in_index_ = was_in_index;
  return shown;
}

std::string Naming::select_text(const std::vector<guard::Cell<semantics::Location>>& cases) const {
  std::string shown;
  for (const auto& one : cases) {
    const std::string value = operand(semantics::Reference(one.value));
    shown += &one == &cases.back() ? value
                                   : fmt::format("if {} then {} else ", formula(one.guard), value);
  }
  return shown;
}

std::string Naming::define(const std::string& stem, std::function<std::string()> meaning) const {
  const std::vector<std::string>& taken = program_[program_.entry].local_names;
  std::size_t number = words_.last_numbers.contains(stem) ? words_.last_numbers.at(stem) : 0;
  std::string name;
  do {
    name = stem + std::to_string(++number);
  } while (std::ranges::count(taken, name) > 0);
  words_.last_numbers.set(stem, number);
  unworded_.push_back({name, std::move(meaning)});
  return name;
}

std::string Naming::short_name(guard::Formula f) const {
  const guard::Formula positive = f.negated() ? !f : f;
  const auto meaning = [this, positive] {
    defined_ = positive;
    std::string shown = formula(positive);
    defined_ = {};
    return shown;
  };
  const guard::NodeRef node{false, f.node()};
  if (!words_.named_nodes.contains(node)) words_.named_nodes.set(node, define("c", meaning));
  return (f.negated() ? "not " : "") + words_.named_nodes.at(node);
}

std::string Naming::short_name(guard::NumberTerm t) const {
  const auto meaning = [this, t] {
    defined_number_ = t;
    std::string shown = as_it_is(t);
    defined_number_ = {};
    return shown;
  };
  if (const std::string* name = words_.named_nodes.find({true, t.node()})) return *name;
  return words_.named_nodes.set({true, t.node()},
                                define(is_held(t) ? simple_->holder_of(t)->stem : "n", meaning));
}

bool Naming::is_held(guard::NumberTerm t) const {
  return simple_ != nullptr && t != defined_number_ && simple_->holder_of(t) != nullptr;
}

void Naming::share(std::span<const guard::Formula> parts) {
  for (const guard::Formula f : parts)
    if (terms_.node(f).kind == guard::FormulaKind::conjunction) shared_.insert(f.node());
}

std::optional<PathLog::Write> Naming::assignment(std::uint32_t w,
                                                 const semantics::AccessPathPtr& place,
                                                 const semantics::Value& v) {
  std::optional<Equation> sides = sides_of(place, v);
  if (!sides) return std::nullopt;
  words_.shown_writes.push_back(w);
  return PathLog::Write{static_cast<std::uint32_t>(words_.shown_writes.size()), *std::move(sides)};
}

std::optional<Equation> Naming::sides_of(const semantics::AccessPathPtr& place,
                                         const semantics::Value& v) {
  if (values_->is_inside_value(*place)) return std::nullopt;
  assigned_ = place.get();
  const std::size_t internals = internals_shown_;
  std::string left = path(place);
  if (internals_shown_ != internals || source_.field_name(place->owner, place->field).empty())
    return std::nullopt;
  std::string right = value(v);
  // An enum constant is named after the static field that gets it.
  if (place->base->statics && right == left) return std::nullopt;
  return Equation{std::move(left), std::move(right)};
}

std::string Naming::value(const semantics::Value& v) const {
  if (const auto* r = std::get_if<semantics::Reference>(&v)) return operand(*r);
  if (const auto* f = std::get_if<guard::Formula>(&v)) return formula(*f);
  return as_it_is(std::get<guard::NumberTerm>(v));
}

void Naming::word_meanings() const {
  // A meaning may add further names.
  while (!unworded_.empty())
    for (Unworded& next : std::exchange(unworded_, {})) {
      std::string meaning = next.meaning();
      (next.is_late_read ? words_.late_reads : words_.definitions)
          .push_back({std::move(next.name), std::move(meaning)});
    }
}

const std::vector<Equation>& Naming::definitions() const {
  word_meanings();
  return words_.definitions.all();
}

std::vector<Equation> Naming::take_late_reads() {
  word_meanings();
  explains_ = false;
  return words_.late_reads.all();
}

}  // namespace heapsum::report
