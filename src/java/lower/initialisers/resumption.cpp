// SPDX-License-Identifier: Apache-2.0
#include "resumption.hpp"

#include <algorithm>
#include <limits>

#include <fmt/format.h>

#include <heapsum/syntax/each_child.hpp>

#include "body/flow.hpp"
#include "java/answer_list.hpp"
#include "made/literals.hpp"
#include "models/graft.hpp"
#include "statements.hpp"

namespace heapsum::lower {

namespace {

using classfile::Opcode;
using syntax::ExprId;

// The exception that carries a path from something unsupported to the end of the statement.
constexpr std::string_view kSkip = "heapsum/SkippedStatement";

// `running!` counts the resumable initializers that run, and the input chooses the side of the fork.
constexpr std::string_view kSkipIfRunning =
    R"((if (or (({#started} $ {static #started running! I}) = 0) ({#started} $ {input #started ends Z}))
      INNER else (throw (new {heapsum/SkippedStatement}))))";
constexpr std::string_view kRunning =
    R"((begin ({#started} $ {static #started running! I} := (({#started} $ running!) + 1))
      (try (try INNER (finally ({#started} $ running! := (({#started} $ running!) - 1))))
        (catch {heapsum/SkippedStatement} skipped (unsupported "a class initializer")))))";

std::vector<ExprId> expressions_of(const syntax::Program& program, syntax::MethodId id) {
  std::vector<ExprId> all{program[id].body};
  for (std::size_t i = 0; i < all.size(); ++i)
    syntax::each_child(program[all[i]].node, [&](ExprId child) { all.push_back(child); });
  return all;
}

bool may_be_unsupported(const classfile::Instruction& i) {
  return i.opcode == Opcode::getstatic ||
         classfile::is_within(i.opcode, Opcode::invokevirtual, Opcode::invokedynamic);
}

}  // namespace

Job Resumption::with_handlers(const Job& job) {
  const Klass& of = *job.place.owner;
  if (!job.is_initialiser || !world_.fields.passes_over()) return job;
  if (classfile::is_of_the_runtime(of.name)) return of_jdk_.emplace(job.id, of.name), job;
  auto made = planned(job);
  if (!made || world_.hierarchy.find(std::string(kThrowable)).file == nullptr) return job;
  add_skip_class();
  Job instead = job;
  instead.place.method = &initialisers_.emplace_back(*std::move(made)).method;
  return instead;
}

/// Returns nothing if no statement needs a handler.
std::optional<Resumption::Initialiser> Resumption::planned(const Job& job) {
  const std::vector<std::size_t> starts = statement_starts(job.place);
  Initialiser made{job.place.owner, job.id, *job.place.method};
  classfile::Code& code = *made.method.code;
  if (code.length + 2 * starts.size() > std::numeric_limits<classfile::Pc>::max()) return {};
  for (std::size_t n = 0; n + 1 < starts.size(); ++n) {
    const auto first = code.instructions.begin() + static_cast<std::ptrdiff_t>(starts[n]);
    const auto end = code.instructions.begin() + static_cast<std::ptrdiff_t>(starts[n + 1]);
    if (std::none_of(first, end, may_be_unsupported)) continue;
    const auto handler = static_cast<classfile::Pc>(code.length++);
    const classfile::Pc next = end->pc;
    code.handlers.insert(code.handlers.begin(), {first->pc, next, handler, kSkip});
    code.instructions.push_back({handler, Opcode::pop, classfile::NoOperand{}});
    code.instructions.push_back(
        {static_cast<classfile::Pc>(code.length++), Opcode::goto_, classfile::Branch{next}});
    made.statements.push_back({starts[n], starts[n + 1], handler});
  }
  if (made.statements.empty()) return {};
  return made;
}

void Resumption::add_skip_class() {
  if (world_.classes.has(std::string(kSkip))) return;
  const Classes::Reached& above = world_.classes.reach(std::string(kThrowable));
  const Klass& skip =
      world_.hierarchy.add(made_class(*above.klass->file, std::string(kSkip), kThrowable));
  world_.classes.reach(skip.name).as.never_as = {"Object", above.as.name};
}

void Resumption::finish_alone(syntax::MethodId id, const MethodPlace* code) {
  add_skip_class();
  if (!initialisers_.empty() && initialisers_.back().id == id) prepare(initialisers_.back());
  initialisers_.clear();
  if (code != nullptr && code->method->code) {
    for (const classfile::Instruction& i : code->method->code->instructions)
      if (i.opcode == Opcode::getstatic)
        if (const auto field = world_.hierarchy.field(field_of(*code->owner->file, i)))
          add_guards(*field->owner);
    wrap(id, [&](ExprId e) { return guard_of(world_.program[e].node); });
  }
  let_skip(id);
}

/// A body that reads a field may be lowered before the initializer that may lose it.
void Resumption::add_guards(const Klass& of) {
  if (classfile::is_of_the_runtime(of.name) || !guarded_.insert(&of).second) return;
  const auto place = world_.hierarchy.method(of.name, "<clinit>", "()V");
  if (!place || place->owner != &of || !place->method->code || world_.hierarchy.verify(*place))
    return;
  if (const auto initialiser = planned({*place, {}})) forgetting(*initialiser);
}

void Resumption::finish() {
  if (initialisers_.empty()) return;
  syntax::Program& program = world_.program;
  for (std::size_t i = 0; i < program.methods.size(); ++i)
    named_[program.methods[i].name].emplace_back(i);
  std::set<syntax::MethodId> reached;
  std::vector<const Initialiser*> resumed;
  for (const Initialiser& initialiser : initialisers_) {
    const std::vector<syntax::MethodId> all = reached_from(initialiser.id);
    if (!all.empty()) resumed.push_back(&initialiser);
    reached.insert(all.begin(), all.end());
  }
  for (const Initialiser* initialiser : resumed) prepare(*initialiser);
  for (std::size_t id = 0; !guards_.empty() && id < program.methods.size(); ++id)
    wrap(syntax::MethodId(id), [&](ExprId e) { return guard_of(program[e].node); });
  for (const syntax::MethodId id : reached)
    if (!deferred_.contains(id)) let_skip(id);
}

/// Returns the methods that `start` may call, if one of them can end a path as unsupported.
std::vector<syntax::MethodId> Resumption::reached_from(syntax::MethodId start) {
  const syntax::Program& program = world_.program;
  std::vector<syntax::MethodId> all{start};
  std::set<std::string_view> names;
  bool may_end = false;
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const ExprId e : expressions_of(program, all[i])) {
      may_end |= std::holds_alternative<syntax::Unsupported>(program[e].node);
      const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
      if (call != nullptr && names.insert(call->method).second)
        std::ranges::copy(named_[call->method], std::back_inserter(all));
    }
  return may_end ? all : std::vector<syntax::MethodId>{};
}

/// Returns the code that forgets what a statement may change, by the label of its handler. In a store, only the class's own
/// fields can be guarded before they are read.
std::map<std::string, std::string> Resumption::forgetting(const Initialiser& initialiser) {
  InitialiserEffects effects(world_.hierarchy, {initialiser.of, &initialiser.method});
  std::map<std::string, std::string> all;
  for (const Statement& statement : initialiser.statements)
    for (const FieldPlace& field : effects.changed_by(statement.first, statement.end))
      if (!world_.part.is_stored_ || field.owner == initialiser.of)
        all[label(statement.handler)] += forgotten(field);
  return all;
}

/// Counts the initializer while it runs, and lets its handlers forget what their statements may change.
void Resumption::prepare(const Initialiser& initialiser) {
  const std::map<std::string, std::string> forgets = forgetting(initialiser);
  std::map<ExprId, std::string> texts{{world_.program[initialiser.id].body, std::string(kRunning)}};
  for (const ExprId e : expressions_of(world_.program, initialiser.id))
    if (const auto* all = std::get_if<syntax::Blocks>(&world_.program[e].node))
      for (const syntax::Block& block : all->blocks)
        if (const auto at = forgets.find(block.label); at != forgets.end())
          texts.emplace(block.body, fmt::format("(begin {} INNER)", at->second));
  wrap(initialiser.id, [&](ExprId e) { return texts[e]; });
}

/// Returns the code that makes the field unknown. A reference that is unknown is null, and has its flag set.
std::string Resumption::forgotten(const FieldPlace& field) {
  const classfile::Field& f = *field.field;
  if (!world_.part.is_stored_ &&
      world_.fields.known(field.owner->name, std::string(f.name)).empty())
    return {};
  const Member m = world_.fields.field(field);
  if (!m.wrong.empty() || !f.flags.is_static()) return {};
  if (!f.type.is_reference() || f.descriptor == "Ljava/lang/String;")
    return fmt::format("({0} $ {1} := ({{#started}} $ {{input #started unknown-{0}-{1} {2}}})) ",
                       m.owner, m.name, f.descriptor);
  const std::string flag =
      fmt::format("{{#started}} $ {{static #started lost-{}-{}! Z}}", m.owner, m.name);
  const std::string what =
      fmt::format("the value of {}.{}", classfile::java_name(field.owner->name), f.name);
  guards_[{m.owner, m.name}] =
      fmt::format("(begin (if (and ({}) (({} $ {}) = null)) (unsupported {}) else null) INNER)",
                  flag, m.owner, m.name, literal_of(what));
  return fmt::format("({} $ {} := null) ({} := true) ", m.owner, m.name, flag);
}

std::string Resumption::guard_of(const syntax::Node& node) const {
  const auto* read = std::get_if<syntax::ReadField>(&node);
  if (read == nullptr) return {};
  const auto* owner = std::get_if<syntax::Variable>(&world_.program[read->object].node);
  const auto guard = owner == nullptr ? guards_.end() : guards_.find({owner->name, read->field});
  return guard == guards_.end() ? "" : guard->second;
}

/// What is unsupported in the method throws kSkip, and no handler of the Java code catches that.
void Resumption::let_skip(syntax::MethodId id) {
  syntax::Program& program = world_.program;
  const std::string skip = world_.classes.home(std::string(kSkip)).name;
  const std::string anything = world_.classes.home(std::string(kThrowable)).name;
  wrap(id, [&](ExprId e) {
    return std::string(std::holds_alternative<syntax::Unsupported>(program[e].node) ? kSkipIfRunning
                                                                                    : "");
  });
  for (const ExprId e : expressions_of(program, id)) {
    const auto* attempt = std::get_if<syntax::Try>(&program[e].node);
    if (attempt == nullptr ||
        std::ranges::count(attempt->handlers, anything, &syntax::Catch::class_name) == 0 ||
        attempt->handlers[0].class_name == skip)
      continue;
    const ExprId again = graft(program, "(throw skipped)", program[e].where);
    auto& handlers = std::get<syntax::Try>(program.exprs[e.index()].node).handlers;
    handlers.insert(handlers.begin(), {skip, "skipped", again});
  }
  const auto jdk = of_jdk_.find(id);
  if (jdk == of_jdk_.end()) return;
  // The class is half initialized. Its next use runs the initializer again, and ends in the same way.
  const std::string text = fmt::format(
      "(try INNER (catch {} skipped (begin ({{#started}} $ is-{} := false) (throw skipped))))",
      skip, world_.classes.home(jdk->second).name);
  program.methods[id.index()].body = around(text, program[id].body);
}

/// Returns the text as an expression, in which the variable INNER stands for `inner`.
ExprId Resumption::around(std::string_view text, ExprId inner) {
  syntax::Program& program = world_.program;
  const std::size_t first = program.exprs.size();
  const ExprId outer = graft(program, world_.fields.resolved(text), program[inner].where);
  for (std::size_t i = first; i < program.exprs.size(); ++i)
    syntax::each_child(program.exprs[i].node, [&](ExprId& child) {
      const auto* hole = std::get_if<syntax::Variable>(&program[child].node);
      if (hole != nullptr && hole->name == "INNER") child = inner;
    });
  return outer;
}

void Resumption::wrap(syntax::MethodId id, const Wrapping& text_for) {
  syntax::Program& program = world_.program;
  std::map<ExprId, ExprId> instead;
  const std::vector<ExprId> all = expressions_of(program, id);
  for (const ExprId e : all)
    if (const std::string text = text_for(e); !text.empty()) instead.emplace(e, around(text, e));
  const auto replace = [&](ExprId& e) {
    if (const auto at = instead.find(e); at != instead.end()) e = at->second;
  };
  for (const ExprId e : all) syntax::each_child(program.exprs[e.index()].node, replace);
  replace(program.methods[id.index()].body);
}

}  // namespace heapsum::lower
