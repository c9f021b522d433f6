// SPDX-License-Identifier: Apache-2.0
// The values of printed terms and of graph nodes on one input. Numbers are computed by the judge.
#pragma once

#include <bit>
#include <cmath>

#include <heapsum/report/graph.hpp>
#include <heapsum/syntax/operators.hpp>

#include "sampled_runs.hpp"

namespace heapsum::testing::printed {

using namespace sampled_runs;
using Kind = syntax::Type::Kind;

/// A field that the holder does not have is undefined, which is Kind::never. It equals nothing.
struct Value {
  Kind kind = Kind::never;
  std::int64_t bits = 0;
  Location object = Location::null();
  ClassId of{};
  std::optional<Cell> cell{};  // of the input, from which it was read

  [[nodiscard]] bool holds() const { return kind == Kind::boolean && bits != 0; }
  [[nodiscard]] bool is_number() const { return syntax::Type{kind}.is_number(); }
  /// NaN and Infinity are printed without a suffix, so they take the type of a float beside them.
  [[nodiscard]] Value beside(const Value& other) const {
    if (kind != Kind::double_number || other.kind != Kind::float_number ||
        std::isfinite(std::bit_cast<double>(bits)))
      return *this;
    return {other.kind, static_cast<std::uint32_t>(converted(kind, other.kind, bits))};
  }
  [[nodiscard]] bool is(const Value& other) const {
    const Value a = beside(other), b = other.beside(*this);
    return kind != Kind::never && a.kind == b.kind && a.bits == b.bits && object == other.object;
  }
};

inline const Value kNull{Kind::object};
inline const std::map<std::string, Kind> kNumberTypes{
    {"int", Kind::integer},         {"long", Kind::long_integer}, {"byte", Kind::byte},
    {"short", Kind::short_integer}, {"char", Kind::character},    {"float", Kind::float_number},
    {"double", Kind::double_number}};

inline Value truth(bool holds) { return {Kind::boolean, holds ? 1 : 0}; }
inline Value number(Kind kind, std::int64_t bits) {
  if (kind == Kind::float_number) return {kind, static_cast<std::uint32_t>(bits)};
  return {kind == Kind::long_integer || kind == Kind::double_number ? kind : Kind::integer, bits};
}

template <typename Op>
Op operator_named(const auto& table, const std::string& word) {
  for (std::size_t i = 0; i < std::size(table); ++i)
    if (written(static_cast<Op>(i)) == word) return static_cast<Op>(i);
  throw std::runtime_error("unknown operator " + word);
}

inline Value unary(const std::string& word, const Value& a) {
  if (!a.is_number()) return {};
  if (const auto to = kNumberTypes.find(word); to != kNumberTypes.end())
    return number(to->second, converted(a.kind, to->second, a.bits));
  Kind kind = a.kind;
  if (word == "bits") kind = kind == Kind::float_number ? Kind::integer : Kind::long_integer;
  if (word == "from-bits") kind = kind == Kind::integer ? Kind::float_number : Kind::double_number;
  return number(kind, applied(operator_named<syntax::UnaryOp>(syntax::kUnaryOperators, word),
                              a.kind, a.bits));
}

inline Value arithmetic(const std::string& word, const Value& left, const Value& right) {
  const Value a = left.beside(right), b = right.beside(left);
  const auto op = operator_named<syntax::ArithmeticOp>(syntax::kArithmeticOperators, word);
  if (!a.is_number() || !b.is_number()) return {};
  if (syntax::Type{a.kind}.is_floating())
    return number(a.kind, combined_floats(op, a.kind, a.bits, b.bits));
  if (row(op).fails == syntax::Fails::by_zero && b.bits == 0) return {};
  return number(a.kind, fitted(combined(op, a.kind, a.bits, b.bits), a.kind));
}

inline bool relates(const std::string& word, const Value& left, const Value& right) {
  const Value a = left.beside(right), b = right.beside(left);
  const bool numbers = a.is_number() && b.is_number();
  if (word == "!=") return !relates("=", a, b);
  if (word == "=" && numbers) return equal_numbers(a.kind, a.bits, b.bits);
  if (word == "=" || word == "is") return a.is(b);
  return numbers && related(operator_named<syntax::CompareOp>(syntax::kComparisonWords, word),
                            a.kind, a.bits, b.bits);
}

/// A value of a concrete run.
inline Value value_in(const Config& c, const semantics::Value& v) {
  if (const auto* f = std::get_if<guard::Formula>(&v)) return truth(f->is_true());
  if (const auto* t = std::get_if<guard::NumberTerm>(&v))
    return number(kNumberTypes.at(std::string(word_of(t->width()))), t->value());
  const Location l = std::get<semantics::Reference>(v).location();
  return l.is_null() ? kNull : Value{Kind::object, 0, l, c.heap[l].of};
}

/// The heap at the start. An allocated object has default values there.
struct Start {
  const syntax::Program& program;
  const Sample& sample;

  [[nodiscard]] Value input(std::size_t i) const {
    return {Kind::object, 0, Location::input(i), sample.heap.objects[i].of};
  }
  [[nodiscard]] Value statics() const { return input(program.has_this() ? 1 : 0); }
  [[nodiscard]] ClassId class_named(const std::string& name) const {
    for (ClassId of; of.index() < program.classes.size(); ++of.value)
      if (program[of].name == name) return of;
    throw std::runtime_error("unknown class " + name);
  }
  [[nodiscard]] Value allocated(const std::string& of, std::size_t nth) const {
    return {Kind::object, 0, Location::made(nth - 1), class_named(of)};
  }
  [[nodiscard]] Value parameter(const std::string& name) const {
    if (name == "this") return input(0);
    const auto& all = program[program.entry].parameters;
    for (std::size_t i = 0; i < all.size(); ++i)
      if (all[i].name == name)
        return content({Location::null(), i}, sample.heap.arguments[i], all[i].type.resolved);
    throw std::runtime_error("unknown name " + name);
  }
  /// Elements are named "[0]".
  [[nodiscard]] std::optional<std::size_t> slot(const Value& holder,
                                                const std::string& name) const {
    if (holder.object.is_null() || name.starts_with("[-")) return std::nullopt;
    if (name.starts_with('[') && is_array(program, holder.of))
      return std::stoul(name.substr(1)) + 1;
    for (std::size_t f = 0; f < program[holder.of].fields.size(); ++f)
      if (program[holder.of].fields[f].name == name) return f;
    return std::nullopt;
  }
  [[nodiscard]] Value read(const Value& holder, const std::string& name) const {
    const auto f = slot(holder, name);
    if (!f) return {};
    const syntax::Type type = field(program, holder.of, FieldSlot(*f)).type.resolved;
    if (!holder.object.is_input())
      return content({holder.object, *f}, semantics::default_input(type), type);
    const auto& fields = sample.heap.objects[holder.object.index()].fields;
    return *f < fields.size() ? content({holder.object, *f}, fields[*f], type) : Value{};
  }
  [[nodiscard]] Value content(Cell cell, const semantics::InputValue& v, syntax::Type type) const {
    if (const auto* b = std::get_if<bool>(&v)) return truth(*b);
    if (const auto* n = std::get_if<std::int64_t>(&v)) return number(type.kind, *n);
    Value found =
        std::holds_alternative<ObjectIndex>(v) ? input(std::get<ObjectIndex>(v).index()) : kNull;
    found.cell = cell;
    return found;
  }
  [[nodiscard]] bool is_fresh(const Value& v) const {
    return sample.found_at.contains(v.object) && sample.found_at.at(v.object) == v.cell;
  }
};

inline Value value_of_node(const Start& start, const report::PathGraph& graph,
                           const report::PathGraph::Node& n, const std::vector<Value>& operands) {
  using Node = report::PathGraph::Kind;
  const std::string word(operator_of(n));
  switch (n.kind) {
    case Node::truth: return truth(true);
    case Node::falsity: return truth(false);
    case Node::null: return kNull;
    case Node::literal: return number(kNumberTypes.at(std::string(type_of(n))), n.value);
    case Node::parameter: return start.parameter(n.name);
    case Node::object: {
      const auto& object = graph.objects[static_cast<std::size_t>(n.value)];
      if (object.is_input && object.number > semantics::given_inputs(start.program))
        throw std::runtime_error(object.name + " is no function of the input");
      return object.is_input ? start.input(object.number - 1)
                             : start.allocated(object.of, object.number);
    }
    case Node::field:
    case Node::element: {
      const Value v =
          start.read(operands[0], n.kind == Node::field ? n.name : fmt::format("[{}]", n.value));
      return v.kind == Kind::never && n.sort == report::PathGraph::Sort::reference ? kNull : v;
    }
    case Node::has_class:
      return truth(!operands[0].object.is_null() && operands[0].of == start.class_named(n.name));
    case Node::negation: return truth(!operands[0].holds());
    case Node::conjunction: return truth(std::ranges::all_of(operands, &Value::holds));
    case Node::disjunction: return truth(std::ranges::any_of(operands, &Value::holds));
    case Node::cases:
      for (std::size_t i = 1; i < operands.size(); i += 2)
        if (operands[i - 1].holds()) return operands[i];
      return operands.back();
    case Node::same:
    case Node::equal:
    case Node::less: return truth(relates(word, operands[0], operands[1]));
    case Node::operation: break;
  }
  if (operands.size() == 2) return arithmetic(word, operands[0], operands[1]);
  return unary(word == "convert" ? std::string(type_of(n)) : word, operands[0]);
}

inline std::vector<Value> values_of_nodes(const Start& start, const report::PathGraph& graph) {
  std::vector<Value> all, operands;
  for (const report::PathGraph::Node& n : graph.nodes) {
    operands.clear();
    for (const auto operand : n.operands) operands.push_back(all[operand]);
    all.push_back(value_of_node(start, graph, n, operands));
  }
  return all;
}

}  // namespace heapsum::testing::printed
