// SPDX-License-Identifier: Apache-2.0
#include "coverage.hpp"

#include <fmt/format.h>

#include <heapsum/closure/blocks.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/operators.hpp>

namespace heapsum::closure {

using semantics::PopTo;

namespace {

template <typename... Kinds>
bool is_one_of(const syntax::Node& node) {
  return (std::holds_alternative<Kinds>(node) || ...);
}

/// The declarations around a body have the line of its last instruction, so they do not show that a line ran.
bool is_operation(const syntax::Node& node) {
  using namespace syntax;
  return is_one_of<ReadField, WriteField, ReadElement, WriteElement, NewArray, Invoke, Cast, Throw,
                   Assert, Arithmetic, Compare, Equal>(node);
}

/// Returns the overload of that name from which the method was lowered; null if its line and its parameters do not tell.
const classfile::Method* declared_at(World& world, const syntax::Method& lowered,
                                     std::string_view name, std::uint32_t line) {
  const classfile::ClassFile* c = world.surface().api().find(world.facts(lowered.owner).name);
  if (c == nullptr) return nullptr;
  std::vector<const classfile::Method*> all;
  for (const classfile::Method& m : c->methods)
    if (m.name == name && m.code && !m.flags.is_synthetic()) all.push_back(&m);
  if (all.size() > 1)
    std::erase_if(all, [&](const classfile::Method* m) {
      return m->type->parameters.size() != lowered.parameters.size() ||
             std::ranges::count(m->code->line_numbers, line, &classfile::LineNumber::line) == 0;
    });
  return all.size() == 1 ? all[0] : nullptr;
}

}  // namespace

std::vector<ExprId> returning_parts(const syntax::Program& program, ExprId at) {
  const auto parts = [&](ExprId of) { return syntax::children(program[of].node); };
  const auto* method = std::get_if<syntax::Blocks>(&program[at].node);
  if (method == nullptr) return parts(at);
  std::vector<ExprId> all;
  std::vector<bool> fails(method->blocks.size());
  for (std::size_t n = fails.size(); n-- > 0;) {
    bool throws = false, jumps = false, goes_on = false;
    for (const ExprId part : closure_of(method->blocks[n].body, parts)) {
      throws |= std::holds_alternative<syntax::Throw>(program[part].node);
      const auto* jump = std::get_if<syntax::Goto>(&program[part].node);
      if (jump == nullptr || jump->blocks != at) continue;
      jumps = true;
      goes_on |= !fails[jump->target];
    }
    fails[n] = throws || (jumps && !goes_on);
    if (!fails[n]) all.push_back(method->blocks[n].body);
  }
  return all;
}

void CodeCoverage::add(const Run& run, ExprId at) {
  const syntax::Program& program = world_.program();
  has_run_.resize(program.exprs.size());
  has_run_[at.index()] = true;
  const auto* call = std::get_if<PopTo>(run.config.kont.newest_where(
      [](const semantics::Frame& k) { return std::holds_alternative<PopTo>(k); }));
  if (call != nullptr && !world_.facts(program[call->callee].owner).is_jdks) ++progress_;
  const bool is_test = is_one_of<syntax::If>(program[at].node);
  if (call != nullptr && (is_test || is_operation(program[at].node)))
    (is_test ? tests_ : lines_)
        .insert({world_.facts(program[call->callee].owner).name, world_.line_of(at)});
}

bool CodeCoverage::is_new_write(const Run& run, ExprId at) {
  const syntax::Program& program = world_.program();
  if (!is_one_of<syntax::WriteField, syntax::WriteElement>(program[at].node)) return false;
  is_settled_.resize(program.exprs.size());
  if (is_settled_[at.index()]) return false;
  const auto* call = std::get_if<PopTo>(run.config.kont.newest_where(
      [](const semantics::Frame& k) { return std::holds_alternative<PopTo>(k); }));
  is_settled_[at.index()] = call == nullptr || world_.facts(program[call->callee].owner).is_jdks;
  return !is_settled_[at.index()] && std::ranges::count(run.new_writes, at) == 0;
}

void CodeCoverage::settle(const Run& run) {
  if (has_unseen_write(run)) ++progress_;
  for (const ExprId at : run.new_writes) is_settled_[at.index()] = true;
}

void CodeCoverage::drop(const Run& run, Call call) {
  for (const ExprId at : run.new_writes)
    if (Call& known = dropped_.try_emplace(at, call).first->second; call.size < known.size)
      known = call;
}

std::vector<CodeCoverage::Call> CodeCoverage::unseen_writes() const {
  std::vector<Call> all;
  for (const auto& [at, call] : dropped_)
    if (!is_settled_[at.index()]) all.push_back(call);
  return all;
}

bool CodeCoverage::has_unseen_write(const Run& run) const {
  return std::ranges::any_of(run.new_writes, [&](ExprId at) { return !is_settled_[at.index()]; });
}

void CodeCoverage::forget_runs() {
  dropped_.clear();
  is_settled_.clear();
  has_run_.clear();
  lines_.clear();
  tests_.clear();
}

void CodeCoverage::enter(const Run& run, syntax::MethodId method) {
  const ClassFacts& owner = world_.facts(world_.program()[method].owner);
  const Surface& surface = world_.surface();
  if (owner.is_jdks) return;
  if (surface.is_pair()) entered_.insert(method);
  if (is_watching_ && (!run.lent.empty() || surface.is_pair() ||
                       (surface.is_trusting() && (owner.is_inside || surface.is_node(owner.name)))))
    watched_[method] |= !run.is_unbounded;
  if (has_recursion_ || !surface.is_trusting()) return;
  int active = 0;
  has_recursion_ = run.config.kont.newest_where([&](const semantics::Frame& k) {
    const auto* call = std::get_if<PopTo>(&k);
    return call != nullptr && call->callee == method && ++active > 1;
  }) != nullptr;
}

/// A call that only builds or prints a text does not count.
bool CodeCoverage::can_fail(const syntax::Node& node) const {
  using namespace syntax;
  const Program& program = world_.program();
  if (const auto* read = std::get_if<ReadField>(&node)) {
    const auto* object = std::get_if<Variable>(&program[read->object].node);
    return !read->of_class && (object == nullptr || object->name != "this");
  }
  if (const auto* sum = std::get_if<Arithmetic>(&node)) return row(sum->op).fails == Fails::by_zero;
  const auto* call = std::get_if<Invoke>(&node);
  if (call == nullptr) return is_one_of<ReadElement, NewArray, Cast, Unsupported>(node);
  const Method& callee = program[call->target];
  const lower::MethodRole role = lower::role_by_name(callee.name);
  const ClassFacts& owner = world_.facts(callee.owner);
  const auto is_string = [&](ExprId argument) {
    const Type type = program[argument].type;
    return type.kind == Type::Kind::object && world_.facts(type.of).name == classfile::kString;
  };
  if (call->of_class && !owner.is_inside && callee.name.starts_with("print") &&
      std::ranges::all_of(call->arguments, is_string))
    return false;
  const auto is = [&](std::string_view name) { return callee.name.starts_with(name); };
  return role != lower::MethodRole::initialiser && role != lower::MethodRole::constant &&
         role != lower::MethodRole::same_value &&
         !(owner.is_builder && (is("init") || is("append") || is("to"))) &&
         !(owner.name == "java/io/PrintStream" &&
           (is("println") || lower::may_be_lowered_as("print", callee.name)));
}

/// A stream or a builder in a field may be null, so a text that goes there can fail.
bool CodeCoverage::is_own_sink(ExprId at) const {
  const syntax::Expr& e = world_.program()[at];
  const auto* read = std::get_if<syntax::ReadField>(&e.node);
  if (read == nullptr || read->of_class || e.type.kind != syntax::Type::Kind::object) return false;
  const ClassFacts& of = world_.facts(e.type.of);
  return of.is_builder || of.name == "java/io/PrintStream";
}

/// Code on the way to a throw counts only with a write, or with an assertion whose line never ran.
std::optional<ExprId> CodeCoverage::first_unreached(const syntax::Method& method) const {
  const syntax::Program& program = world_.program();
  ExprId code = method.body;
  while (const auto* local = std::get_if<syntax::Let>(&program[code].node)) code = local->body;
  const auto* body = std::get_if<syntax::Blocks>(&program[code].node);
  if (body == nullptr) return {};
  const std::vector<ExprId> returning = returning_parts(program, code);
  const ClassFacts& owner = world_.facts(method.owner);
  const bool has_changed = world_.surface().has_changed(owner.name, method.name);
  if (!has_changed && world_.surface().is_pair() && !owner.is_inside &&
      !world_.surface().is_node(owner.name))
    return {};
  for (const syntax::Block& block : body->blocks) {
    if (has(block.body)) continue;
    const std::set<ExprId> parts =
        closure_of(block.body, [&](ExprId of) { return syntax::children(program[of].node); });
    const auto asserts = [&](ExprId at) { return is_one_of<syntax::Assert>(program[at].node); };
    if (has_changed && std::ranges::none_of(parts, asserts)) {
      const auto operation =
          std::ranges::find_if(parts, [&](ExprId at) { return world_.line_of(at) != 0; });
      return operation == parts.end() ? block.body : *operation;
    }
    for (const ExprId at : parts) {
      const syntax::Node& node = program[at].node;
      const Line line{owner.name, world_.line_of(at)};
      if (is_one_of<syntax::WriteField>(node) ||
          (is_one_of<syntax::Assert>(node) && !tests_.contains(line) && !lines_.contains(line)) ||
          ((can_fail(node) || is_own_sink(at) || is_one_of<syntax::WriteElement>(node)) &&
           std::ranges::count(returning, block.body) > 0))
        return at;
    }
  }
  return {};
}

std::vector<Obstacle> CodeCoverage::unreached(std::set<std::string>* excluded) const {
  std::vector<Obstacle> all;
  for (const auto& [id, is_bounded] : watched_) {
    // No larger state changes the paths of such calls, so what they leave out is dead code.
    if (!is_bounded && !are_all_bounded_) continue;
    const syntax::Method& m = world_.program()[id];
    const auto at = first_unreached(m);
    if (!at || lower::role_by_name(m.name) == lower::MethodRole::initialiser) continue;
    const std::string& owner = world_.facts(m.owner).name;
    const bool is_constructor = lower::may_be_lowered_as("<init>", m.name);
    const std::string_view method = is_constructor ? "<init>" : lower::stem_of_name(m.name);
    const std::string name =
        without_twins(fmt::format("{}.{}", drivers::short_name(owner), method));
    std::string_view version;
    if (world_.surface().is_pair()) version = is_twin(owner) ? "the new " : "the old ";
    const classfile::Method* declared = declared_at(world_, m, method, world_.line_of(*at));
    if (!world_.surface().excludes(owner, method, declared ? declared->descriptor : ""))
      all.push_back({Rule::only_size_cuts,
                     fmt::format("line {} in {}{}", world_.line_of(*at), version, name),
                     "has code that never ran", nullptr,
                     declared != nullptr ? world_.surface().pattern_of(owner, *declared) : name});
    else if (excluded != nullptr)
      excluded->insert(name);
  }
  return all;
}

}  // namespace heapsum::closure
