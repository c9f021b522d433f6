// SPDX-License-Identifier: Apache-2.0
#include <heapsum/guard/trace/view.hpp>

#include <algorithm>

#include <heapsum/base/match.hpp>
#include <heapsum/base/spare_blocks.hpp>

namespace heapsum::guard {
namespace {

/// Allocates one object at a time.
template <typename T>
struct SpareAllocator {
  using value_type = T;

  SpareAllocator() = default;
  template <typename Other>
  explicit SpareAllocator(SpareAllocator<Other> /*other*/) {}
  T* allocate(std::size_t /*one*/) { return static_cast<T*>(SpareBlocks<sizeof(T)>::take()); }
  void deallocate(T* block, std::size_t /*one*/) { SpareBlocks<sizeof(T)>::give(block); }
  bool operator==(const SpareAllocator&) const = default;
};

}  // namespace

std::shared_ptr<TraceLink> linked(Entry&& entry, std::shared_ptr<TraceLink> before) {
  return std::allocate_shared<TraceLink>(SpareAllocator<TraceLink>(), std::move(entry),
                                         std::move(before));
}

TraceLink::~TraceLink() {
  while (before.use_count() == 1) {
    const std::shared_ptr<TraceLink> rest = std::move(before);
    before = std::move(rest->before);
  }
}

void TraceView::append(Trace& trace, Entry entry) {
  follow(trace);
  trace.newest = newest_ = linked(std::move(entry), std::move(newest_));
  push(*newest_);
}

void TraceView::move_to(const Trace& trace) {
  const TraceLink* link = trace.newest.get();
  for (; link != nullptr && (link->size > links.size() || links[link->size - 1] != link);
       link = link->before.get())
    ahead_.push_back(link);
  while (links.size() > (link != nullptr ? link->size : 0)) pop();
  for (; !ahead_.empty(); ahead_.pop_back()) push(*ahead_.back());
  newest_ = trace.newest;
}

TraceView::Log& TraceView::log(FieldId field) {
  if (field >= logs_.size()) logs_.resize(field + 1);
  return logs_[field];
}

const TraceView::Read* TraceView::last_read(FieldId field, TermId base) const {
  for (ReadId at = of_term[base].last_read; at.field != kAbsent;) {
    const Read& read = logs_[at.field].reads[at.index];
    if (at.field == field) return &read;
    at = read.before_of_base;
  }
  return nullptr;
}

const Symbol* TraceView::symbol_at(NodeRef n) const {
  if (n.is_number) {
    const NumberNode& node = formulas_.number_node(n.index);
    return node.kind == NumberKind::symbol ? numbers[node.symbol] : nullptr;
  }
  const FormulaNode node = formulas_.node(n.index);
  return node.kind == FormulaKind::symbol ? bools[node.a] : nullptr;
}

std::optional<Fact> TraceView::fact_of(Formula f) {
  const Symbol* symbol = symbol_at({false, f.node()});
  if (symbol == nullptr || symbol->form != Symbol::Form::atom) return std::nullopt;
  return f.negated() ? negation(symbol->fact) : symbol->fact;
}

Fact TraceView::negation(Fact f) {
  HS_CHECK(f.form != Fact::Form::is);
  if (f.form == Fact::Form::among)
    return {f.form, f.a, signature.kinds.minus(terms[f.a].kinds, f.b)};
  return {f.form == Fact::Form::same ? Fact::Form::apart : Fact::Form::same, f.a, f.b};
}

SymbolMask TraceView::symbols_of(const Content& primitive) {
  const auto* number = std::get_if<NumberTerm>(&primitive);
  if (number == nullptr) return symbols_of(std::get<Formula>(primitive));
  return number->is_literal() ? 0 : symbols_of(NodeRef{true, number->node()});
}

SymbolMask TraceView::collect_symbols(NodeRef root) {
  const auto support = [&](NodeRef n) -> SymbolMask& {
    return supports_[n.is_number ? 1 : 0][n.index];
  };
  supports_[0].resize(formulas_.size());
  supports_[1].resize(formulas_.number_count());
  post_order(
      formulas_, root, stack_, [&](NodeRef n) { return support(n) != 0; },
      [&](NodeRef n) {
        for_each_child(formulas_, n, [&](NodeRef child) { support(n) |= support(child); });
        if (support(n) != 0) return;
        support(n) = SymbolMask{1} << (n.is_number ? formulas_.number_node(n.index).symbol
                                                   : ~formulas_.node(n.index).a) %
                                          64;
      });
  return support(root);
}

void TraceView::push(const TraceLink& link) {
  links.push_back(&link);
  sizes_.push_back(
      {static_cast<std::uint32_t>(changes.size()), static_cast<std::uint32_t>(tests.size())});
  std::visit([this](const auto& entry) { this->add(entry); }, link.entry);
}

TraceView::Change& TraceView::add_change(Change::Form form, Fact fact) {
  return changes.emplace_back(Change{form, fact, static_cast<std::uint32_t>(tests.size())});
}

void TraceView::add_read(const Place& place, const Content& value) {
  Log& of_field = log(place.access->field);
  const ReadId id{place.access->field, static_cast<std::uint32_t>(of_field.reads.size())};
  of_field.reads.push_back({place, value, term_count(), static_cast<WriteId>(writes.size()),
                            std::exchange(of_term[place.base].last_read, id)});
  if (of_field.last() <= place.after) return;
  Change& miss = add_change(Change::Form::miss, {.a = place.base});
  miss.from = of_field.last();
  miss.last = place.after;
}

void TraceView::add(const Term& t) {
  const TermId id = term_count();
  const Access* access = t.place.access;
  if (t.form == Term::Form::read) add_read(t.place, id);
  // The base equals a fresh term that is no later than itself.
  const std::uint32_t depth = access != nullptr ? of_term[t.place.base].deepest + access->step : 0;
  of_term.push_back({static_cast<std::uint32_t>(tests.size()),
                     of_term.empty() ? 0 : std::max(depth, of_term.back().deepest)});
  terms.push_back(t);
  marks.push_back(kAbsent);
  add_change(Change::Form::term, {.a = id});
  if (access != nullptr && (access->is_exclusive || access->by_holder.size() > 1))
    restricted.push_back(id);
  if (t.form == Term::Form::select) {
    selects.push_back(id);
    tests.push_back({yes(), id, ++serial_});
  }
  if (t.form != Term::Form::object) return;
  objects.push_back(id);
  if (t.label >= by_label_.size()) by_label_.resize(t.label + 1, kAbsent);
  by_label_[t.label] = id;
}

void TraceView::add(const Write& w) {
  const TermId earlier =
      w.place.after != kAtEntry ? of_write[w.place.after - 1].newest_base : kNullTerm;
  of_write.push_back({w.place.base, w.place.after, std::max(earlier, w.place.base), ++serial_});
  writes.push_back(&w);
  log(w.place.access->field).writes.push_back(static_cast<WriteId>(writes.size()));
  mark(w.place.base);
}

void TraceView::add(const Symbol& s) {
  symbols_like(s).push_back(&s);
  if (s.form == Symbol::Form::read) add_read(s.place, s.value);
  if (s.form == Symbol::Form::atom && s.fact.form == Fact::Form::same && marks[s.fact.a] == kAbsent)
    mark(s.fact.b);
}

void TraceView::add(const Literal& l) {
  if (const auto fact = fact_of(l.formula)) return add(*fact);
  // The other tests imply it. A loop around a cycle would otherwise pay for all its iterations in each query.
  if (l.role != Literal::Role::forced) tests.push_back({l.formula, kNullTerm, ++serial_});
}

void TraceView::mark(TermId t) {
  if (t == kNullTerm || marks[t] != kAbsent) return;
  marks[t] = static_cast<std::uint32_t>(marked.size());
  marked.push_back(t);
  add_change(Change::Form::mark, {.a = t});
}

void TraceView::pop() {
  for (; changes.size() > sizes_.back().changes; changes.pop_back()) {
    if (changes.back().form != Change::Form::mark) continue;
    marks[marked.back()] = kAbsent;
    marked.pop_back();
  }
  tests.resize(sizes_.back().tests);
  std::visit(
      match{[&](const Term&) { remove_term(); },
            [&](const Write& w) {
              writes.pop_back();
              of_write.pop_back();
              logs_[w.place.access->field].writes.pop_back();
            },
            [&](const Symbol& s) {
              symbols_like(s).pop_back();
              if (s.form == Symbol::Form::read) remove_read(s.place);
            },
            [](const Literal&) {}, [](const Fact&) {}, [](const Element&) {}, [](const Call&) {}},
      links.back()->entry);
  links.pop_back();
  sizes_.pop_back();
}

void TraceView::remove_read(const Place& place) {
  std::vector<Read>& reads = logs_[place.access->field].reads;
  of_term[place.base].last_read = reads.back().before_of_base;
  reads.pop_back();
}

void TraceView::remove_term() {
  const Term& t = terms.back();
  if (t.form == Term::Form::read) remove_read(t.place);
  if (t.form == Term::Form::object) by_label_[t.label] = kAbsent;
  terms.pop_back();
  of_term.pop_back();
  marks.pop_back();
  for (std::vector<TermId>* index : {&objects, &selects, &restricted})
    if (!index->empty() && index->back() == term_count()) index->pop_back();
}

std::vector<const Symbol*>& TraceView::symbols_like(const Symbol& s) {
  return std::holds_alternative<Formula>(s.value) ? bools : numbers;
}

}  // namespace heapsum::guard
