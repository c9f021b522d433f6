// SPDX-License-Identifier: Apache-2.0
#include "aliases/number_check.hpp"

#include <bit>

namespace heapsum::solver::aliases {

NumberCheck::NumberCheck(Workspace& ws, guard::Terms& terms, guard::Oracle& chain)
    : ws_(ws), conjunctions_(chain), substitute_(terms, terms, [this](guard::NodeRef n) {
        const guard::Symbol& symbol = *ws_.view.symbol_at(n);
        const guard::Content* other = replacement(symbol);
        return other != nullptr ? Image{*other, false} : Image{symbol.value};
      }) {}

bool NumberCheck::holds(Closure& c) {
  oldest_debt.form = newest_debt.form = Debt::Form::none;
  is_in_doubt = false;
  const auto count = static_cast<std::uint32_t>(ws_.view.tests.size());
  if (c.checked == count) return true;
  start(c);
  Symbols changed = 0;
  Symbols open = c.settled == 0 ? ~Symbols{0} : 0;
  for (std::size_t i = c.settled; i < count && ~open != 0; ++i) open |= ws_.view.tests[i].symbols;
  for (const auto& [symbol, bit] : ws_.view.tested)
    if ((bit & open) != 0 && replacement(*symbol) != nullptr) changed |= bit;
  if ((changed != 0 || !ws_.view.selects.empty()) && !(list_tests(changed) && holds_on_parts()))
    return false;
  if (!oldest_debt && !is_in_doubt) ws_.set(c.checked, count);
  return true;
}

guard::TraceOracle::Numbers NumberCheck::substituted(Closure& c) {
  start(c);
  guard::TraceOracle::Numbers numbers;
  // The first read of a field stands for it, so the order of the symbols is that of the path.
  for (const auto* symbols : {&ws_.view.bools, &ws_.view.numbers})
    for (const guard::Symbol* symbol : *symbols) replacement(*symbol);
  for (const auto& test : ws_.view.tests)
    numbers.path = numbers.path.with(substitute_(test.formula), nullptr);
  for (const TermId select : ws_.view.selects)
    numbers.path = numbers.path.with(
        substitute_((*ws_.view.terms[select].cases)[c.nodes[select].position].guard), nullptr);
  for (const Cell& cell : cells_) numbers.inputs.push_back(cell.read);
  return numbers;
}

void NumberCheck::start(Closure& c) {
  c_ = &c;
  substitute_.start_over();
  for (const Cell& cell : cells_) first_cell_[cell.holder] = 0;
  cells_.clear();
  first_cell_.resize(c.nodes.size());
  replaced_ = 0;
}

bool NumberCheck::list_tests(Symbols changed) {
  const std::uint64_t before = substitute_.work();
  const bool is_all_open = c_->checked == kAbsent;
  tests_.clear();
  for (std::uint32_t i = c_->settled; i < ws_.view.tests.size(); ++i) {
    const auto [original, symbols] = ws_.view.tests[i];
    const Formula now = (symbols & changed) != 0 ? substitute_(original) : original;
    if (now.is_true() && i == c_->settled) ws_.set(c_->settled, i + 1);
    if (!add_test({now, ws_.view.symbols_of(now), symbols, 0, now != original,
                   is_all_open || i >= c_->checked}))
      return false;
  }
  for (const TermId select : ws_.view.selects) {
    if (c_->nodes[select].position == kAbsent) continue;
    const Formula original = (*ws_.view.terms[select].cases)[c_->nodes[select].position].guard,
                  now = substitute_(original);
    if (!add_test({now, ws_.view.symbols_of(now), ws_.view.symbols_of(original),
                   ws_.why[select].position, true, is_all_open}))
      return false;
  }
  ws_.work += 4 * (substitute_.work() - before);
  return true;
}

/// Under aliases, most tests become constants or repeat others.
bool NumberCheck::add_test(const Test& test) {
  ws_.work += 2;
  if (test.formula.is_constant())
    return test.formula.is_true() || fail(test.original_symbols, test.why);
  if (test.formula.node() >= listed_at_.size())
    listed_at_.resize(2 * std::size_t{test.formula.node()});
  std::uint32_t& at = listed_at_[test.formula.node()];
  if (at < tests_.size() && tests_[at].formula.node() == test.formula.node())
    return tests_[at].formula == test.formula ||
           fail(test.original_symbols | tests_[at].original_symbols, test.why | tests_[at].why);
  at = static_cast<std::uint32_t>(tests_.size());
  tests_.push_back(test);
  return true;
}

/// Asks about each independent set of tests that has a changed one and a new one.
bool NumberCheck::holds_on_parts() {
  Symbols done = 0, fresh = 0;
  for (const Test& test : tests_) fresh |= test.is_new ? test.symbols : 0;
  for (std::size_t i = tests_.size(); i-- > 0 && (fresh & ~done) != 0;) {
    Symbols part = tests_[i].symbols;
    if (!tests_[i].is_changed || (part & ~done) == 0) continue;
    for (Symbols before = 0; std::exchange(before, part) != part;)
      for (std::size_t j = tests_.size(); j-- > 0;)
        if ((tests_[j].symbols & part) != 0) part |= tests_[j].symbols;
    if ((part & fresh) != 0 && !holds_on(part)) return false;
    done |= part;
  }
  return true;
}

bool NumberCheck::holds_on(Symbols part) {
  conjunctions_.begin();
  guard::Answer answer = guard::Answer::sat;
  Symbols involved = 0;
  Why why = 0;
  for (const Test& test : tests_) {
    if ((test.symbols & part) == 0) continue;
    ++ws_.work;
    involved |= test.original_symbols;
    why |= test.why;
    answer = conjunctions_.add(test.formula);
    if (answer == guard::Answer::unsat) return fail(involved, why);
  }
  is_in_doubt |= answer == guard::Answer::unknown;
  return true;
}

bool NumberCheck::fail(Symbols involved, Why why) {
  for (Symbols open = replaced_; (involved & open) != 0;) {
    const auto bit = static_cast<unsigned>(std::countr_zero(involved & open));
    open &= ~(Symbols{1} << bit);
    why |= reasons_[bit];
    involved |= replaced_by_[bit];
  }
  return ws_.fail(why);
}

const guard::Content* NumberCheck::replacement(const guard::Symbol& symbol) {
  if (symbol.form == guard::Symbol::Form::parameter) return nullptr;
  ++ws_.work;
  Why why = 0;
  const guard::Content* other = symbol.form == guard::Symbol::Form::read
                                    ? replacement_of_read(symbol, why)
                                    : replacement_of_atom(symbol, why);
  if (why == 0 && other == nullptr) return nullptr;
  const Symbols own = ws_.view.symbols_of(symbol.value);
  const auto bit = static_cast<unsigned>(std::countr_zero(own));
  if ((replaced_ & own) == 0) reasons_[bit] = replaced_by_[bit] = 0;
  replaced_ |= own;
  reasons_[bit] |= why;
  if (other != nullptr) replaced_by_[bit] |= ws_.view.symbols_of(*other);
  return other;
}

const guard::Content* NumberCheck::replacement_of_read(const guard::Symbol& read, Why& why) {
  const guard::Place& place = read.place;
  const TermId x = c_->find(place.base, why);
  const WriteId hit =
      place.after == kAtEntry ? kAtEntry : c_->next_hit(x, place.after, kAtEntry, why);
  if (hit != kAtEntry) {
    if (Why same = 0; c_->find(ws_.view.write(hit).place.base, same) == x) {
      why |= same;
      return &ws_.view.write(hit).value;
    }
    owe({.form = Debt::Form::read, .term = place.base, .from = hit, .last = kAtEntry});
  } else if (place.access->is_ghost) {
    return &(constant_ = guard::default_like(read.value));
  }
  for (std::uint32_t at = first_cell_[x]; at != 0; at = cells_[at - 1].next)
    if (const Cell& cell = cells_[at - 1];
        cell.position == hit && cell.field == place.access->field)
      return cell.read == &read ? nullptr : &cell.read->value;
  cells_.push_back({&read, place.access->field, hit, first_cell_[x], x});
  first_cell_[x] = static_cast<std::uint32_t>(cells_.size());
  ws_.set(c_->nodes[x].flags, c_->nodes[x].flags | Closure::kHoldsNumbers);
  return nullptr;
}

const guard::Content* NumberCheck::replacement_of_atom(const guard::Symbol& atom, Why& why) {
  const Fact& fact = atom.fact;
  const TermId x = c_->find(fact.a, why);
  if (fact.form == Fact::Form::among) {
    const KindSet kinds = c_->nodes[x].kinds, common = ws_.kinds.meet(kinds, fact.b);
    why |= ws_.why[x].kinds;
    if (common == kinds || common == kNoKind)
      return &(constant_ = guard::constant(common == kinds));
  } else if (const TermId y = c_->find(fact.b, why); x == y || c_->are_apart(x, y, why)) {
    return &(constant_ = guard::constant(x == y));
  }
  owe({.form = Debt::Form::fact, .term = fact.a, .fact = fact});
  return nullptr;
}

void NumberCheck::owe(const Debt& debt) {
  if (!oldest_debt) oldest_debt = debt;
  newest_debt = debt;
}

}  // namespace heapsum::solver::aliases
