// SPDX-License-Identifier: Apache-2.0
// The result and the final heap of a path on one input, as extraction/driver.ml prints them:
//
//   new0 in0{ 1=new0 } in2{ } new0{ 0=1 }
//
// The returned value, or "-", comes first. Each object that the state has follows, reachable or not, with the fields that
// differ from the input, or from their defaults in an allocated object. An input object has its number in the input heap.
// A boolean is 0 or 1.
#pragma once

#include <cstddef>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/guard/model.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/semantics/input_heap.hpp>

#include "judge/represents.hpp"

namespace heapsum::testing::coq_tie_test {

class ResultText {
 public:
  ResultText(const guard::Terms& terms, const Instance& on, const semantics::InputHeap& input)
      : ended_(&on.state),
        objects_(&on.objects),
        input_(&input),
        model_(on.model),
        evaluator_(terms) {}

  std::string text(const syntax::Program& program) {
    const semantics::Heap& heap = ended_->heap;
    std::multiset<std::string> objects;
    for (std::size_t i = 0; i < heap.input_count(); ++i)
      if (const Location l = Location::input(i); evaluator_.holds(heap.input(l).exists, model_))
        objects.insert(object(program, l, input_->objects.at(number(l))));
    for (std::size_t i = 0; i < heap.made_count(); ++i) {
      const Location l = Location::made(i);
      objects.insert(object(program, l, semantics::default_object(program, heap[l].of)));
    }
    const semantics::Outcome& outcome = ended_->outcome();
    const bool returned = outcome.kind == semantics::OutcomeKind::returned;
    return fmt::format("{} {}", returned ? value(outcome.value) : "-", fmt::join(objects, " "));
  }

 private:
  using Location = semantics::Location;
  static constexpr const char* kUninitialised = "?";

  [[nodiscard]] std::size_t number(Location l) const { return objects_->at(l).index(); }

  std::string name(Location l) const {
    if (!l.is_object()) return l.is_null() ? "null" : kUninitialised;
    return l.is_input() ? fmt::format("in{}", number(l)) : fmt::format("new{}", l.index());
  }

  std::string value(const semantics::Value& v) {
    if (std::holds_alternative<semantics::Unread>(v)) return kUninitialised;
    if (const auto* f = std::get_if<guard::Formula>(&v))
      return evaluator_.holds(*f, model_) ? "1" : "0";
    if (const auto* n = std::get_if<guard::NumberTerm>(&v))
      return fmt::to_string(evaluator_.value(*n, model_));
    std::vector<std::string> targets;
    for (const auto& [guard, l] : std::get<semantics::Reference>(v).set())
      if (evaluator_.holds(guard, model_)) targets.push_back(name(l));
    return fmt::to_string(fmt::join(targets, "|"));
  }

  static std::string input_value(const semantics::InputValue& v) {
    if (const auto* b = std::get_if<bool>(&v)) return *b ? "1" : "0";
    if (const auto* n = std::get_if<std::int64_t>(&v)) return fmt::to_string(*n);
    const auto* target = std::get_if<semantics::ObjectIndex>(&v);
    return target == nullptr ? "null" : fmt::format("in{}", target->index());
  }

  std::string object(const syntax::Program& program, Location l,
                     const semantics::InputHeap::Object& before) {
    std::string words = name(l) + "{";
    const bool is_array = syntax::is_array(program, before.of);
    // A state may have room for more elements than the array has. They count as defaults.
    const std::size_t slots = is_array ? ended_->heap[l].fields.size() : before.fields.size();
    for (std::size_t f = 0; f < slots; ++f) {
      if (!syntax::has_slot(program, before.of, syntax::FieldSlot(f))) continue;
      const std::string now = value(ended_->heap[l].fields[f]);
      const bool untouched = l.is_input() && now == kUninitialised;
      const semantics::InputValue old =
          f < before.fields.size()
              ? before.fields[f]
              : semantics::default_input(syntax::element_type(program, before.of));
      if (!untouched && now != input_value(old)) words += fmt::format(" {}={}", f, now);
    }
    return words + " }";
  }

  const semantics::Config* ended_;
  const std::map<Location, semantics::ObjectIndex>* objects_;
  const semantics::InputHeap* input_;
  guard::ModelPtr model_;
  guard::Evaluator evaluator_;
};

}  // namespace heapsum::testing::coq_tie_test
