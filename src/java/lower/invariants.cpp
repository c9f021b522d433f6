// SPDX-License-Identifier: Apache-2.0
#include "invariants.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/invariant_code.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/light_collections.hpp>

#include "body/symbols.hpp"
#include "java/left_out.hpp"
#include "models/braces.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

using analysis::CollectionMethod, analysis::PrivateCall;

/// Returns the classes outside the JDK whose methods all run their bytecode.
std::vector<std::string> classes_with_own_code(World& world) {
  std::vector<std::string> all = world.classes.order();
  std::erase_if(all, [&](const std::string& name) {
    const Klass& k = world.classes.klass(name);
    return classfile::is_of_the_runtime(name) || k.is_made() ||
           std::ranges::any_of(k.file->methods, [&](const classfile::Method& m) {
             return is_modelled(MethodPlace{&k, &m}) || world.answers.is_unknown({&k, &m});
           });
  });
  return all;
}

std::string_view light_model_name(CollectionMethod::Kind kind) {
  using enum CollectionMethod::Kind;
  switch (kind) {
    case size: return "size";
    case is_empty: return "is-empty";
    case insert: return "insert";
    case peek: return "peek";
    case take: return "take";
    case include: return "include";
    case contains: break;
  }
  return "contains";
}

/// Such a call needs no answer from a stale set.
bool is_unchecked_add(const PrivateCall& call) {
  return call.method.kind == CollectionMethod::Kind::include &&
         analysis::Point{call.at.in, call.at.index + 1}.op() == classfile::Opcode::pop;
}

std::string unless_stale(const PrivateCall& call, std::string_view value, std::string_view reason) {
  return fmt::format("(if (it $ {{field {} {} Z}}) (unsupported {}) else {})", call.on,
                     syntax::kIsStaleField, reason, value);
}

std::string light_body(const PrivateCall& call, const std::string& jdk_method) {
  const bool is_first = call.method.end == CollectionMethod::End::first;
  const std::string jdk = fmt::format("(p0 @ {}{})", jdk_method,
                                      call.at.called().type->parameters.empty() ? "" : " p1");
  const std::map<std::string_view, std::string> blanks{
      {"#class", std::string(call.on)},
      {"#cell", std::string(kPair)},
      {"#exact", unless_stale(call, "true", syntax::kStaleContent)},
      {"#absent", unless_stale(call, "false", syntax::kStaleResult)},
      {"#added",
       is_unchecked_add(call) ? "true" : unless_stale(call, "true", syntax::kStaleResult)},
      {"#jdk", jdk},
      {"#near", is_first ? "first" : "last"},
      {"#far", is_first ? "last" : "first"},
      {"#refuses-element", call.on == "java/util/ArrayDeque" ? "(p1 = null)" : "false"}};
  std::string text = fmt::format("(var {{#class}} it := (cast {{#class}} p0) in {})",
                                 model("#light", light_model_name(call.method.kind), "()").value());
  for (const auto& [blank, word] : blanks) text = replaced(std::move(text), blank, word);
  return text;
}

class LightCalls {
 public:
  explicit LightCalls(World& world) : world_(world) {}

  /// The method lacks the call if its body was deferred, or ends as unsupported before.
  void redirect(const PrivateCall& call, syntax::MethodId in) {
    syntax::Program& program = world_.program;
    for (const syntax::ExprId e : calls_at(call.at.instruction().pc, in)) {
      const auto old = std::get<syntax::Invoke>(program[e].node);
      if (old.method != world_.calls.call(call.at.called(), CallKind::on_object).name) continue;
      std::vector operands = old.arguments;
      operands.insert(operands.begin(), old.object);
      const Member light = function_for(call, old.method);
      const syntax::ExprId holder =
          HoleSite{world_, program[e].where, {}}.add(syntax::Variable{light.owner});
      program.exprs[e.index()].node = syntax::Invoke{holder, light.name, std::move(operands)};
    }
  }

 private:
  [[nodiscard]] std::vector<syntax::ExprId> calls_at(classfile::Pc pc, syntax::MethodId in) const {
    const syntax::Program& program = world_.program;
    std::vector all{program[in].body};
    for (std::size_t i = 0; i < all.size(); ++i)
      for (const syntax::ExprId child : syntax::children(program[all[i]].node))
        all.push_back(child);
    std::erase_if(all, [&](syntax::ExprId e) {
      const auto from = world_.remarks.instructions.find(e);
      return from == world_.remarks.instructions.end() || from->second != pc ||
             !std::holds_alternative<syntax::Invoke>(program[e].node);
    });
    return all;
  }

  Member function_for(const PrivateCall& call, const std::string& jdk_method) {
    const classfile::MethodRef& ref = call.at.called();
    const std::string key =
        fmt::format("light {} {}.{} {}", call.on, ref.owner.name, ref.name, is_unchecked_add(call));
    const std::string name = world_.methods.name(key, {fmt::format("light-{}", ref.name)});
    if (added_.insert(key).second) {
      std::vector parameters = ref.type->parameters;
      parameters.insert(parameters.begin(), ref.owner.type);
      const std::string body = world_.models.resolved(light_body(call, jdk_method));
      world_.methods.add_function(
          call.on, name, parameters,
          ref.type->returns ? world_.classes.type_name(*ref.type->returns) : "bool", body);
    }
    return {world_.classes.home(std::string(call.on)).name, name, {}};
  }

  World& world_;
  std::set<std::string> added_{};
};

/// Otherwise each candidate that reaches a late pass would run the initializer of the class again.
void initialise_first(World& world, const std::string& box, syntax::MethodId in) {
  if (!world.classes.has(box)) return;
  const syntax::ExprId body = world.program[in].body;
  const HoleSite site{world, world.program[body].where, {}};
  const syntax::ExprId start = code_of(world.initialisers.started_or_null(box))(site);
  world.program.methods[in.index()].body = site.add(syntax::Begin{{start, body}});
}

}  // namespace

void Invariants::lighten_in(Wish& wish, const MethodPlace& entry) {
  wish.on_job = [this](const Job& job) { lowered_[job.place.method].push_back(job.id); };
  wish.after_jobs = [this, entry] { lighten(entry); };
}

void Invariants::lighten(const MethodPlace& entry) {
  analysis::CallGraph graph(world_.hierarchy, classes_with_own_code(world_));
  const analysis::InvariantCode code = analysis::invariant_code(graph, assumed_, entry);
  LightCalls light(world_);
  for (const PrivateCall& call : code.private_calls)
    for (const syntax::MethodId id : lowered_[call.at.in.method]) light.redirect(call, id);
  for (const std::string& box : code.boxes)
    for (const MethodPlace& invariant : assumed_)
      if (invariant.method->code)
        for (const syntax::MethodId id : lowered_[invariant.method])
          initialise_first(world_, box, id);
  if (!code.is_read_only) return;
  for (const MethodPlace& m : code.methods)
    if (!m.method->name.starts_with('<'))
      read_only_.insert(lowered_[m.method].begin(), lowered_[m.method].end());
}

/// Javalite wants the overrides of a pure method to be pure.
void Invariants::mark_pure(syntax::Program& program) const {
  if (read_only_.empty()) return;
  std::set<std::uint32_t> other_selectors;
  for (std::size_t i = 0; i < program.methods.size(); ++i)
    if (!read_only_.contains(syntax::MethodId(i)))
      other_selectors.insert(program.methods[i].selector);
  for (const syntax::MethodId id : read_only_) {
    syntax::Method& m = program.methods[id.index()];
    m.contract.pure = !m.overridden || !other_selectors.contains(m.selector);
  }
}

}  // namespace heapsum::lower
