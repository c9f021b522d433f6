// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/translation.hpp"

#include <heapsum/guard/trace/substitution.hpp>
#include <heapsum/semantics/deferred.hpp>

namespace heapsum::report {

using guard::Content;
using guard::Formula;
using guard::NumberTerm;

guard::TermId unconditional(const guard::TraceView& view, guard::TermId t) {
  const auto& cases = view.terms[t].cases;
  const bool is_conditional =
      cases && cases->size() == 2 && cases->front().value == guard::kNullTerm;
  return is_conditional ? cases->back().value : t;
}

Translation::Translation(const FrontEnd& source, const semantics::Machine& machine)
    : ranges(machine.terms(), journal_),
      names(machine.program(), machine.terms(), machine.oracle().traces()->view(), journal_),
      tests(source, names, ranges, log, journal_),
      source_(source),
      terms_(machine.terms()),
      oracle_(*machine.oracle().traces()),
      view_(oracle_.view()) {}

void Translation::start(const Translation* earlier) {
  journal_.clear();
  checkpoints_.clear();
  link_ = event_ = kept_events_ = 0;
  kept_ = {};
  moment_ = WriteLog::Moment::present;
  first_part_ = guard::kAbsent;
  is_first_ = earlier == nullptr;
  names.start();
  writes_.push_back(0);
  if (is_first_) return checkpoints_.push_back({{}, journal_.mark()});
  basis_ = earlier->tests.late_part();
  tests.add_facts_of(earlier->tests);
}

bool Translation::is_based_on(const Translation& earlier) const {
  return basis_ == earlier.tests.late_part() && basis_.events <= earlier.kept_events_;
}

/// A later pass has no checkpoint within its basis, since a path that leaves the basis needs another pass.
void Translation::go_back_to(TracePrefix shared) {
  if (checkpoints_.empty()) return;
  while (checkpoints_.back().done.links > shared.links ||
         checkpoints_.back().done.events > shared.events)
    checkpoints_.pop_back();
  const Checkpoint& to = checkpoints_.back();
  journal_.undo_to(to.mark);
  link_ = to.done.links;
  kept_events_ = event_ = to.done.events;
  first_part_ = to.first_part;
  moment_ = WriteLog::Moment::present;
  kept_ = {names.size(), tests.all().size(), log.size()};
}

void Translation::follow(const guard::Trace& trace, std::span<const semantics::Event> events,
                         TracePrefix shared) {
  go_back_to(shared);
  trace_.newest = trace.newest;
  events_ = events;
  for (; link_ < trace.newest->size; ++link_) {
    names.set_time(static_cast<std::uint32_t>(link_));
    std::visit([&](const auto& entry) { this->add(entry); }, view_.links[link_]->entry);
  }
  names.set_time(static_cast<std::uint32_t>(link_));
  while (event_ < events_.size()) add_test(event_++);
}

void Translation::add_rest() {
  moment_ = WriteLog::Moment::other;
  for (; link_ < view_.links.size(); ++link_)
    std::visit([&](const auto& entry) { this->add(entry); }, view_.links[link_]->entry);
}

NameId Translation::place_of(const guard::Place& place, std::optional<NumberTerm> index) {
  return names.field(reference(unconditional(view_, place.base)), *place.access, index);
}

Content Translation::read(const guard::Place& place, const Content* traced) {
  const bool is_conditional = unconditional(view_, place.base) != place.base;
  const Content found = log.read(place_of(place), writes_[place.after],
                                 is_conditional ? WriteLog::Moment::other : moment_, traced);
  if (note_late_read(found) && is_first_) aliases_.add(place);
  return found;
}

/// Returns true if the value is a read behind a write that the path has not made before.
bool Translation::note_late_read(const Content& v) {
  const auto id = names.name_of(v);
  if (!id || names[*id].key.after == 0 || moment_ != WriteLog::Moment::present ||
      late_reads.contains(*id))
    return false;
  const auto& cases = late_reads.set(*id, tests.cases_of(*id));
  for (std::size_t i = 1; i < cases.size(); ++i)
    names.use(cases[i].guard);  // the log has used the first
  return true;
}

/// Unlike a class test, a test for null can be a fact, which then decides the select that has this guard.
void Translation::note_null_test(Formula guard) {
  const guard::FormulaNode n = terms_.node(guard);
  const guard::Symbol* atom = n.kind == guard::FormulaKind::symbol ? bools_[n.a].atom : nullptr;
  if (atom != nullptr && atom->fact.form == guard::Fact::Form::among &&
      view_.signature.kinds.minus(view_.terms[atom->fact.a].kinds, atom->fact.b) ==
          guard::kOnlyNull)
    bools_.edit(n.a).is_null_test = true;
}

void Translation::add(const guard::Term& term) {
  const auto t = static_cast<guard::TermId>(references_.size());
  NameTable::Cases cases;
  switch (term.form) {
    case guard::Term::Form::object:
      return references_.push_back(
          names.object(semantics::deferred::location_of(view_, t), term.kinds));
    case guard::Term::Form::parameter:
      return references_.push_back(names.parameter(term.place.access->slot));
    case guard::Term::Form::read:
      return references_.push_back(std::get<NameId>(read(term.place, nullptr)));
    case guard::Term::Form::select: break;
  }
  for (const auto& [when, one] : *term.cases) {
    note_null_test(when);
    translate({false, when.node()});
    const Formula guard = image(when);
    cases.push_back({guard, reference(one)});
  }
  references_.push_back(
      std::get<NameId>(elements.read_over_writes(names.select(std::move(cases)))));
}

void Translation::add(const guard::Symbol& symbol) {
  if (symbol.form == guard::Symbol::Form::atom) return bools_.push_back({.atom = &symbol});
  const Content own = symbol.form == guard::Symbol::Form::read
                          ? read(symbol.place, &symbol.value)
                          : names.value(names.parameter(symbol.value));
  if (const auto* f = std::get_if<Formula>(&own)) return bools_.push_back({*f});
  numbers_.push_back(std::get<NumberTerm>(own));
}

void Translation::add(const guard::Write& write) {
  using enum guard::Write::Cause;
  if (write.cause == element) {
    first_part_ = std::min(first_part_, writes_.size());
    return writes_.push_back(0);
  }
  const NameId place = place_of(write.place);
  const Content content = value(write.value);
  // A constant has had its content from the start, and an allocated object the default values.
  if (write.cause == program ||
      (names.is_allocated(names[place].key.base) && content != names.default_of(place)))
    log.write(place, content, event_, write.cause == program ? write.place.base : guard::kNullTerm);
  writes_.push_back(log.last(place));
}

void Translation::add(const guard::Element& element) {
  const NumberTerm index = std::get<NumberTerm>(value(Content(element.index)));
  const NameId place = place_of(element.place, index);
  if (element.is_write) {
    log.write(place, value(element.value), event_, element.place.base);
    for (std::size_t w = std::exchange(first_part_, guard::kAbsent); w < writes_.size(); ++w)
      writes_.edit(w) = log.last(place);
    return;
  }
  // The read takes the place of its case for each element.
  const auto own = [&] {
    const Content found = log.read(place, writes_[element.place.after], moment_, nullptr);
    note_late_read(found);
    return found;
  };
  if (const auto* t = std::get_if<guard::TermId>(&element.value)) {
    if (view_.terms[*t].cases && names[references_[*t]].key.form == Name::Form::select)
      references_.edit(*t) = std::get<NameId>(own());
  } else if (const auto* f = std::get_if<Formula>(&element.value)) {
    if (is_translated({false, f->node()})) return;
    const Formula found = std::get<Formula>(own());
    images_.set(guard::NodeRef{false, f->node()}, f->negated() ? !found : found);
  } else if (const NumberTerm n = std::get<NumberTerm>(element.value);
             !n.is_literal() && !is_translated({true, n.node()})) {
    images_.set(guard::NodeRef{true, n.node()}, own());
  }
}

void Translation::add(const guard::Literal& literal) {
  if (event_ == events_.size() || events_[event_].added != literal.formula) return;
  add_test(event_++);
  if (event_ >= basis_.events)
    checkpoints_.push_back({{link_ + 1, event_}, journal_.mark(), first_part_});
}

void Translation::add_test(std::size_t event) {
  const semantics::Event& e = events_[event];
  const semantics::Location left = e.left.location();
  subjects_.push_back(left.is_symbolic() ? names.simplest(references_[left.index()])
                                         : names.object(left, guard::kNoKind));
  if (tests.has_fact_for(event)) return;
  ShownTests::Test test{event, std::get<Formula>(value(Content(e.added)))};
  if (e.kind == semantics::Event::Kind::equality || e.kind == semantics::Event::Kind::null_check)
    test.left = subjects_.back();
  const std::optional<NameId> gone = tests.add(test);
  if (gone && terms_.node(e.added).kind != guard::FormulaKind::conjunction) {
    images_.set({false, e.added.node()}, guard::constant(!e.added.negated()));
    log.forget(*gone);
  }
  if (is_decision(e)) add_holders(event);
  if (is_first_ && link_ < view_.links.size())
    add_decided_aliases(event, tests.late_read_in(test.formula) ? OpenAliases::Test::of_late_read
                                                                : OpenAliases::Test::other);
}

/// A reference that the test has equated with a plain one appears in this test only, and so needs no short name.
void Translation::add_holders(std::size_t event) {
  const semantics::Event& e = events_[event];
  for (const HeldValue& held : held_values(source_.program(), terms_, e)) {
    if (held.variable == nullptr) continue;
    const auto note = [&](auto& holders, const auto& key) {
      if (holders.contains(key) || !source_.is_users(e.where)) return;
      if (std::string stem = stem_of(source_, *held.variable); !stem.empty())
        holders.set(key, Holder{std::move(stem), event});
    };
    if (const auto* r = std::get_if<semantics::Reference>(&held.value)) {
      if (!r->is_certain() || !r->location().is_symbolic()) continue;
      const NameId id = names.simplest(references_[r->location().index()]);
      if (!names[id].is_plain) note(holders_of_references, id);
    } else if (const NumberTerm t = std::get<NumberTerm>(held.value);
               !t.is_literal() && terms_.node(t).kind != guard::NumberKind::symbol) {
      const NumberTerm number = std::get<NumberTerm>(value(Content(t)));
      if (has_many_operands(terms_, number)) note(holders_of_numbers, number.node());
    }
  }
}

void Translation::add_decided_aliases(std::size_t event, OpenAliases::Test test) {
  const bool is_last = link_ + 1 == view_.links.size();
  const auto& newest = is_last ? trace_.newest : view_.links[link_ + 1]->before;
  for (const OpenAliases::Pair pair : aliases_.wanted(test)) {
    const NameId a = names.simplest(references_[pair.read]);
    const NameId b = names.simplest(references_[pair.written]);
    // A difference between names behind writes would be no easier to read than the test.
    const Formula same =
        names[a].is_plain && names[b].is_plain ? names.equation(a, b) : guard::no();
    if (!same.is_constant()) {
      const auto is_same = aliases_.decide(pair, newest);
      if (!is_same) continue;
      tests.add_alias({event, *is_same ? same : !same, a});
    }
    aliases_.close(pair);
  }
  view_.follow(trace_);
}

Content Translation::value(const semantics::Value& v) {
  if (const auto* f = std::get_if<Formula>(&v)) return value(Content(*f));
  if (const auto* t = std::get_if<NumberTerm>(&v)) return value(Content(*t));
  const semantics::Location l = std::get<semantics::Reference>(v).location();
  return l.is_symbolic() ? reference(static_cast<guard::TermId>(l.index()))
                         : names.object(l, guard::kNoKind);
}

Content Translation::value(const Content& v) {
  if (const auto* t = std::get_if<guard::TermId>(&v)) return reference(*t);
  if (const auto* f = std::get_if<Formula>(&v)) {
    translate({false, f->node()});
    const Formula shown = image(*f);
    const bool has_cases = terms_.node(shown).kind == guard::FormulaKind::conjunction;
    return has_cases ? elements.read_over_writes(shown) : shown;
  }
  const NumberTerm t = std::get<NumberTerm>(v);
  if (!t.is_literal()) translate({true, t.node()});
  return image(t);
}

/// Constants and symbols need no entry in `images_`.
[[gnu::flatten]] bool Translation::is_translated(guard::NodeRef n) const {
  if (n.is_number)
    return terms_.number_node(n.index).kind == guard::NumberKind::symbol || images_.contains(n);
  const guard::FormulaKind kind = terms_.node(n.index).kind;
  return (kind != guard::FormulaKind::conjunction && !guard::compares(kind)) || images_.contains(n);
}

void Translation::translate(guard::NodeRef root) {
  if (is_translated(root)) return;
  guard::post_order(
      terms_, root, stack_, [&](guard::NodeRef n) { return is_translated(n); },
      [&](guard::NodeRef n) {
        images_.set(n, n.is_number ? Content(rebuilt(terms_.number_term(n.index)))
                                   : rebuilt(Formula::from_code(n.index << 1U)));
      });
}

Formula Translation::image(Formula f) {
  const guard::FormulaNode n = terms_.node(f);
  if (n.kind == guard::FormulaKind::truth || n.kind == guard::FormulaKind::pick) return f;
  Formula shown;
  if (n.kind != guard::FormulaKind::symbol) {
    shown = std::get<Formula>(names.use(images_.at({false, f.node()})));
  } else if (const guard::Symbol* atom = bools_[n.a].atom; atom == nullptr) {
    shown = std::get<Formula>(names.use(bools_[n.a].value));
  } else if (const NameId a = reference(atom->fact.a); atom->fact.form == guard::Fact::Form::same) {
    shown = names.same(a, reference(atom->fact.b), &atom->value);
  } else if (bools_[n.a].is_null_test) {
    shown = !names.same(a, NameTable::kNull);
  } else {
    shown = names.among(a, atom->fact.b, &atom->value);
  }
  return f.negated() ? !shown : shown;
}

NumberTerm Translation::image(NumberTerm t) {
  if (t.is_literal()) return t;
  const guard::NumberNode& n = terms_.node(t);
  return std::get<NumberTerm>(names.use(
      n.kind == guard::NumberKind::symbol ? numbers_[n.symbol] : images_.at({true, t.node()})));
}

Formula Translation::rebuilt(Formula f) {
  const guard::FormulaNode n = terms_.node(f);
  if (n.kind == guard::FormulaKind::conjunction) {
    const Formula left = image(n.left_child()), right = image(n.right_child());
    return left == n.left_child() && right == n.right_child() ? f : terms_.both(left, right);
  }
  const NumberTerm left = image(n.left), right = image(n.right);
  return left == n.left && right == n.right ? f : guard::comparison_of(terms_, n.kind, left, right);
}

NumberTerm Translation::rebuilt(NumberTerm t) {
  const guard::NumberNode n = terms_.node(t);
  Formula condition = image(n.condition);
  if (const auto known = ranges.value(condition)) condition = guard::constant(*known);
  const NumberTerm left = image(n.left), right = image(n.right);
  // A test may reach an operand through this term without using it again, and its equation is then late.
  names.use(left);
  names.use(right);
  if (condition != n.condition || left != n.left || right != n.right)
    t = guard::rebuilt(terms_, n, condition, {left, right});
  if (n.kind == guard::NumberKind::if_then_else)
    return std::get<NumberTerm>(elements.read_over_writes(t));
  // A counter stays one addition, however often it is incremented.
  const auto sum = is_sum(terms_, t) ? sum_of(terms_, t) : std::nullopt;
  if (!sum || !sum->is_shorter() || sum->parts.size() > 1) return t;
  const NumberTerm constant = literal_like(t, sum->constant);
  if (sum->parts.empty()) return constant;
  return sum->parts[0].times == 1 ? terms_.add(constant, sum->parts[0].term) : t;
}

}  // namespace heapsum::report
