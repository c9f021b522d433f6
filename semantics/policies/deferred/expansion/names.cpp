// SPDX-License-Identifier: Apache-2.0
// Access paths for the terms and symbols of a trace, and its writes as assignments to access paths.
#include <heapsum/semantics/breadth_first.hpp>

#include <set>
#include <unordered_set>

#include "functions/functions.hpp"
#include "policies/deferred/expansion/targets.hpp"

namespace heapsum::semantics::deferred {
namespace {

AccessPathPtr derived(AccessPath path, Derivation how) {
  if (how.after > 0 || how.form.index() > 0)
    path.derivation = std::make_shared<const Derivation>(std::move(how));
  return std::make_shared<const AccessPath>(std::move(path));
}

bool is_default(const Value& v) {
  if (const auto* r = std::get_if<Reference>(&v)) return r->location().is_null();
  if (const auto* f = std::get_if<Formula>(&v)) return f->is_false();
  return std::get<NumberTerm>(v) == guard::literal_like(std::get<NumberTerm>(v), 0);
}

class TraceNames {
 public:
  TraceNames(const Machine& machine, const Config& ended, Config& shown)
      : program_(machine.program()),
        terms_(machine.terms()),
        view_(machine.oracle().traces()->view()),
        ended_(ended),
        inputs_(shown.inputs) {
    view_.follow(shown.trace);
    find_hidden_writes();
  }

  std::vector<Assignment> run() && {
    for (const guard::TraceLink* link : view_.links) {
      std::visit([&](const auto& entry) { this->add(entry); }, link->entry);
      if (std::holds_alternative<guard::Literal>(link->entry) ||
          std::holds_alternative<guard::Element>(link->entry))
        newest_select_ = guard::kAbsent;
    }
    add_private_fields();
    return std::move(assignments_);
  }

 private:
  void find_hidden_writes() {
    if (view_.writes.empty()) return;
    is_hidden_.resize(view_.writes.size() + 1);
    for (guard::FieldId field = 0; field < view_.signature.fields.size(); ++field) {
      const guard::TraceView::Log& log = view_.log(field);
      for (std::size_t i = 1; i < log.writes.size(); ++i) {
        const guard::Place& next = view_.write(log.writes[i]).place;
        is_hidden_[log.writes[i - 1]] = next.after != log.writes[i - 1] &&
                                        !syntax::is_array(program_, ClassId(next.access->owner));
      }
      for (const auto& read : log.reads) is_hidden_[read.place.after] = false;
    }
    for (const guard::TraceLink* link : view_.links)
      if (const auto* literal = std::get_if<guard::Literal>(&link->entry);
          literal != nullptr && literal->role == guard::Literal::Role::test)
        if (const auto fact = view_.fact_of(literal->formula);
            fact && fact->form == Fact::Form::apart && fact->b != guard::kNullTerm)
          apart_.emplace(fact->b, fact->a);
  }

  [[nodiscard]] AccessPath field_at(const guard::Place& place) const {
    return {.base = inputs_.symbolic[unless_null(view_, place.base).value].name,
            .owner = ClassId(place.access->owner),
            .field = FieldSlot(place.access->slot)};
  }

  /// A later test of the two bases also shows that a write misses.
  [[nodiscard]] AccessPathPtr name_of_read(const guard::Place& place) const {
    guard::WriteId w = place.after;
    while (w != guard::kAtEntry &&
           (is_hidden_[w] || apart_.contains(std::minmax(place.base, view_.write(w).place.base))))
      w = view_.before(w);
    return derived(field_at(place), {.after = numbers_[w]});
  }

  [[nodiscard]] AccessPathPtr name_of(const guard::Term& term, TermId t) const {
    const Location l = location_of(view_, t);
    switch (term.form) {
      case guard::Term::Form::object:
        return l.is_input() ? ended_.heap.input(l).name : derived({}, {Derivation::Allocated{l}});
      case guard::Term::Form::parameter:
        return derived({.root = LocalSlot(term.place.access->slot)}, {});
      case guard::Term::Form::read: return name_of_read(term.place);
      case guard::Term::Form::select: break;
    }
    Derivation::Select select;
    for (const auto& [when, value] : *term.cases)
      select.cases.push_back({when, location_of(view_, value)});
    return derived({}, {std::move(select)});
  }

  void add(const guard::Term& term) {
    const auto t = static_cast<TermId>(inputs_.symbolic.size());
    inputs_.symbolic.push_back({.name = name_of(term, t)});
    newest_select_ = term.cases ? t : guard::kAbsent;
  }

  [[nodiscard]] AccessPathPtr name_of(const Fact& fact) const {
    if (fact.form == Fact::Form::same)
      return derived({},
                     {Derivation::Same{location_of(view_, fact.a), location_of(view_, fact.b)}});
    Derivation::Among among{location_of(view_, fact.a), {}};
    for (const guard::Kind& kind : view_.signature.kinds[fact.b]) {
      const auto of = kind.is_null() ? std::nullopt : std::optional(ClassId(kind.of));
      if (among.classes.empty() || among.classes.back() != of) among.classes.push_back(of);
    }
    return derived({}, {std::move(among)});
  }

  void add(const guard::Symbol& symbol) {
    const auto* f = std::get_if<Formula>(&symbol.value);
    // The state has its parameters, unless it was cut before them.
    if (f != nullptr ? terms_.node(*f).a < inputs_.bools.size()
                     : terms_.node(std::get<NumberTerm>(symbol.value)).symbol < inputs_.ints.size())
      return;
    AccessPathPtr name = symbol.form == guard::Symbol::Form::read ? name_of_read(symbol.place)
                                                                  : name_of(symbol.fact);
    if (const auto* number = std::get_if<NumberTerm>(&symbol.value)) {
      inputs_.ints.push_back({.name = std::move(name), .type = terms_.node(*number).type});
    } else {
      inputs_.bools.push_back({.name = std::move(name)});
    }
  }

  void add(const guard::Write& write) {
    using enum guard::Write::Cause;
    const std::size_t w = numbers_.size();
    const Value value = value_of(view_, write.value);
    if (write.cause == published &&
        (is_default(value) || location_of(view_, write.place.base).is_input()))
      is_hidden_[w] = true;
    if (write.cause == element) first_part_ = std::min(first_part_, w);
    if (write.cause != element && !is_hidden_[w])
      assignments_.push_back({derived(field_at(write.place), {}), value});
    numbers_.push_back(static_cast<std::uint32_t>(assignments_.size()));
  }

  static void add(const guard::Call&) {}

  void add(const guard::Element& element) {
    AccessPathPtr name = derived(
        field_at(element.place),
        {Derivation::Index{element.index}, element.is_write ? 0 : numbers_[element.place.after]});
    const Value value = value_of(view_, element.value);
    is_new(element.index);
    if (element.is_write) {
      assignments_.push_back({std::move(name), value});
      for (std::size_t w = std::exchange(first_part_, guard::kAbsent); w < numbers_.size(); ++w)
        numbers_[w] = static_cast<std::uint32_t>(assignments_.size());
    } else if (const auto* t = std::get_if<TermId>(&element.value)) {
      if (*t == newest_select_) inputs_.symbolic.update(*t).name = std::move(name);
    } else {
      // A value that an assignment or an index has already must not be named by what depends on it.
      for (; scanned_ < assignments_.size(); ++scanned_) is_new(assignments_[scanned_].value);
      const auto* f = std::get_if<Formula>(&value);
      if (is_new(value))
        inputs_.term_names.push_back(f != nullptr ? TermName{*f, name}
                                                  : TermName{std::get<NumberTerm>(value), name});
    }
  }
  void add(const guard::Literal&) {}
  void add(const Fact&) {}

  /// True for a value with cases that was not a part of an earlier argument.
  bool is_new(const Value& v) {
    const auto* f = std::get_if<Formula>(&v);
    const auto* n = std::get_if<NumberTerm>(&v);
    if ((f == nullptr || f->is_constant()) && (n == nullptr || n->is_literal())) return false;
    const guard::NodeRef root{n != nullptr, n != nullptr ? n->node() : f->node()};
    const bool has_cases = n != nullptr ? terms_.node(*n).kind == guard::NumberKind::if_then_else
                                        : terms_.node(*f).kind == guard::FormulaKind::conjunction;
    const bool is_first = !seen_.contains(root);
    std::vector<guard::NodeRef> stack;
    guard::post_order(
        terms_, root, stack, [&](guard::NodeRef node) { return seen_.contains(node); },
        [&](guard::NodeRef node) { seen_.insert(node); });
    return is_first && has_cases;
  }

  void add_private_fields() {
    BreadthFirst<Location> objects;
    const auto reach = [&](const Value& v) {
      const auto* r = std::get_if<Reference>(&v);
      if (r != nullptr && r->location().is_object() && !r->location().is_input())
        objects.reach(r->location());
    };
    for (const Assignment& assignment : assignments_) reach(assignment.value);
    for (const TermId select : view_.selects)
      for (const auto& one : *view_.terms[select].cases) reach(value_of(view_, one.value));
    if (ended_.ended()) reach(ended_.outcome().value);
    objects.walk([&](Location l, std::size_t) {
      const Object& object = ended_.heap[l];
      const AccessPathPtr name = derived({}, {Derivation::Allocated{l}});
      for (FieldSlot f; f.index() < object.fields.size(); ++f.value) {
        const Value& value = object.fields[f.index()];
        if (is_default(value) || is_published(view_, term_at(view_, l),
                                              field_id(program_, view_.signature, object.of, f)))
          continue;
        assignments_.push_back({derived({name, object.of, f}, {}), value});
        reach(value);
      }
    });
  }

  const syntax::Program& program_;
  const guard::Terms& terms_;
  guard::TraceView& view_;
  const Config& ended_;
  Inputs& inputs_;
  std::vector<Assignment> assignments_;
  std::vector<bool> is_hidden_;            // by write
  std::vector<std::uint32_t> numbers_{0};  // by write: the assignment after which it has happened
  std::set<std::pair<TermId, TermId>> apart_;
  std::size_t first_part_ = guard::kAbsent, scanned_ = 0;
  TermId newest_select_ = guard::kAbsent;
  std::unordered_set<guard::NodeRef, guard::NodeHash> seen_;
};

}  // namespace

std::vector<Assignment> add_names(const Machine& machine, const Config& ended, Expansion& shown) {
  std::vector<Assignment> writes = TraceNames(machine, ended, shown.state).run();
  for (std::size_t i = 0; i < shown.terms.size(); ++i)
    shown.state.heap.put_name(Location::input(i), shown.state.inputs.symbolic[shown.terms[i]].name);
  return writes;
}

}  // namespace heapsum::semantics::deferred
