// SPDX-License-Identifier: Apache-2.0
#include "queries/script.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/report/smt_terms.hpp>

#include "witness.hpp"

namespace heapsum::certify {

namespace smt = report::smt;

Script::Script(Vocabulary& vocabulary, const Prefixes& prefixes, std::ostream& out,
               std::string_view subject)
    : AssertionStack(vocabulary), prefixes_(prefixes), out_(out) {
  const syntax::Program& program = words().program;
  out_ << "; heapsum certificate, format version 3\n; entry " << smt::escaped(entry_name(program))
       << '\n';
  write_comment(subject);
  out_ << "; Each query asks for an input that shows a flaw, so each answer must be unsat. The "
          "verdict comes last.\n"
          "(set-info :smt-lib-version 2.6)\n(set-option :global-declarations true)\n(set-logic "
          "ALL)\n"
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
  write_comment("Part 1: lemmas, and the stated terms of each path on its inputs.");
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

/// Declares the term, and returns the text of its value if it needs an equation.
std::optional<std::string> Script::declare(Term t) {
  const Node& n = words().terms[t];
  if (t >= names_.size()) {
    names_.resize(t + 1);
    is_opaque_.resize(t + 1);
  }
  std::string& name = names_[t];
  const bool is_new = name.empty();
  if (is_stated_name(n)) {
    name = '|' + n.name + '|';
    if (is_new)
      out_ << fmt::format("(define-fun {} () {} {})\n", name, smt::sort(n), names_[n.operands[0]]);
    return std::nullopt;
  }
  if (n.kind == Kind::parameter || n.kind == Kind::object) {
    name = smt::symbol(n.kind == Kind::parameter
                           ? smt::escaped(entry_name(words().program)) + '$' + smt::escaped(n.name)
                           : n.owner + '/' + smt::escaped(n.name) + '/' + std::to_string(n.value));
    if (is_new) out_ << "(declare-const " << name << ' ' << smt::sort(n) << ")\n";
    return std::nullopt;
  }
  std::vector<std::string> operands;
  operands.reserve(n.operands.size());
  for (const Term operand : n.operands) operands.push_back(names_[operand]);
  const auto body = smt::applied(
      n, n.operands.empty() ? n.type : words().terms.width(n.operands[0]), std::move(operands));
  if (body && (n.operands.empty() || n.kind == Kind::negation)) {
    name = body.value();
    return std::nullopt;
  }
  name = 't' + std::to_string(t);
  is_opaque_[t] = !body;
  if (is_new)
    out_ << "(declare-const " << name << ' ' << smt::sort(n) << ") "
         << (body ? "" : "; " + body.error() + '\n');
  return body ? std::optional(body.value()) : std::nullopt;
}

/// A constant with an equation, because Z3 4.8 expands nested definitions in exponential time.
void Script::define(Term t) {
  if (const auto body = declare(t)) out_ << "(assert (= " << names_[t] << ' ' << *body << "))\n";
}

void Script::push() {
  out_ << "(push 1)\n";
  ++depth_;
}

void Script::pop(std::size_t scopes) {
  out_ << "(pop " << scopes << ")\n";
  depth_ -= scopes;
}

std::string Script::name_of_prefix(Prefix p) { return p == 0 ? "true" : 'p' + std::to_string(p); }

void Script::assume(Term formula) {
  if (chain_.empty()) return add(formula);
  define_prefix(chain_[depth_ - 1]);
  for (const Term lemma : lemmas_[chain_[depth_ - 1]]) {
    introduce(lemma);
    write_implication(chain_[depth_ - 1], names_[lemma]);
  }
}

void Script::define_prefix(Prefix p) {
  if (declared_prefixes_.insert(p).second)
    out_ << "(declare-const " << name_of_prefix(p) << " Bool) ";
  out_ << fmt::format("(assert (= {} (and {} {})))\n", name_of_prefix(p),
                      name_of_prefix(prefixes_.parent(p)), names_[prefixes_.last(p)]);
}

void Script::write_implication(Prefix p, std::string_view consequence) {
  out_ << "(assert (=> " << name_of_prefix(p) << ' ' << consequence << "))\n";
}

const std::string& Script::name_of(Term t) {
  introduce(t);
  return names_[t];
}

/// SMT-LIB ends a comment at either kind of line break.
void Script::write_comment(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
    out_ << "; " << line << '\n';
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
}

void Script::write_check(std::string_view comment) {
  out_ << "(set-info :status unsat)\n(check-sat) ; " << comment << '\n';
}

void Script::write_query(Prefix p, Term claim, std::string_view comment) {
  std::vector<Term> formulas = prefixes_.formulas(p);
  formulas.push_back(words().terms.negation(claim));
  move_to(formulas);
  write_check(comment);
}

void Script::write_lemma(Prefix p, Term claim, std::string_view comment) {
  write_query(p, claim, comment);
  lemmas_[p].push_back(claim);
}

void Script::write_path(PathEntry path) {
  move_to(prefixes_.formulas(path.premises));
  write_comment(fmt::format("path {}: {}", path.number, path.outcome));
  write_comment("witness " + std::exchange(path.witness_text, {}));
  std::vector<Term> claims = std::exchange(path.effects, {});
  claims.insert(claims.end(), {path.condition, path.bounds});
  write_query(
      path.premises, words().terms.all(std::move(claims)),
      fmt::format("path {}, sat if a stated term is wrong for one of its inputs", path.number));
  paths_.push_back(std::move(path));
}

/// Gives a value to each parameter and cell that the open scopes mention.
std::string Script::equations_of(Witness& witness) {
  std::vector<Term> inputs;
  for (const Term t : defined()) {
    const Node& n = words().terms[t];
    if (is_opaque_[t] || (is_unknown(n) && (n.kind == Kind::parameter || !n.owner.empty())))
      inputs.push_back(t);
  }
  std::string equations;
  for (const Term t : inputs) {
    const std::string value = name_of(witness.value(t));
    equations += fmt::format("(= {} {}) ", names_[t], value);
  }
  return equations;
}

void Script::write_converse(const PathEntry& path) {
  chain_.clear();
  for (Prefix p = path.premises; p != 0; p = prefixes_.parent(p)) chain_.push_back(p);
  std::ranges::reverse(chain_);
  move_to(prefixes_.formulas(path.premises));
  // The terms that only this path has get a scope of their own.
  const std::size_t before = begin_scope();
  std::string takes = fmt::format("(and {} {})", name_of(path.condition), name_of(path.bounds));
  out_ << fmt::format("(push 1) (assert (and {} (not {})))\n", takes,
                      name_of_prefix(path.premises));
  write_check(fmt::format("path {}, sat if its condition holds of another input", path.number));
  out_ << "(pop 1)\n";
  Witness witness(words(), path.witness);
  if (path.result) {
    const std::string result = name_of(*path.result);
    takes = fmt::format("(and {} (= {} {}))", takes, result,
                        name_of(witness.value(words().terms[*path.result].operands[0])));
  }
  const std::string equations = equations_of(witness);
  out_ << fmt::format("(assert (and {}(not {}) true)) ", equations, takes);
  write_check(
      fmt::format("path {}, sat if its witness does not take it to its result", path.number));
  end_scope(before);
}

/// The lemmas have done the work, so their outermost connectives are all the definitions that this query needs.
void Script::write_coverage() {
  const TermTable& terms = words().terms;
  out_ << "(push 1)\n";
  std::unordered_set<Term> connectives;
  for (Prefix p = 0; p < prefixes_.size(); ++p) {
    if (p != 0) define_prefix(p);
    if (bounds_.contains(p)) write_implication(prefixes_.parent(p), names_[prefixes_.last(p)]);
    for (const Term lemma : lemmas_[p]) {
      const Term top = terms[lemma].kind == Kind::negation ? terms[lemma].operands[0] : lemma;
      if (connectives.insert(top).second) define(top);
      if (top != lemma) define(lemma);
      write_implication(p, names_[lemma]);
    }
  }
  for (const PathEntry& path : paths_) {
    const std::string takes =
        fmt::format("(and {} {})", names_[path.condition], names_[path.bounds]);
    out_ << fmt::format("(assert (=> {} {})) (assert (not {}))\n", name_of_prefix(path.premises),
                        takes, takes);
  }
  write_check("sat if an input within the bounds takes no stated path");
  out_ << "(pop 1)\n";
}

void Script::write_end() {
  move_to({});
  write_comment(
      "Part 2: only the inputs of a path meet its condition, and its witness is one of them.");
  for (const Term lemma : lemmas_[0]) write_implication(0, name_of(lemma));
  for (const PathEntry& path : paths_) write_converse(path);
  move_to({});
  write_comment("Part 3: the stated paths cover all inputs within the bounds.");
  write_coverage();
}

void Script::write_failure() {
  move_to({});
  write_check("sat, because the run did not check all paths or found a flaw");
}

}  // namespace heapsum::certify
