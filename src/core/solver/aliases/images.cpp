// SPDX-License-Identifier: Apache-2.0
#include "aliases/images.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {
namespace {

std::optional<guard::NodeRef> node_of(const guard::Content& primitive) {
  if (const auto* f = std::get_if<Formula>(&primitive))
    return f->is_constant() ? std::nullopt : std::optional(guard::NodeRef{false, f->node()});
  const auto t = std::get<guard::NumberTerm>(primitive);
  return t.is_literal() ? std::nullopt : std::optional(guard::NodeRef{true, t.node()});
}

}  // namespace

Images::Images(Workspace& ws, guard::Terms& terms)
    : ws_(ws),
      terms_(terms),
      substitute_(
          terms, terms, [this](guard::NodeRef n) { return replace(n); },
          [this](guard::NodeRef n) { note_basis(n); }) {}

void Images::start(const Closure& c) {
  c_ = &c;
  ++round_;
  substitute_.start_over();
}

bool Images::renew(Closure& c, std::vector<std::uint32_t>& changed) {
  start(c);
  const std::uint32_t count = c.test_count();
  c.images.reserve(count);
  ws_.make_room();
  if (!renew_stale(c, changed)) return false;
  for (std::uint32_t i = c.checked.count; i < count; ++i)
    if (!renew_one(c, i, changed)) return false;
  ws_.set(c.checked.count, count);
  return true;
}

bool Images::renew_stale(Closure& c, std::vector<std::uint32_t>& changed) {
  Checked& known = c.checked;
  if ((known.merged | known.narrowed) == 0) return true;
  const std::uint32_t begin =
      std::min(known.merged_from, std::max(known.narrowed_from, known.open_begin));
  const std::uint32_t end = known.merged != 0 ? known.count : known.open_end;
  for (std::uint32_t i = begin; i < end; ++i) {
    const Image& image = c.images[i];
    const ClassMask stale =
        (i >= known.merged_from ? known.merged : 0) | (image.is_open() ? known.narrowed : 0);
    ws_.work += i % 8 == 0 ? 1 : 0;
    if ((image.classes & stale) != 0 && !renew_one(c, i, changed)) return false;
  }
  ws_.set(known.merged, 0);
  ws_.set(known.narrowed, 0);
  ws_.set(known.merged_from, kAbsent);
  ws_.set(known.narrowed_from, kAbsent);
  return true;
}

Formula Images::condition(std::uint32_t test) const {
  const TermId select = ws_.view.tests[test].select;
  if (select == kNullTerm || (*c_)[select].position == kAbsent) return ws_.view.tests[test].formula;
  const Formula chosen = (*ws_.view.terms[select].cases)[(*c_)[select].position].guard;
  // The test of the select that has fixed the index implies this one.
  const TermId fixer = ws_.indices.fixer_of(*c_, select);
  const bool is_implied =
      fixer != kNullTerm && fixer != select && ws_.indices.truth_of(*c_, fixer, chosen) == true;
  return is_implied ? guard::yes() : chosen;
}

/// Most tests compare symbols and literals, and need none of the tables of a substitution.
Formula Images::image_of(Formula f, Basis& rests_on) {
  constexpr std::uint64_t kWorkOfNode = 3;
  ws_.work += 2;
  if (f.is_constant()) return f;
  if (const guard::FormulaNode n = terms_.node(f); guard::compares(n.kind)) {
    const std::optional<guard::NumberTerm> left = image_of_leaf(n.left, rests_on);
    if (const auto right = left ? image_of_leaf(n.right, rests_on) : std::nullopt) {
      ws_.work += 2 * kWorkOfNode;
      if (*left == n.left && *right == n.right) return f;
      const Formula now = substitute_.comparison(n.kind, *left, *right);
      return f.negated() ? !now : now;
    }
  }
  const std::uint64_t work = substitute_.work();
  const Formula now = substitute_(f);
  ws_.work += kWorkOfNode * (substitute_.work() - work);
  rests_on = basis({false, f.node()});
  return now;
}

/// Returns nothing unless the term and each written value that it stands for are symbols or literals.
std::optional<guard::NumberTerm> Images::image_of_leaf(guard::NumberTerm t, Basis& rests_on) {
  if (t.is_literal()) return t;
  if (t.node() >= leaves_.size()) leaves_.resize(terms_.number_count());
  Leaf& leaf = leaves_[t.node()];
  if (leaf.basis.round != round_) leaf = read_leaf(t);
  rests_on.add(leaf.basis);
  return leaf.image;
}

Images::Leaf Images::read_leaf(guard::NumberTerm t) const {
  constexpr int kMostCopies = 4;  // a longer chain of copies needs the memory of a substitution
  Leaf leaf{.basis = {.round = round_}};
  for (int copies = 0; !t.is_literal(); ++copies) {
    const guard::NumberNode& node = terms_.node(t);
    if (node.kind != guard::NumberKind::symbol || copies == kMostCopies) return leaf;
    const guard::Symbol& symbol = *ws_.view.numbers[node.symbol];
    if (symbol.form != guard::Symbol::Form::read) break;
    const Reading reading = read_field(symbol);
    leaf.basis.add(basis_of(reading, symbol, 2 * node.symbol + 1));
    t = std::get<guard::NumberTerm>(reading.image.value);
    if (reading.image.is_final) break;
  }
  leaf.image = t;
  return leaf;
}

bool Images::renew_one(Closure& c, std::uint32_t test, std::vector<std::uint32_t>& changed) {
  const guard::TraceView::Test& original = ws_.view.tests[test];
  const Formula before = condition(test);
  Basis rests_on;
  const Formula now = image_of(before, rests_on);
  if (original.select != kNullTerm) rests_on.why |= ws_.why[original.select].position;
  if (now.is_false()) return ws_.fail(rests_on.why);
  // What is true stays true, unless it stands for a guard that is yet to be chosen.
  if (now.is_true()) rests_on = {};
  if (original.select != kNullTerm && c[original.select].position == kAbsent)
    rests_on.classes = class_bit(original.select);

  Image& image = c.images.edit(test);
  if (test >= c.checked.count || image.code != now.code()) {
    ws_.set(image.code, now.code());
    ws_.set(image.symbols, ws_.view.symbols_of(now));
    ws_.set(ws_.why_of_test[test], rests_on.why);
    if (!now.is_true()) changed.push_back(test);
  }
  if (now != original.formula && !now.is_true() && image.next_altered == kAbsent) {
    ws_.set(image.next_altered, c.checked.altered);
    ws_.set(c.checked.altered, test);
  }
  ws_.set(image.classes, rests_on.classes);
  ws_.set(image.oldest_open, static_cast<std::uint32_t>(rests_on.oldest));
  if (!image.is_open()) return true;
  ws_.set(image.newest_open, static_cast<std::uint32_t>(rests_on.newest));
  ws_.lower(c.checked.open_begin, test);
  ws_.set(c.checked.open_end, std::max(c.checked.open_end, test + 1));
  return true;
}

Split Images::oldest_split(Closure& c) {
  c_ = &c;
  std::uint32_t i = c.checked.open_begin;
  while (i < c.checked.open_end && !c.images[i].is_open()) ++i;
  ws_.set(c.checked.open_begin, i);
  return i < c.checked.open_end ? split_of(c.images[i].oldest_open) : Split{};
}

Split Images::newest_split(Closure& c) {
  c_ = &c;
  std::uint32_t end = c.checked.open_end;
  while (end > c.checked.open_begin && !c.images[end - 1].is_open()) --end;
  if (end > c.checked.open_begin) {
    ws_.set(c.checked.open_end, end);
    return split_of(c.images[end - 1].newest_open);
  }
  ws_.set(c.checked.open_begin, kAbsent);
  ws_.set(c.checked.open_end, 0);
  return {};
}

/// The code of a symbol is twice its number, plus one if it is numeric.
Split Images::split_of(std::uint32_t code) const {
  const guard::Symbol& symbol = *(code % 2 == 1 ? ws_.view.numbers : ws_.view.bools)[code / 2];
  const Reading reading = read(symbol);
  HS_CHECK(reading.is_open);
  if (symbol.form == guard::Symbol::Form::atom)
    return {.kind = Split::Kind::atom, .term = symbol.fact.a, .fact = symbol.fact};
  return {.kind = Split::Kind::read_over_write,
          .term = symbol.place.base,
          .from = reading.hit,
          .last = kAtEntry};
}

guard::TraceOracle::Numbers Images::substituted(const Closure& c) {
  start(c);
  guard::TraceOracle::Numbers numbers;
  for (const auto* symbols : {&ws_.view.bools, &ws_.view.numbers})
    for (const guard::Symbol* symbol : *symbols)
      if (symbol->form == guard::Symbol::Form::read && read(*symbol).image.value == symbol->value)
        numbers.inputs.push_back(symbol);
  for (const bool wants_guards : {false, true})
    for (std::uint32_t i = 0; i < ws_.view.tests.size(); ++i)
      if ((ws_.view.tests[i].select != kNullTerm) == wants_guards)
        numbers.path = numbers.path.with(substitute_(condition(i)), nullptr);
  return numbers;
}

void Images::Basis::add(const Basis& other) {
  why |= other.why;
  classes |= other.classes;
  oldest = std::min(oldest, other.oldest);
  newest = std::max(newest, other.newest);
}

Images::Basis& Images::basis(guard::NodeRef n) {
  std::vector<Basis>& all = bases_[n.is_number ? 1 : 0];
  if (n.index >= all.size()) all.resize(n.is_number ? terms_.number_count() : terms_.size());
  return all[n.index];
}

Images::Basis Images::basis_of(const Reading& reading, const guard::Symbol& symbol,
                               std::uint32_t code) {
  Basis own{.why = reading.why, .classes = reading.classes};
  if (!reading.is_open) return own;
  const TermId about = symbol.form == guard::Symbol::Form::read ? symbol.place.base : symbol.fact.a;
  own.oldest = own.newest = std::uint64_t{about} << 32U | code;
  return own;
}

/// A written value has symbols of its own. The substitution asks again once it has their images.
guard::Substitution::Image Images::replace(guard::NodeRef n) {
  const guard::Symbol& symbol = *ws_.view.symbol_at(n);
  const Reading reading = read(symbol);
  Basis own = basis_of(
      reading, symbol,
      n.is_number ? 2 * terms_.number_node(n.index).symbol + 1 : 2 * terms_.node(n.index).a);
  own.round = round_;
  if (const auto value = reading.image.is_final ? std::nullopt : node_of(reading.image.value))
    own.add(basis(*value));
  basis(n) = own;
  return reading.image;
}

/// An operand that was not needed, as in `false ∧ x`, may have no basis in this round.
void Images::note_basis(guard::NodeRef n) {
  if (basis(n).round == round_) return;
  Basis sum{.round = round_};
  guard::for_each_child(terms_, n, [&](guard::NodeRef child) {
    if (const Basis& part = basis(child); part.round == round_) sum.add(part);
  });
  basis(n) = sum;
}

Images::Reading Images::read(const guard::Symbol& symbol) const {
  switch (symbol.form) {
    case guard::Symbol::Form::parameter: return {{symbol.value}};
    case guard::Symbol::Form::read: return read_field(symbol);
    case guard::Symbol::Form::atom: return read_atom(symbol);
  }
  HS_CHECK(false);
}

Images::Reading Images::read_field(const guard::Symbol& read) const {
  const guard::Place& place = read.place;
  Reading reading;
  const TermId x = c_->find(place.base, reading.why);
  const WriteId hit = reading.hit = c_->next_hit(x, place.after, kAtEntry, reading.why);
  if (hit != kAtEntry) {
    Why same = 0;
    const TermId writer = c_->find(ws_.view.base_of(hit), same);
    if (writer == x) return {{ws_.view.write(hit).value, false}, reading.why | same};
    reading.is_open = true;
    reading.classes = class_bit(writer);
  } else if (place.access->is_ghost) {
    return {{guard::default_like(read.value)}, reading.why};
  }
  reading.classes |= class_bit(x);
  // The first read of the cell since that write names it, so all closures agree on names without a table. The search ends at
  // this read, if not before.
  const auto& reads = ws_.view.log(place.access->field).reads;
  auto first = std::ranges::partition_point(
      reads, [&](const auto& r) { return r.terms_before <= x || r.writes_before < hit; });
  for (;; ++first, ++ws_.work) {
    Why same = 0;
    if (first->place.after < hit || c_->find(first->place.base, same) != x) continue;
    reading.why |= same;
    reading.image = {first->value};
    return reading;
  }
}

Images::Reading Images::read_atom(const guard::Symbol& atom) const {
  const Fact& fact = atom.fact;
  Why why = 0;
  const TermId x = c_->find(fact.a, why);
  ClassMask classes = class_bit(x);
  if (fact.form == Fact::Form::among) {
    const KindSet kinds = (*c_)[x].kinds, common = ws_.kinds.meet(kinds, fact.b);
    if (common == kinds || common == kNoKind)
      return {{guard::constant(common == kinds)}, why | ws_.why[x].kinds};
  } else {
    const TermId y = c_->find(fact.b, why);
    if (x == y || c_->are_apart(x, y, why)) return {{guard::constant(x == y)}, why};
    classes |= class_bit(y);
  }
  return {.image = {atom.value}, .classes = classes, .is_open = true};
}

}  // namespace heapsum::solver::aliases
