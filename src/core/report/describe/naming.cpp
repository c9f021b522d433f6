// SPDX-License-Identifier: Apache-2.0
// Names of objects and unknowns. Formulas are in formula_text.cpp.
#include <heapsum/report/describe/naming.hpp>

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/fresh_target.hpp>
#include <heapsum/semantics/input_heap.hpp>

#include "simplify/simple_path.hpp"

namespace heapsum::report {

using semantics::AccessPathPtr;
using semantics::Location;

namespace {

/// "List-get-call", "List-get-call#2"
std::string after_call(const std::string& what, std::uint32_t number) {
  return number == 1 ? what : fmt::format("{}#{}", what, number);
}
constexpr std::size_t kMostRepeated = 6;  // beyond, this.head.next.next… is this.head.next{7}
}  // namespace

std::string name_of_call(std::size_t number, const std::string& method) {
  return fmt::format("call {} of {}", number, method);
}

Naming::Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c)
    : Naming(source, terms, c, nullptr, nullptr) {}

Naming::Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c,
               SimplePath& simple, Words& words)
    : Naming(source, terms, c, &simple, &words) {}

Naming::Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c,
               SimplePath* simple, Words* words)
    : program_(source.program()),
      terms_(terms),
      config_(c),
      source_(source),
      simple_(simple),
      own_words_(words == nullptr ? std::make_unique<Words>() : nullptr),
      words_(words == nullptr ? *own_words_ : *words) {
  for (std::size_t i = 0; i < c.inputs.references.size(); ++i)
    references_[c.inputs.references[i].choice] = i;
  for (std::size_t i = 0; i < c.inputs.term_names.size(); ++i) {
    const semantics::TermName& named = c.inputs.term_names[i];
    if (const auto* t = std::get_if<guard::NumberTerm>(&named.term)) {
      integer_names_.emplace(*t, named.name);
    } else {
      formula_names_.emplace(std::get<guard::Formula>(named.term), named.name);
    }
  }
  values_ = source.values_of(*this);
  // Short names are numbered in the order of their use.
  if (!is_deferred()) name_inputs();
  for (std::size_t i = 0; i < c.heap.input_count(); ++i)
    if (const auto& kind = c.heap[Location::input(i)].kind) kinds_[kind->choice] = i;
}

const guard::Settled& Naming::settled() const {
  if (!settled_) settled_.emplace(terms_, config_.path);
  return *settled_;
}

guard::Formula Naming::at_end(guard::Formula f) const {
  if (simple_ == nullptr || f.is_constant()) return f;
  if (const auto known = settled().value(f)) return guard::constant(*known);
  return std::get<guard::Formula>(simple_->at_end(f));
}

guard::NumberTerm Naming::at_end(guard::NumberTerm t) const {
  return simple_ == nullptr ? t : std::get<guard::NumberTerm>(simple_->at_end(t));
}

AccessPathPtr Naming::name_of(Location symbolic) const {
  return simple_ != nullptr ? simple_->path_of(symbolic)
                            : config_.inputs.symbolic[symbolic.index()].name;
}

AccessPathPtr Naming::name_of(guard::Formula symbol) const {
  return simple_ != nullptr ? simple_->path_of(symbol)
                            : config_.inputs.bools[terms_.node(symbol).a].name;
}

AccessPathPtr Naming::name_of(guard::NumberTerm symbol) const {
  return simple_ != nullptr ? simple_->path_of(symbol)
                            : config_.inputs.ints[terms_.node(symbol).symbol].name;
}

void Naming::name_inputs() const {
  const semantics::Config& c = config_;
  std::map<std::string, int> used;
  const auto classes_at = classes_by_name();
  for (std::size_t i = 0; i < c.heap.input_count(); ++i) {
    const AccessPathPtr& name = c.heap.input(Location::input(i)).name;
    std::string text = name ? path(name) : fmt::format("object #{}", i + 1);
    // One field may lead to different objects in different heaps, discovered one after the other.
    // Or it may be an object of one class or of another.
    if (name && classes_at.at(name.get()).size() > 1)
      text += fmt::format(" ({})", class_of(Location::input(i)));
    if (const int before = used[text]++; before > 0) text += fmt::format(" ({})", before + 1);
    input_names_.push_back(std::move(text));
  }
}

/// Of which classes there are objects that were discovered at a name.
std::map<const semantics::AccessPath*, std::set<syntax::ClassId>> Naming::classes_by_name() const {
  std::map<const semantics::AccessPath*, std::set<syntax::ClassId>> all;
  for (std::size_t i = 0; i < config_.heap.input_count(); ++i)
    if (const Location l = Location::input(i); config_.heap.input(l).name)
      all[config_.heap.input(l).name.get()].insert(config_.heap[l].of);
  return all;
}

std::vector<syntax::ClassId> Naming::classes(Location l) const {
  const auto possible = config_.heap.classes(l);
  std::vector<syntax::ClassId> all;
  for (std::uint32_t i = 0; i < possible.size(); ++i)
    if (possible.size() == 1 || settled().may_pick(config_.heap[l].kind->choice, i))
      all.push_back(possible[i]);
  return all;
}

std::string Naming::type(syntax::ClassId of) const { return source_.class_name(of); }

std::string Naming::class_of(Location l) const {
  std::vector<std::string> names;
  for (const syntax::ClassId of : classes(l)) names.push_back(type(of));
  return fmt::format("{}", fmt::join(names, " | "));
}

const Naming::PathText& Naming::text_at(const semantics::AccessPath& p) const {
  if (const PathText* known = words_.paths.find(&p)) return *known;
  const auto add = [&](const semantics::AccessPath& hop) -> const PathText& {
    return words_.paths.set(&hop, is_deferred() ? derived(hop) : extended(hop));
  };
  std::vector<const semantics::AccessPath*> hops;
  for (const auto* at = p.base.get(); at != nullptr && !words_.paths.contains(at);
       at = at->base.get())
    hops.push_back(at);
  for (auto hop = hops.rbegin(); hop != hops.rend(); ++hop) add(**hop);
  return add(p);
}

std::string Naming::path(const AccessPathPtr& p) const {
  if (!p) return {};
  const PathText& found = text_at(*p);
  if (found.visibility == Visibility::internal) ++internals_shown_;
  return text(found);
}

std::string Naming::boolean(const AccessPathPtr& p, bool holds) const {
  std::string name = path(p);
  if (holds) return name;
  if (words_.paths.at(p.get()).visibility != Visibility::equation) return "not " + std::move(name);
  return name.insert((!p->base ? words_.paths.at(p.get()).operator_at : name.rfind(" = ")) + 1,
                     "!");
}

bool Naming::is_internal(guard::Formula f) const {
  if (!source_.has_generated_parts()) return false;
  const std::size_t before = internals_shown_;
  static_cast<void>(formula(f));
  return internals_shown_ != before;
}

bool Naming::is_internal(const semantics::Event& e) const {
  if (!source_.has_generated_parts()) return false;
  if (e.kind != semantics::Event::Kind::choice && values_->is_bookkeeping(e.where)) return true;
  AccessPathPtr name = e.left.origin();
  if (e.kind == semantics::Event::Kind::choice) {
    name = config_.inputs.references[e.reference].name;
  } else if (const Location l = e.left.location(); e.left.is_certain() && l.is_symbolic()) {
    name = name_of(l);
  } else if (e.left.is_certain() && l.is_input()) {
    name = config_.heap.input(l).name;
  }
  return !path(name).empty() && words_.paths.at(name.get()).visibility != Visibility::shown;
}

/// The path one hop further, where the way to it is known already.
Naming::PathText Naming::extended(const semantics::AccessPath& p) const {
  if (p.statics) return {{}, {}, 0};
  if (p.number > 0) return {fmt::format("object@{}", p.number), {}, 0};
  if (p.call > 0) return {after_call(program_[p.owner].name, p.call), {}, 0};
  if (p.constant) return {program_.constants[*p.constant].literal, {}, 0};
  if (!p.base) {
    const std::string& root = program_[program_.entry].local_names[p.root.index()];
    return {source_.variable_name(root), {}, 0};
  }
  std::string field = syntax::field_name(program_, p.owner, p.field);
  if (const auto hop = p.base->call == 0 ? values_->hop(p) : std::nullopt) {
    if (const auto* whole = std::get_if<PathText>(&*hop)) return *whole;
    field = std::get<std::string>(*hop);
  }
  const PathText& before = words_.paths.at(p.base.get());
  if (p.base->statics) return {field, {}, 0};
  if (field.starts_with('[')) return {text(before) + field, {}, 0};
  if (values_->is_library_field(p)) words_.library_fields.push_back(text(before) + '.' + field);
  if (before.field == field) return {before.start, field, before.times + 1};
  return {text(before), std::move(field), 1};
}

[[gnu::flatten]] std::string Naming::text(const PathText& p) {
  if (p.field == kCall) return name_of_call(p.times, p.start);
  const std::size_t times = p.times > kMostRepeated ? 1 : p.times;
  constexpr std::size_t kRoom = 12;  // for what callers often add, such as " != null"
  std::string all;
  all.reserve(p.start.size() + times * (1 + p.field.size()) + kRoom);
  all += p.start;
  for (std::size_t i = 0; i < times; ++i) (all += '.') += p.field;
  if (times < p.times) ((all += '{') += std::to_string(p.times)) += '}';
  return all;
}

std::string Naming::object(Location l) const {
  if (l.is_null()) return "null";
  if (l.is_uninitialised()) return "?";
  if (l.is_symbolic()) return symbolic(config_.inputs.symbolic[l.index()]);
  if (std::string value = values_->literal(l); !value.empty()) return value;
  if (!l.is_input()) return fmt::format("new {} #{}", type(config_.heap[l].of), l.index() + 1);
  if (is_deferred() && l.index() < semantics::given_inputs(program_))
    return path(config_.heap.input(l).name);
  if (input_names_.empty()) name_inputs();
  return input_names_[l.index()];
}

/// Where it stands, as it holds the same object wherever it was copied to; and what is known of it.
std::string Naming::symbolic(const semantics::SymbolicReference& s) const {
  if (s.known == semantics::SymbolicReference::Known::all) return object(s.location);
  const bool may_be_null = s.known == semantics::SymbolicReference::Known::nothing;
  return fmt::format("{} ({}some {})", path(s.name), may_be_null ? "null or " : "", type(s.of));
}

std::string Naming::operand(const semantics::Reference& r) const {
  if (r.is_certain() && r.location().is_symbolic()) return path(name_of(r.location()));
  // In `equiv`, an event may be about an object that the other version allocated.
  if (r.is_certain() && r.location().is_object() && !r.location().is_input() &&
      r.location().index() >= config_.heap.made_count())
    return {};
  if (r.is_certain()) return object(r.location());
  return r.origin() ? path(r.origin()) : std::string();
}

bool is_fresh_target(const syntax::Program& program, const semantics::Config& c,
                     const semantics::InputReference& r, Location l) {
  if (!l.is_input() || !c.heap.input(l).name) return false;
  const AccessPathPtr& name = c.heap.input(l).name;
  // A reference has a location for each family of classes, and these share its name.
  if (!name->base || name->base != r.name->base || name->field != r.name->field ||
      name->owner != r.name->owner)
    return name == r.name;
  if (!syntax::has_length(program, c.heap[l].of)) return true;
  for (std::size_t i = 0; c.inputs.references[i].choice != r.choice; ++i) {
    const semantics::InputReference& earlier = c.inputs.references[i];
    if ((name != r.name || earlier.name == name) && std::ranges::count(*earlier.targets, l) > 0)
      return false;
  }
  return true;
}

bool Naming::is_fresh_target(const semantics::InputReference& r, Location l) const {
  return report::is_fresh_target(program_, config_, r, l);
}

/// How many of the targets are objects that were or would have been discovered here: one a class.
std::size_t Naming::fresh_targets(const semantics::InputReference& r) const {
  return static_cast<std::size_t>(
      std::count_if(r.targets->begin(), r.targets->end(),
                    [&](Location l) { return l.is_uninitialised() || is_fresh_target(r, l); }));
}

std::string Naming::pick(std::size_t reference, std::uint32_t target, bool picked) const {
  const semantics::InputReference& r = config_.inputs.references[reference];
  const std::string name = path(r.name);
  const Location at = (*r.targets)[target];
  // Null or not; which object was left open, or decided later.
  if (at.is_uninitialised()) return fmt::format("{} {} null", name, picked ? "!=" : "=");
  // The new object was discovered here, so its name is the unknown's own.
  const bool fresh = is_fresh_target(r, at);
  const char* verb = picked ? "is" : "is not";
  if (fresh && fresh_targets(r) > 1)
    return fmt::format("{} {} a fresh {}", name, verb, type(config_.heap[at].of));
  if (fresh) return fmt::format("{} {} fresh", name, verb);
  return fmt::format("{} {} {}", name, picked ? "=" : "!=", object(at));
}

}  // namespace heapsum::report
