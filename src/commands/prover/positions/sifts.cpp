// SPDX-License-Identifier: Apache-2.0
#include "sifts.hpp"

#include <algorithm>
#include <memory>
#include <ranges>

#include <fmt/format.h>

#include "formulas/substitution.hpp"

namespace heapsum::prover {

namespace {

/// Within it, no index wraps around.
constexpr Range kIterationsOfClause{0, Wide{2} << kBitsOfElements};

/// Returns the reads of the input in the formula, of elements or of the fields of one object.
std::vector<Term> input_reads(Term formula, bool are_elements, Memory& m) {
  std::vector<Term> all = subterms(m.t, formula);
  std::erase_if(all, [&](Term term) {
    const Node node = m.t[term];
    const auto column = m.heap.column_read_by(node);
    return !column || m.heap[*column].is_indexed != are_elements ||
           (!are_elements && !m.t.is_constant(node.operands[0]));
  });
  std::ranges::sort(all);
  return all;
}

/// A clause with the fields as they are before the loop. It reads its elements in any state.
class MovedClause {
 public:
  MovedClause(const Clause& clause, Substitution::Pairs fields, Term variable, Memory& m)
      : clause_(clause), pairs_(std::move(fields)), m_(m) {
    pairs_.emplace_back(clause.iteration, variable);
    Substitution moved(m.t, pairs_);
    domain = moved(clause.domain);
    for (const Term element : clause.elements) {
      const Node read = m.t[element];
      cells.push_back({m.heap.column_read_by(read).value(),
                       {moved(read.operands[0]), m.objects.every_kind()},
                       moved(read.operands[1])});
    }
  }

  /// The element with the number `replaced` has this value instead.
  [[nodiscard]] Term holds(const State& s, std::size_t replaced = 0, Term value = kNoTerm) const {
    Substitution::Pairs all = pairs_;
    for (std::size_t n = 0; n < cells.size(); ++n)
      all.emplace_back(clause_.elements[n], n == replaced && value != kNoTerm
                                                ? value
                                                : m_.heap.read(s.logs, cells[n]).term);
    return m_.t.implies(domain, Substitution(m_.t, all)(clause_.test));
  }

  /// No element is at the index, except for the one with the number `there`, which is.
  [[nodiscard]] Term meets(Term index, std::optional<std::size_t> there) const {
    Term all = kTrue;
    for (std::size_t n = 0; n < cells.size(); ++n) {
      const Term is_there = m_.t.equal(cells[n].index, index);
      all = m_.t.both(all, n == there ? is_there : m_.t.no(is_there));
    }
    return all;
  }

  Term domain;
  std::vector<Cell> cells;

 private:
  Clause clause_;
  Substitution::Pairs pairs_;
  Memory& m_;
};

class SiftGuesses {
 public:
  SiftGuesses(const LoopUnderProof& loop, const ClosedForm& form,
              std::span<const std::string> names, Positions& p)
      : loop_(loop), form_(form), names_(names), p_(p) {
    for (const ClosedForm::Part& part : form.parts())
      if (!part.place.is_reference && !part.place.sort.is_bool) indices_.push_back(&part);
  }

  std::vector<LoopGuess> all(std::span<const Clause> clauses) && {
    std::vector<Term> fields;
    for (const Clause& clause : clauses) {
      fields.append_range(input_reads(clause.domain, false, m_));
      add_versions(clause);
    }
    add_bounds(fields);
    for (const ClosedForm::Part* index : indices_)
      for (const Moved& clause : clauses_) add_of_clause(clause, index->place);
    return std::move(all_);
  }

 private:
  using Moved = std::shared_ptr<const MovedClause>;
  using OfState = std::function<Term(const State&)>;

  [[nodiscard]] std::string name_of(const Place& place) const {
    return place.slot ? names_[*place.slot] : "";
  }

  [[nodiscard]] Term at_entry(Term field) const {
    const Node read = t_[field];
    const Cell cell{m_.heap.column_read_by(read).value(),
                    {read.operands[0], m_.objects.every_kind()}};
    return m_.heap.read(loop_.entry.logs, cell).term;
  }

  /// A method may count a new element only after it has moved it to its place.
  void add_versions(const Clause& clause) {
    const auto is_free = [&, free = form_.free_columns()](Term element) {
      return free.contains(m_.heap.column_read_by(t_[element]).value());
    };
    if (std::ranges::none_of(clause.elements, is_free)) return;
    Substitution::Pairs now;
    for (const Term field : input_reads(t_.both(clause.domain, clause.test), false, m_))
      now.emplace_back(field, at_entry(field));
    clauses_.push_back(std::make_shared<const MovedClause>(clause, now, variable_, m_));
    for (auto& [field, value] : now) {
      const Column& column = m_.heap[m_.heap.column_read_by(t_[field]).value()];
      if (field != value || column.is_reference || column.sort.is_bool) continue;
      value = t_.sum(field, t_.number(1));
      clauses_.push_back(std::make_shared<const MovedClause>(clause, now, variable_, m_));
      value = field;
    }
  }

  [[nodiscard]] bool is_fixed(std::size_t slot) const {
    return loop_.entry.variables[slot].term != kNoTerm &&
           std::ranges::none_of(form_.parts(), [&](const auto& p) { return p.place.slot == slot; });
  }

  void add_bounds(const std::vector<Term>& fields) {
    std::map<Term, std::string> bounds{{kZero, "0"}, {t_.number(1), "1"}, {t_.number(-1), "-1"}};
    for (std::size_t slot = 1; slot < loop_.types.size(); ++slot)
      if (is_fixed(slot) && loop_.types[slot].is_number())
        bounds.emplace(loop_.entry.variables[slot].term, names_[slot]);
    for (const Term field : fields)
      if (const Column& column = m_.heap[m_.heap.column_read_by(t_[field]).value()];
          !column.sort.is_bool)
        bounds.emplace(column.is_reference ? m_.length_of(at_entry(field)) : at_entry(field), "");
    for (const ClosedForm::Part* index : indices_) bounds.emplace(index->place.first.term, "");
    for (const ClosedForm::Part* index : indices_) {
      if (index->form != ClosedForm::Part::Form::free) continue;
      const OfState value = [&m = m_, place = index->place](const State& s) {
        return place.in(s, m).term;
      };
      for (const auto& [bound, text] : bounds)
        add_comparisons(
            value, name_of(index->place), [bound](const State&) { return bound; }, text);
      for (const ClosedForm::Part* other : indices_)
        if (other != index)
          add_comparisons(
              value, name_of(index->place),
              [&m = m_, place = other->place](const State& s) {
                return m.t.sum(place.in(s, m).term, m.t.number(1));
              },
              "");
    }
  }

  void add_comparisons(const OfState& a, const std::string& left, const OfState& b,
                       const std::string& right) {
    const auto text = [&](const char* relation) {
      return left.empty() || right.empty() ? "" : fmt::format("{} {} {}", left, relation, right);
    };
    all_.push_back(
        {[=, &t = t_](const State& s) { return t.less(a(s), b(s)); }, kNoTerm, text("<")});
    all_.push_back(
        {[=, &t = t_](const State& s) { return t.at_most(a(s), b(s)); }, kNoTerm, text("<=")});
    all_.push_back(
        {[=, &t = t_](const State& s) { return t.at_most(b(s), a(s)); }, kNoTerm, text(">=")});
  }

  // PROVE prove/sift                                           ours
  //   from   a test of the checker, and an index k of a loop whose array has no closed form
  //   to     guesses: the test holds away from k; it holds at k, as it is or with another value in that cell
  //   also   that value is a variable, or the element that some test compares with the one at k
  void add_of_clause(const Moved& clause, const Place& index) {
    const OfState k = [&m = m_, index](const State& s) { return index.in(s, m).term; };
    const std::string name = name_of(index);
    all_.push_back({[=, &t = t_](const State& s) {
                      return t.implies(clause->meets(k(s), {}), clause->holds(s));
                    },
                    variable_,
                    name.empty() ? "" : "a test of the invariant holds away from " + name});
    for (std::size_t n = 0; n < clause->cells.size(); ++n) {
      const auto add = [&](const std::function<std::pair<Term, Term>(const State&)>& instead) {
        all_.push_back({[=, &t = t_](const State& s) {
                          const auto [when, value] = instead(s);
                          return t.implies(t.both(when, clause->meets(k(s), n)),
                                           clause->holds(s, n, value));
                        },
                        variable_});
      };
      add([](const State&) { return std::pair(kTrue, kNoTerm); });
      for (const Term carried : carried_values(clause->cells[n].column))
        add([carried](const State&) { return std::pair(kTrue, carried); });
      for (const Moved& other : clauses_)
        if (clause->cells.size() == 2 && other->cells.size() == 2)
          for (const std::size_t here : {0UZ, 1UZ})
            if (!p_.solutions(other->cells[here].index, variable_, kZero).empty())
              add(neighbour(other, here, k));
    }
  }

  [[nodiscard]] std::vector<Term> carried_values(ColumnId column) const {
    std::vector<Term> all;
    for (std::size_t slot = 1; slot < loop_.types.size(); ++slot) {
      const syntax::Type type = loop_.types[slot];
      const Term value = loop_.entry.variables[slot].term;
      if (is_fixed(slot) && (type.is_number() || type.is_reference()) &&
          (type.kind != syntax::Type::Kind::object || !syntax::is_array(m_.program, type.of)) &&
          m_.elements(type) == column && !std::ranges::contains(all, value))
        all.push_back(value);
    }
    return all;
  }

  /// Returns the element that the clause compares with the one at k, and the condition under which it does.
  [[nodiscard]] std::function<std::pair<Term, Term>(const State&)> neighbour(
      const Moved& clause, std::size_t here, const OfState& k) const {
    return [=, &p = p_, variable = variable_](const State& s) {
      const Term index = clause->cells[here].index;
      Substitution at(p.t, {{variable, p.solutions(index, variable, k(s)).at(0)}});
      Cell there = clause->cells[1 - here];
      there.index = at(there.index);
      const Term is_tested = p.t.both(at.fits(), at(clause->domain));
      return std::pair(p.t.both(is_tested, p.t.equal(at(index), k(s))),
                       p.m.heap.read(s.logs, there).term);
    };
  }

  const LoopUnderProof& loop_;
  const ClosedForm& form_;
  std::span<const std::string> names_;
  Positions& p_;
  Memory& m_ = p_.m;
  Terms& t_ = p_.t;
  const Term variable_ = t_.fresh({false, kIterationsOfClause}, m_.tick());
  std::vector<const ClosedForm::Part*> indices_;
  std::vector<Moved> clauses_;
  std::vector<LoopGuess> all_;
};

}  // namespace

std::vector<Clause> clauses_in(Term went_on, Term iteration, Positions& p) {
  std::vector<Clause> all;
  Term domain = kTrue;
  for (const Term conjunct : conjuncts_of(p.t, went_on)) {
    if (!occurs_in(p.t, iteration, conjunct)) continue;
    std::vector<Term> elements = input_reads(conjunct, true, p.m);
    if (elements.empty())
      domain = p.t.both(domain, conjunct);
    else
      all.push_back({iteration, domain, conjunct, std::move(elements)});
  }
  return all;
}

std::vector<LoopGuess> guesses_for(const LoopUnderProof& loop, const ClosedForm& form,
                                   std::span<const Clause> clauses,
                                   std::span<const std::string> names, Positions& p) {
  return SiftGuesses(loop, form, names, p).all(clauses);
}

}  // namespace heapsum::prover
