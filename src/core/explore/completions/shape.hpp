// SPDX-License-Identifier: Apache-2.0
// The shape of an input is what a state of a lazy policy has decided about its references and bools.
// Two states may find the same objects in different orders, so shapes are matched by where they found each object.
#pragma once

#include <cstdint>
#include <map>
#include <span>
#include <string>
#include <vector>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::explore {

/// Numbers the input objects of one state from 1. The parameters are the slots of holder 0.
using Holder = std::uint32_t;
inline constexpr Holder kParameterHolder = 0;

/// One decision about a field, an element or a parameter.
struct Decision {
  enum class Kind : std::uint8_t { none, null, not_null, object, is_false, is_true };
  Kind kind = Kind::none;
  Holder holder = kParameterHolder;
  std::uint32_t slot = 0;
  Holder object = 0;
  semantics::ClassId of{};  // of the object
};

inline Holder holder_of(semantics::Location l) {
  return l.is_null() ? kParameterHolder : static_cast<Holder>(l.index() + 1);
}

Decision decision_at(const auto& unknown, Decision::Kind kind) {
  return {.kind = kind,
          .holder = holder_of(unknown.holder),
          .slot = unknown.holder.is_null() ? unknown.parameter.value : unknown.field.value};
}

/// The lengths of a state's lists at some time.
struct Decided {
  std::size_t references = 0, objects = 0;
  std::uint32_t conjuncts = 0;
};

struct Decisions {
  std::vector<Decision> all{};  // a holder comes before its fields
  bool has_conditions =
      false;  // the path has gained other conjuncts than these and the bounds of new lengths
};

/// Requires: the path has a model.
Decisions decisions_since(const semantics::Config& c, const semantics::Machine& machine,
                          Decided since);

/// The fields that an invariant has been seen to read.
class ReadFields {
 public:
  void add(semantics::ClassId of, std::uint32_t slot);
  [[nodiscard]] std::span<const std::uint32_t> of(semantics::ClassId holder) const;

 private:
  std::vector<std::vector<std::uint32_t>> slots_{};  // by class, sorted
};

class Shape {
 public:
  /// Requires: the path has a model. The state outlives the shape.
  Shape(const semantics::Machine& machine, const semantics::Config& state);

  [[nodiscard]] const semantics::Config& state() const { return state_; }
  /// The holders up to this one are there from the start.
  [[nodiscard]] Holder given() const { return given_; }
  [[nodiscard]] std::size_t holders() const { return first_slot_.size() - 1; }
  [[nodiscard]] const Decision& at(Holder holder, std::uint32_t slot) const;
  [[nodiscard]] semantics::ClassId class_of(Holder object) const;
  /// Returns the objects that can be reached through the fields, breadth first.
  [[nodiscard]] std::vector<Holder> visible(const ReadFields& fields) const;
  /// Equal keys mean isomorphic shapes, as far as they can be seen through the fields.
  [[nodiscard]] std::u32string key(const ReadFields& fields) const;

 private:
  const semantics::Config& state_;
  Holder given_;
  std::vector<std::uint32_t> first_slot_{};  // by holder, into `newest_`
  std::vector<std::uint32_t> newest_{};      // into `decisions_`
  std::vector<Decision> decisions_;
};

/// Matches a stack of another state's decisions with a shape. Two objects are paired only if they must be one.
class Match {
 public:
  explicit Match(const Shape& shape);

  /// Returns false, and changes nothing, if no input has both the shape and the decisions.
  bool push(const Decision& d);
  void pop();
  /// Returns true if the decided objects and the shape's visible ones are too many for the scope, however they are paired. False says nothing.
  bool exceeds_scope(const semantics::Machine& machine, const ReadFields& fields);
  /// Returns true if the shape's path admits the decided bools, and the bounds admit the objects of both. False says nothing.
  [[nodiscard]] bool is_feasible(const semantics::Machine& machine) const;

 private:
  static constexpr Holder kUnpaired = ~Holder{0};
  struct Pushed {
    Decision decision;
    std::size_t pairs, objects;  // before it
  };

  bool agrees(const Decision& d);
  void pair(Holder decided, Holder known);
  bool earlier_decisions_agree();
  bool may_pair(Holder decided, Holder known);
  [[nodiscard]] std::map<semantics::ClassId, std::vector<Holder>> unpaired() const;
  [[nodiscard]] bool is_within_bounds(const semantics::Machine& machine) const;
  [[nodiscard]] guard::Formula open_bools(guard::Terms& terms) const;

  const Shape& shape_;
  std::vector<Pushed> pushed_{};
  std::vector<Holder> in_shape_{};  // by holder of the decisions
  std::vector<bool> is_taken_;      // by holder of the shape
  std::vector<Holder> paired_{};    // holders of the decisions, in order
};

}  // namespace heapsum::explore
