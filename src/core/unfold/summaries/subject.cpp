// SPDX-License-Identifier: Apache-2.0
#include "summaries/subject.hpp"

#include <algorithm>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "invariant/level.hpp"
#include "invariant/recursions.hpp"

namespace heapsum::unfold::trees {
namespace {

using syntax::ExprId;
using syntax::MethodId;

template <typename... Kinds>
bool is_one_of(const syntax::Node& node) {
  return (std::holds_alternative<Kinds>(node) || ...);
}

/// The proof runs only the call of the method. So the wrappers around it must be unable to fail, to loop, or to change an object.
void refuse_other_code(const Subject& s, ExprId e, ExprId call) {
  using namespace syntax;
  const Program& program = s.program;
  if (e == call || std::ranges::count(program.assumptions, e) > 0 || is_kept(program, e) ||
      s.task.plan.roles.initializations.contains(e))
    return;
  e = without_identity(program, s.task.plan.roles, e);
  const Node& node = program[e].node;
  const auto* invoke = std::get_if<Invoke>(&node);
  const auto* write = std::get_if<WriteField>(&node);
  const auto* read = std::get_if<ReadField>(&node);
  const auto* holder =
      read != nullptr ? std::get_if<syntax::Variable>(&program[read->object].node) : nullptr;
  if (invoke != nullptr && program[invoke->target].role == Method::Role::wrapper)
    refuse_other_code(s, program[invoke->target].body, call);
  else if (!is_one_of<syntax::Variable, Null, Boolean, Integer, Decimal, Begin, Let, Equal, And>(
               node) &&
           e != program.keeping.attempt && (holder == nullptr || holder->name != "this") &&
           (write == nullptr || !write->of_class ||
            !s.task.plan.roles.initialized.contains(write->slot)))
    refuse("the method has a contract, or other code runs around it");
  for (const ExprId part : children(node)) refuse_other_code(s, part, call);
}

bool is_this(const syntax::Program& program, ExprId object) {
  const auto* variable = std::get_if<syntax::Variable>(&program[object].node);
  return variable != nullptr && variable->name == "this";
}

/// A constructor of the JDK may test its argument, or call the program back for the text of a cause.
bool cannot_fail(const Subject& s, MethodId m, syntax::ClassId made, unsigned depth = 0) {
  using namespace syntax;
  constexpr unsigned kMostDepth = 16;
  const Program& program = s.program;
  const Roles& roles = s.task.plan.roles;
  if (!roles.foreign.contains(m) || depth == kMostDepth) return false;
  return std::ranges::all_of(folded_code(program, roles).parts(program[m].body), [&](ExprId e) {
    const Node& node = program[e].node;
    if (const auto* read = std::get_if<ReadField>(&node))
      return read->of_class || is_this(program, read->object);
    if (const auto* write = std::get_if<WriteField>(&node)) return write->variable == "this";
    if (const auto* call = std::get_if<Invoke>(&node))
      return call->of_class
                 ? roles.printers.contains(call->target)
                 : is_this(program, call->object) &&
                       cannot_fail(s, implementation(program, made, call->target), made, depth + 1);
    if (const auto* jump = std::get_if<Goto>(&node)) return !jump->back;
    if (roles.starts.contains(e)) return roles.initializations.contains(e);
    return is_one_of<syntax::Variable, Null, Boolean, Integer, Text, Begin, Let, Assign, If, Equal,
                     Not, And, Or, Blocks>(node);
  });
}

/// The evaluator skips the operand of a throw. So it may only build an exception and its message, from variables and from fields
/// of the receiver.
/// `made` is the variable that holds the new object, which has the class `of`.
bool only_builds(const Subject& s, ExprId e, std::string_view made, syntax::ClassId of = {}) {
  using namespace syntax;
  const Program& program = s.program;
  const Roles& roles = s.task.plan.roles;
  const Node& node = program[e].node;
  bool is_plain =
      is_one_of<syntax::Variable, Null, Boolean, Integer, Text, New, Begin, Let, Convert>(node);
  if (const auto* read = std::get_if<ReadField>(&node)) is_plain = is_this(program, read->object);
  if (const auto* write = std::get_if<WriteField>(&node)) is_plain = write->variable == made;
  if (const auto* let = std::get_if<Let>(&node))
    return is_one_of<New>(program[let->value].node) && only_builds(s, let->body, let->variable, of);
  if (const auto* call = std::get_if<Invoke>(&node)) {
    const Method& m = program[call->target];
    const bool is_on_new = call->of_class ||
                           is_one_of<New, Let, Invoke>(program[call->object].node) ||
                           (made == "this" && is_this(program, call->object));
    const ClassId built =
        !call->of_class && is_this(program, call->object) ? of : program[call->object].type.of;
    const std::set<MethodId> callees = s.code_of({m.body}).methods;
    const bool builds_exception =
        m.role == Method::Role::constructor && program.throwable &&
        is_subclass(program, m.owner, *program.throwable) &&
        (s.task.plan.roles.foreign.contains(call->target)
             ? cannot_fail(s, call->target, built)
             : !callees.contains(call->target) && only_builds(s, m.body, "this", built));
    is_plain = is_on_new && (builds_exception || roles.printers.contains(call->target) ||
                             roles.boxers.contains(call->target));
  }
  return is_plain && std::ranges::all_of(children(node), [&](ExprId part) {
           return only_builds(s, part, made, of);
         });
}

bool only_builds_exception(const Subject& s, ExprId at) {
  const ExprId operand = std::get<syntax::Throw>(s.program[at].node).value;
  return is_one_of<syntax::New, syntax::Invoke>(s.program[operand].node) &&
         only_builds(s, operand, "");
}

bool is_same_recursion(const Recursion& a, const Recursion& b) {
  return a.method == b.method && a.loop.has_value() == b.loop.has_value() &&
         (!a.loop || a.loop->head == b.loop->head);
}

}  // namespace

void refuse(std::string reason, std::optional<ExprId> where) {
  throw Unproved{Unproved::Kind::misfit, std::move(reason), where};
}

Subject::Subject(TreeTask of, const Limits& limits, Costs& costs)
    : task(std::move(of)),
      program(task.program),
      passes(task.plan.recursions.size()),
      logic(program, task.plan),
      facts(logic, limits, costs),
      keeps(syntax::keeps_invariants(program)) {
  facts.add(logic.name_classes_of_any_object());
  std::erase_if(task.refusals, [&](const auto& refusal) {
    return is_one_of<syntax::Throw>(program[refusal.first].node) &&
           !only_builds_exception(*this, refusal.first);
  });
  drop_facts_with_marks();
  find_method();
  find_tree();
  find_own_fields();
  std::vector<Recursion>& all = task.plan.recursions;
  for (Recursion& r : recursions_under(program, task.plan.roles, method))
    if (std::ranges::none_of(all,
                             [&](const Recursion& known) { return is_same_recursion(known, r); }))
      all.push_back(std::move(r));
  refuse_tangled_loops(all);
}

/// No cell keeps track of a ghost field. Without a fact, the proof only covers more inputs.
void Subject::drop_facts_with_marks() {
  syntax::Roles& roles = task.plan.roles;
  const std::set<syntax::FieldOf> written = code_of({program[program.entry].body}).writes;
  std::set<MethodId> dropped;
  for (const MethodId m : roles.facts) {
    const Code reader = code_of({program[m].body});
    const auto is_written_mark = [&](ExprId e) {
      const std::optional<syntax::FieldOf> read = syntax::field_read_by(program, e);
      return read && *read != syntax::kElements && written.contains(*read) &&
             syntax::field(program, *read).is_ghost;
    };
    if (!reader.writes.empty() || std::ranges::any_of(reader.parts, is_written_mark))
      dropped.insert(m);
  }
  std::erase_if(dropped, [&](MethodId m) {
    return program[m].result.resolved != program[m].parameters[0].type.resolved;
  });
  roles.identities.merge(dropped);
}

void Subject::find_method() {
  if (keeps && program.keeping.assertions.size() != program.assumptions.size())
    refuse("the invariant is also asserted of the result");
  const ExprId at = keeps ? syntax::kept_call(program) : program.after_assuming.value();
  refuse_other_code(*this, program[program.entry].body, at);
  const auto& call = std::get<syntax::Invoke>(program[at].node);
  method = call.of_class ? call.target
                         : syntax::implementation(program, program.entry_owner, call.target);
  code = code_of({program[method].body});
  arguments.push_back(call.of_class ? logic.null : logic.self);
  for (const syntax::Parameter& p : program[method].parameters) {
    arguments.push_back(logic.fresh(p.type.resolved));
    facts.add(logic.is_input(arguments.back(), p.type.resolved));
  }
}

void Subject::find_tree() {
  if (task.plan.links.empty()) refuse("the invariant follows no link");
  for (const auto& [owner, slot] : task.plan.links) links.push_back(&logic.field(owner, slot));
  const syntax::Type type = links[0]->type;
  if (logic.subclasses(type.of).size() != 1 ||
      std::ranges::any_of(links, [&](const Field* f) { return f->type != type; }))
    refuse("the nodes have several classes");
  node = logic.subclasses(type.of)[0];
  if (program.has_this() && syntax::is_subclass(program, program.entry_owner, type.of))
    refuse("the receiver is a node itself");
  Level entry{arguments};
  assume_invariants(logic, recording(logic, entry), arguments);
  for (const Level::Call& call : entry.calls) {
    Expr start = root_of(logic, call);
    while (logic.field_of(start) != nullptr && !is_holder(start.arg(0))) start = start.arg(0);
    const Field* f = logic.field_of(start);
    if (f == nullptr || !is_node(f->type) || (root != nullptr && root != f))
      refuse("the invariant does not start at one root field");
    root = f;
  }
  if (root == nullptr) refuse("the invariant follows no link");
  if (logic.has_end() &&
      !proves(logic.negated(logic.same(logic.end, logic.null)), entry.ends_normally(logic)))
    refuse("the sentinel may be null");
  if (logic.has_end()) facts.add(logic.negated(logic.same(logic.end, logic.null)));
}

void Subject::find_own_fields() {
  of_invariant = code_of(program.assumptions);
  std::vector<syntax::ClassId> holders;
  if (program.has_this()) holders.push_back(program.entry_owner);
  if (program.statics) holders.push_back(*program.statics);
  for (const syntax::ClassId of : holders)
    for (std::size_t i = 0; i < program[of].fields.size(); ++i) {
      const syntax::Field& declared = program[of].fields[i];
      if (declared.is_gap() || declared.is_ghost || declared.type.resolved.is_floating() ||
          (of == program.statics && task.plan.roles.initialized.contains(syntax::FieldSlot(i))))
        continue;
      const Field& f = logic.field(of, syntax::FieldSlot(i));
      if (&f == root || &f == logic.field_of(logic.end) ||
          !(code.reads.contains(id_of(f)) || of_invariant.reads.contains(id_of(f))))
        continue;
      own.push_back({&f, logic.fresh(f.type)});
      // The tests of the invariant are derived under this fact, and later applied to what the method has stored.
      facts.add(is_typed(own.back().at_entry, f.type));
    }
}

Code Subject::code_of(const std::vector<ExprId>& bodies) const {
  const syntax::CallGraph graph = folded_code(program, task.plan.roles);
  Code found;
  for (const ExprId body : bodies) {
    found.parts.insert_range(graph.code(body));
    found.methods.merge(graph.reached(body));
  }
  syntax::FieldUse use = syntax::field_use(program, {found.parts.begin(), found.parts.end()});
  found.reads = std::move(use.reads);
  found.writes = std::move(use.writes);
  return found;
}

bool Subject::is_node(syntax::Type type) const {
  return type.kind == syntax::Type::Kind::object &&
         syntax::is_subclass(program, type.of, links[0]->type.of);
}

bool Subject::is_of_node(const Field& f) const {
  return syntax::is_subclass(program, node, f.owner);
}

bool Subject::is_of_holder(const Field& f) const {
  return f.owner == program.statics ||
         (program.has_this() && syntax::is_subclass(program, program.entry_owner, f.owner));
}

std::optional<std::size_t> Subject::link_number(const Field& f) const {
  const auto at = std::ranges::find(links, &f);
  return at == links.end() ? std::nullopt
                           : std::optional(static_cast<std::size_t>(at - links.begin()));
}

std::optional<std::size_t> Subject::own_number(const Field& f) const {
  const auto at = std::ranges::find(own, &f, &Own::field);
  return at == own.end() ? std::nullopt : std::optional(static_cast<std::size_t>(at - own.begin()));
}

std::vector<syntax::ClassId> Subject::changing_classes() const {
  std::vector all{node};
  if (program.has_this()) all.push_back(program.entry_owner);
  if (program.statics) all.push_back(*program.statics);
  return all;
}

Expr Subject::is_box(const Expr& value) {
  Exprs cases;
  for (const auto& [boxer, slot] : task.plan.roles.boxers)
    cases.push_back(logic.has_tag(value, program[boxer].owner, guard::Kind::Origin::allocated));
  return logic.any(cases);
}

Expr Subject::is_typed(const Expr& value, syntax::Type type) {
  if (type.is_number()) return logic.is_input(value, type);
  if (type.kind != syntax::Type::Kind::object || is_node(type)) return logic.yes;
  if (logic.size_of_enum(type) || is_key(type)) return logic.is_input(value, type);
  return logic.either(logic.is_input(value, type),
                      logic.both(is_box(value), logic.has_type(value, type)));
}

Answer Subject::check(const Exprs& assumptions) {
  const Answer answer = facts.check(assumptions);
  if (answer == Answer::unknown && facts.is_stopped())
    throw Unproved{Unproved::Kind::limit, "it reached its limit"};
  return answer;
}

bool Subject::proves(const Expr& claim, const Expr& given) {
  const Expr breach = logic.both(given, logic.negated(claim));
  return is(breach, logic.no) || check({breach}) == Answer::unsat;
}

}  // namespace heapsum::unfold::trees
