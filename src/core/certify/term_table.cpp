// SPDX-License-Identifier: Apache-2.0
#include "term_table.hpp"

#include <algorithm>

namespace heapsum::certify {
namespace {

/// The `owner` of an object.
constexpr const char *kInputObject = "input", *kAllocatedObject = "new";

Term truth(bool holds) { return holds ? kTrue : kFalse; }

}  // namespace

TermTable::TermTable() {
  verbatim({Kind::truth});
  verbatim({Kind::falsity});
  verbatim({Kind::null, {}, Sort::reference});
}

Term TermTable::verbatim(Node node) {
  constexpr std::size_t kPrime = 1'099'511'628'211;
  ++lookups_;
  std::size_t hash = std::hash<std::string>()(node.name) + static_cast<std::size_t>(node.value);
  for (const Term operand : node.operands) hash = (hash ^ operand) * kPrime;
  for (auto [at, end] = by_hash_.equal_range(hash); at != end; ++at)
    if (nodes_[at->second] == node) return at->second;
  bool is_new = (node.kind == Kind::object && node.owner == kAllocatedObject) ||
                (is_stated_name(node) && node.sort == Sort::reference);
  if (node.kind == Kind::cases)
    for (const Term operand : node.operands) is_new = is_new || may_be_allocated_[operand];
  may_be_allocated_.push_back(is_new);
  nodes_.push_back(std::move(node));
  return by_hash_.emplace(hash, static_cast<Term>(nodes_.size() - 1))->second;
}

Term TermTable::simplified(Node node) {
  std::vector<Term>& x = node.operands;
  switch (node.kind) {
    case Kind::has_class: return has_class(x[0], node.name);
    case Kind::negation: return negation(x[0]);
    case Kind::conjunction: return all(std::move(x));
    case Kind::disjunction: return any(std::move(x));
    case Kind::cases: return cases(x);
    case Kind::same: return same(x[0], x[1]);
    case Kind::equal: return equal(x[0], x[1]);
    case Kind::less: return less(x[0], x[1]);
    case Kind::operation:
      return node.operation == guard::NumberKind::convert ? converted(x[0], node.type)
                                                          : operation(node.operation, std::move(x));
    case Kind::truth:
    case Kind::falsity:
    case Kind::null:
    case Kind::literal:
    case Kind::parameter:
    case Kind::object:
    case Kind::field:
    case Kind::element: break;
  }
  return verbatim(std::move(node));
}

Term TermTable::named(std::string name, Term t) {
  return verbatim({.kind = Kind::parameter,
                   .operands = {t},
                   .sort = nodes_[t].sort,
                   .type = width(t),
                   .name = std::move(name)});
}

Term TermTable::negation(Term a) {
  if (a <= kFalse) return truth(a == kFalse);
  return nodes_[a].kind == Kind::negation ? nodes_[a].operands[0] : verbatim({Kind::negation, {a}});
}

Term TermTable::all(std::vector<Term> parts) {
  std::erase(parts, kTrue);
  std::sort(parts.begin(), parts.end());
  parts.erase(std::unique(parts.begin(), parts.end()), parts.end());
  for (const Term part : parts)
    if (part == kFalse || (nodes_[part].kind == Kind::negation &&
                           std::binary_search(parts.begin(), parts.end(), negation(part))))
      return kFalse;
  if (parts.size() <= 1) return parts.empty() ? kTrue : parts[0];
  return verbatim({Kind::conjunction, std::move(parts)});
}

Term TermTable::any(std::vector<Term> parts) {
  for (Term& part : parts) part = negation(part);
  return negation(all(std::move(parts)));
}

Term TermTable::cases(const std::vector<Term>& parts) {
  Term rest = parts.back();
  for (std::size_t i = parts.size() - 1; i > 0; i -= 2) {
    const Term when = parts[i - 2], value = parts[i - 1];
    if (when == kFalse || value == rest) continue;
    rest = when == kTrue
               ? value
               : verbatim({Kind::cases, {when, value, rest}, nodes_[value].sort, width(value)});
  }
  return rest;
}

bool TermTable::is_constant(Term t) const {
  return t <= kNull || nodes_[t].kind == Kind::literal || nodes_[t].kind == Kind::object;
}

Term TermTable::same(Term a, Term b) {
  if (a > b) std::swap(a, b);
  if (a == b || (is_constant(a) && is_constant(b))) return truth(a == b);
  if (a <= kFalse) return a == kTrue ? b : negation(b);
  if (nodes_[a].kind == Kind::negation && nodes_[b].kind == Kind::negation)
    return same(negation(a), negation(b));
  // The input holds no allocated object.
  if (may_be_allocated_[a] != may_be_allocated_[b] && is_constant(may_be_allocated_[a] ? a : b))
    return kFalse;
  return verbatim({Kind::same, {a, b}});
}

Term TermTable::literal(guard::NumberTerm value) {
  HS_CHECK(value.is_literal());
  return verbatim(
      {.kind = Kind::literal, .sort = Sort::number, .type = value.width(), .value = value.value()});
}

guard::NumberTerm TermTable::number(Term t) const { return literal_of(width(t), nodes_[t].value); }

Term TermTable::equal(Term a, Term b) {
  if (!is_float(width(a))) return same(a, b);
  if (is_constant(a) && is_constant(b))
    return truth(arithmetic_.equal(number(a), number(b)).is_true());
  return verbatim({Kind::equal, {std::min(a, b), std::max(a, b)}});
}

Term TermTable::less(Term a, Term b) {
  if (is_constant(a) && is_constant(b))
    return truth(arithmetic_.less(number(a), number(b)).is_true());
  return verbatim({Kind::less, {a, b}});
}

Term TermTable::less_equal(Term a, Term b) {
  return is_float(width(a)) ? any({less(a, b), equal(a, b)}) : negation(less(b, a));
}

Term TermTable::operation(guard::NumberKind kind, std::vector<Term> operands) {
  const Term a = operands.front(), b = operands.back();
  if (is_constant(a) && is_constant(b))
    return literal(operands.size() == 1 ? arithmetic_.apply(kind, number(a))
                                        : arithmetic_.apply(kind, number(a), number(b)));
  if (guard::operation(kind).commutes && a > b) operands = {b, a};
  return verbatim(
      {Kind::operation, std::move(operands), Sort::number, result_width(kind, width(a)), kind});
}

Term TermTable::converted(Term a, guard::NumberType to) {
  if (width(a) == to) return a;
  if (is_constant(a)) return literal(arithmetic_.convert(number(a), to));
  return verbatim({Kind::operation, {a}, Sort::number, to, guard::NumberKind::convert});
}

Term TermTable::input_object(const std::string& of, std::size_t index) {
  return verbatim({Kind::object,
                   {},
                   Sort::reference,
                   {},
                   {},
                   static_cast<std::int64_t>(index),
                   kInputObject,
                   of});
}

Term TermTable::allocated_object(const std::string& of, std::size_t number) {
  return verbatim({Kind::object,
                   {},
                   Sort::reference,
                   {},
                   {},
                   static_cast<std::int64_t>(number),
                   kAllocatedObject,
                   of});
}

Term TermTable::has_class(Term reference, const std::string& of) {
  if (is_constant(reference)) return truth(nodes_[reference].name == of);
  return verbatim({.kind = Kind::has_class, .operands = {reference}, .name = of});
}

Term TermTable::is_allocated(Term reference) {
  if (!may_be_allocated_[reference]) return kFalse;
  return is_constant(reference) ? kTrue : allocation_mark(reference);
}

Term TermTable::allocation_mark(Term reference) {
  return verbatim({.kind = Kind::field, .operands = {reference}, .name = "allocated"});
}

}  // namespace heapsum::certify
