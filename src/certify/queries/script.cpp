// SPDX-License-Identifier: Apache-2.0
#include "queries/script.hpp"

#include <heapsum/report/smt_terms.hpp>

namespace heapsum::certify {

namespace smt = report::smt;

Script::Script(Vocabulary& vocabulary, std::ostream& out) : AssertionStack(vocabulary), out_(out) {
  const syntax::Program& program = words().program;
  out_ << "; heapsum certificate, format version 1\n; entry " << smt::escaped(entry_name(program))
       << "\n; Each query asks for an input that shows a flaw, so each answer must be unsat.\n"
          "(set-info :smt-lib-version 2.6)\n(set-logic ALL)\n"
          "(declare-sort Ref 0)\n(declare-sort Class 0)\n(declare-const null Ref)\n"
          "(declare-fun class-of (Ref) Class)\n(declare-const class/ Class)\n"
          "(declare-fun |$allocated| (Ref) Bool)\n(declare-fun |$number| (Ref) (_ BitVec 32))\n";
  std::string classes;
  for (const auto& [name, of] : words().classes_by_name()) {
    classes += ' ' + smt::class_symbol(name);
    out_ << "(declare-const " << smt::class_symbol(name) << " Class)\n";
    declare_fields(of);
  }
  out_ << "(assert (distinct class/" << classes << "))\n";
}

void Script::declare_fields(ClassId of) {
  const syntax::Class& c = words().program[of];
  for (FieldSlot slot(c.inherited); slot.index() < c.fields.size(); ++slot.value) {
    if (!has_slot(words().program, of, slot)) continue;
    const Node cell = words().cell_node(kNull, of, slot);
    out_ << "(declare-fun " << smt::symbol(smt::field_function(cell))
         << (cell.kind == Kind::element ? " (Ref (_ BitVec 32)) " : " (Ref) ") << smt::sort(cell)
         << ")\n";
  }
}

void Script::define(Term t) {
  const Node& n = words().terms[t];
  if (t >= names_.size()) names_.resize(t + 1);
  std::string& name = names_[t];
  if (n.kind == Kind::parameter || n.kind == Kind::object) {
    name = smt::symbol(n.kind == Kind::parameter
                           ? smt::escaped(entry_name(words().program)) + '$' + smt::escaped(n.name)
                           : n.owner + '/' + smt::escaped(n.name) + '/' + std::to_string(n.value));
    out_ << "(declare-const " << name << ' ' << smt::sort(n) << ")\n";
    return;
  }
  std::vector<std::string> operands;
  operands.reserve(n.operands.size());
  for (const Term operand : n.operands) operands.push_back(names_[operand]);
  name = smt_text(words().terms, n, std::move(operands));
  if (n.operands.empty() || n.kind == Kind::negation) return;
  // A constant with an equation, because Z3 4.8 expands nested definitions in exponential time.
  const std::string body = std::exchange(name, 't' + std::to_string(t));
  out_ << "(declare-const " << name << ' ' << smt::sort(n) << ") (assert (= " << name << ' ' << body
       << "))\n";
}

void Script::write_query(std::span<const Term> formulas, std::string_view comment) {
  move_to(formulas);
  out_ << "(check-sat) ; " << comment << '\n';
}

}  // namespace heapsum::certify
