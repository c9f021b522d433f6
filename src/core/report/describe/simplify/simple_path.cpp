// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/simple_path.hpp"

#include <algorithm>
#include <set>

#include <heapsum/semantics/breadth_first.hpp>

namespace heapsum::report {

using guard::Content;
using semantics::AccessPathPtr;
using semantics::Location;

SimplePath::SimplePath(const FrontEnd& source, const semantics::Machine& machine)
    : source_(source),
      program_(machine.program()),
      view_(machine.oracle().traces()->view()),
      passes_(source, machine) {}

void SimplePath::follow(const semantics::Config& ended) {
  ended_ = &ended;
  pass_ = &passes_.follow(ended);
  for (; paths_.size() > passes_.kept().names; paths_.pop_back())
    if (paths_.back() && !late_names_.empty()) late_names_.erase(paths_.back().get());
}

void SimplePath::add_heap(semantics::deferred::Expansion& shown) {
  view_.follow(shown.state.trace);
  pass_->add_rest();
  add_private_fields();
  name_objects(shown);
}

/// Adds the allocated objects that the writes, the result or a select lead to.
void SimplePath::add_private_fields() {
  if (ended_->heap.made_count() == 0) return;
  const NameTable& names = pass_->names;
  semantics::BreadthFirst<NameId> reached;
  const auto reach = [&](const Content& v) {
    const auto* id = std::get_if<NameId>(&v);
    if (id != nullptr && (names.is_allocated(*id) || names[*id].key.form == Name::Form::select))
      reached.reach(*id);
  };
  // The JDK's static fields lead to tables of hundreds of elements.
  const auto is_shown = [&](const Name& place) {
    return !source_.field_name(place.owner, place.slot).empty();
  };
  std::uint32_t scanned = 0;
  const auto scan_writes = [&] {
    while (scanned < pass_->log.size())
      if (const WriteLog::Write& write = pass_->log[++scanned];
          !write.is_hidden && is_shown(names[write.place]))
        reach(write.value);
  };
  scan_writes();
  for (const guard::TermId select : view_.selects) reach(pass_->name_of(select));
  if (!std::holds_alternative<semantics::Unread>(ended_->outcome().value))
    reach(pass_->value(ended_->outcome().value));
  reached.walk([&](NameId id, std::size_t) {
    if (names.is_allocated(id)) {
      add_fields_of(names[id].location);
      return scan_writes();
    }
    for (const auto& one : names.cases(id)) reach(one.value);
  });
}

void SimplePath::add_fields_of(Location l) {
  using namespace semantics::deferred;
  NameTable& names = pass_->names;
  const semantics::Object& object = ended_->heap[l];
  const NameId holder = names.object(l, guard::kNoKind);
  const guard::TermId term = term_at(view_, l);
  const auto is_in_log = [&](std::size_t f) {
    return term != guard::kAbsent &&
           is_published(view_, term,
                        field_id(program_, view_.signature, object.of, syntax::FieldSlot(f)));
  };
  std::size_t end = object.fields.size();
  bool is_private_array = syntax::is_array(program_, object.of) && end > 1;
  for (std::size_t f = 1; is_private_array && f < end; ++f) is_private_array = !is_in_log(f);
  for (std::size_t f = 0; f < (is_private_array ? 1 : end); ++f) {
    if (!syntax::has_slot(program_, object.of, syntax::FieldSlot(f)) || is_in_log(f)) continue;
    const Content value = pass_->value(object.fields[f]);
    const NameId place = names.field(holder, object.of, syntax::FieldSlot(f));
    if (value != names.default_of(place)) pass_->log.append(place, value);
  }
  if (!is_private_array) return;
  std::vector<Content> elements;
  for (std::size_t f = 1; f < end; ++f) elements.push_back(pass_->value(object.fields[f]));
  const syntax::FieldSlot first = syntax::element_slot(0);
  const Content fill = names.default_of(names.field(holder, object.of, first));
  for (const auto& [index, value] : pass_->elements.writes_for(elements, fill))
    pass_->log.append(names.field(holder, object.of, first, index), value);
}

/// An object is found at a term that equals no earlier one. So no write has hit that read, and its holder is none whose field
/// was read or written before. `objects` has the names of the earlier objects.
NameId SimplePath::name_in_input(guard::TermId t, const semantics::deferred::Expansion& shown,
                                 const std::vector<NameId>& objects) {
  NameTable& names = pass_->names;
  const NameId own = names.simplest(pass_->name_of(t));
  const guard::Place& place = view_.terms[t].place;
  if (names[own].is_plain || view_.terms[t].form != guard::Term::Form::read) return own;
  const guard::TermId base = unconditional(view_, place.base);
  NameId holder = names.simplest(pass_->name_of(base));
  if (!names[holder].is_plain) {
    std::set<NameId> accessed;
    const guard::TraceView::Log& log = view_.log(place.access->field);
    for (const auto& read : log.reads)
      if (std::get<guard::TermId>(read.value) < t)
        accessed.insert(names.simplest(pass_->name_of(read.place.base)));
    for (guard::WriteId w = place.after; w != guard::kAtEntry; w = view_.before(w))
      accessed.insert(names.simplest(pass_->name_of(view_.write(w).place.base)));
    std::set<NameId> left;
    for (const auto& [when, l] : shown.sets[base])
      if (l.is_input() && l.index() < objects.size() &&
          !accessed.contains(names.simplest(pass_->name_of(shown.terms[l.index()]))))
        left.insert(objects[l.index()]);
    if (left.size() == 1) holder = *left.begin();
  }
  return names.simplest(names.field(holder, *place.access));
}

void SimplePath::name_objects(semantics::deferred::Expansion& shown) {
  std::vector<NameId> objects;
  objects.reserve(shown.terms.size());
  for (const guard::TermId t : shown.terms) objects.push_back(name_in_input(t, shown, objects));
  for (std::size_t i = 0; i < objects.size(); ++i)
    shown.state.heap.put_name(Location::input(i), path(objects[i]));
}

[[gnu::flatten]] void SimplePath::list_lines(std::vector<Line>& all) const {
  const std::vector<ShownTests::Test>& tests = pass_->tests.all();
  const std::vector<std::uint32_t>& carried = pass_->tests.carried_facts();
  all.clear();
  auto fact = carried.begin();
  auto other = static_cast<std::uint32_t>(carried.size());
  const auto add_tests_before = [&](std::size_t event) {
    while (fact != carried.end() || other < tests.size()) {
      const bool is_fact = fact != carried.end() &&
                           (other == tests.size() || tests[*fact].event <= tests[other].event);
      if (tests[is_fact ? *fact : other].event >= event) return;
      const std::uint32_t next = is_fact ? *fact++ : other++;
      all.push_back({Line::Kind::test, next, tests[next].event + 1});
    }
  };
  for (std::uint32_t w = 1; w <= pass_->log.size(); ++w) {
    const WriteLog::Write& write = pass_->log[w];
    if (write.is_hidden) continue;
    add_tests_before(write.events);
    const Content value = written(write);
    all.push_back({Line::Kind::write, w, write.events, value,
                   pass_->names.name_of(value).value_or(NameTable::kNull)});
  }
  add_tests_before(SIZE_MAX);
}

bool SimplePath::is_kept(const Line& line) const {
  const Translation::Sizes kept = passes_.kept();
  return line.kind == Line::Kind::test ? line.index < kept.tests
                                       : line.index <= kept.writes && line.name < kept.names;
}

/// A later test may have equated the value with one that depends on no write.
Content SimplePath::written(const WriteLog::Write& write) const {
  const Content simpler = pass_->names.simplest(write.value);
  const auto name = pass_->names.name_of(simpler);
  const auto* number = std::get_if<guard::NumberTerm>(&simpler);
  const auto* truth = std::get_if<guard::Formula>(&simpler);
  const bool is_plain = name                ? pass_->names[*name].is_plain
                        : number != nullptr ? number->is_literal()
                                            : truth->is_constant();
  return is_plain ? simpler : write.value;
}

[[gnu::flatten]] semantics::Event SimplePath::test(const Line& line) const {
  using Kind = semantics::Event::Kind;
  const NameTable& names = pass_->names;
  const ShownTests::Test& test = pass_->tests.all()[line.index];
  semantics::Event e = passes_.events()[test.event];
  e.forced = false;
  e.added = test.formula;
  const auto atom = names.name_of(test.formula);
  const Name::Key key = atom ? names[*atom].key : Name::Key{};
  if (key.form == Name::Form::same) {
    const bool is_mirrored = test.left == key.detail;
    e.kind = Kind::equality;
    e.result = !test.formula.negated();
    e.left = semantics::Reference(location(is_mirrored ? key.detail : key.base));
    e.right = semantics::Reference(location(is_mirrored ? key.base : key.detail));
    return e;
  }
  if (e.kind == Kind::equality || e.kind == Kind::null_check) e.kind = Kind::branch;
  e.left = semantics::Reference(
      location(key.form == Name::Form::among ? key.base : pass_->subject_of(test.event)));
  e.right = {};
  return e;
}

semantics::deferred::Assignment SimplePath::write(const Line& line) {
  const NameId place = pass_->log[line.index].place;
  // The place has an access path of its own, since that of its content may get a short name.
  path(pass_->names[place].key.base);
  return {new_path(place), shown(line.value)};
}

bool SimplePath::writes_at_symbolic_index() const {
  for (std::uint32_t w = 1; w <= pass_->log.size(); ++w)
    if (!pass_->log[w].is_hidden && !pass_->names[pass_->log[w].place].key.index.is_literal())
      return true;
  return false;
}

Location SimplePath::location(NameId id) const {
  const Name& name = pass_->names[id];
  return name.key.form == Name::Form::object ? name.location : Location::symbolic(id);
}

semantics::Value SimplePath::shown(const Content& v) const {
  if (const auto* id = std::get_if<NameId>(&v)) return semantics::Reference(location(*id));
  if (const auto* f = std::get_if<guard::Formula>(&v)) return *f;
  return std::get<guard::NumberTerm>(v);
}

AccessPathPtr SimplePath::path_of(Location symbolic) {
  return path(static_cast<NameId>(symbolic.index()));
}

AccessPathPtr SimplePath::path_of(const Content& symbol) {
  const auto id = pass_->names.name_of(symbol);
  return id ? path(*id) : nullptr;
}

const AccessPathPtr& SimplePath::path(NameId id) {
  const NameTable& names = pass_->names;
  if (id >= paths_.size()) paths_.resize(names.size());
  const auto lacks_base = [&](NameId at) {
    return names[at].key.form == Name::Form::read && !paths_[names[at].key.base];
  };
  if (paths_[id]) return paths_[id];
  std::vector<NameId> bases;
  for (NameId at = id; lacks_base(at);) at = bases.emplace_back(names[at].key.base);
  const auto add = [&](NameId at) {
    paths_[at] = new_path(at);
    if (!names[at].is_plain) late_names_.emplace(paths_[at].get(), at);
  };
  for (; !bases.empty(); bases.pop_back()) add(bases.back());
  add(id);
  return paths_[id];
}

[[gnu::flatten]] AccessPathPtr SimplePath::new_path(NameId id) const {
  const Name& name = pass_->names[id];
  if (name.location.is_input()) return ended_->heap.input(name.location).name;
  if (name.key.form == Name::Form::parameter && name.key.base != 0) {
    const bool is_bool = std::holds_alternative<guard::Formula>(*name.value);
    const auto& symbols = is_bool ? ended_->inputs.bools : ended_->inputs.ints;
    // The state has its parameters, unless it was cut before them.
    return name.key.detail < symbols.size() ? symbols[name.key.detail].name : nullptr;
  }
  auto made = std::make_shared<semantics::AccessPath>();
  if (name.key.form == Name::Form::parameter) made->root = syntax::LocalSlot(name.key.detail);
  if (name.key.form == Name::Form::read) made->base = paths_[name.key.base];
  made->owner = name.owner;
  made->field = name.slot;
  if (semantics::Derivation how = derivation(id); how.after > 0 || how.form.index() > 0)
    made->derivation = std::make_shared<const semantics::Derivation>(std::move(how));
  return made;
}

semantics::Derivation SimplePath::derivation(NameId id) const {
  const Name::Key& key = pass_->names[id].key;
  switch (key.form) {
    case Name::Form::object: return {semantics::Derivation::Allocated{location(id)}};
    case Name::Form::parameter: break;
    case Name::Form::read:
      if (key.index.is_literal() && key.index.value() >= 0) return {.after = key.after};
      return {semantics::Derivation::Index{key.index}, key.after};
    case Name::Form::same:
      return {semantics::Derivation::Same{location(key.base), location(key.detail)}};
    case Name::Form::select: {
      semantics::Derivation::Select select;
      for (const auto& [when, value] : pass_->names.cases(id))
        select.cases.push_back({when, location(value)});
      return {std::move(select)};
    }
    case Name::Form::among: {
      semantics::Derivation::Among among{location(key.base), {}};
      for (const guard::Kind& kind : view_.signature.kinds[key.detail]) {
        const auto of = kind.is_null() ? std::nullopt : std::optional(syntax::ClassId(kind.of));
        if (among.classes.empty() || among.classes.back() != of) among.classes.push_back(of);
      }
      return {std::move(among)};
    }
  }
  return {};
}

}  // namespace heapsum::report
