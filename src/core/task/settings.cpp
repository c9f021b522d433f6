// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/settings.hpp>

#include <algorithm>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/task/advice.hpp>

namespace heapsum::task {

namespace {

constexpr std::uint32_t kDefaultK = 3;
constexpr std::string_view kAllOthers = "*";

std::string unknown_class(const std::string& name, const syntax::Program& program) {
  std::vector<std::string> names;
  for (const syntax::Class& c : program.classes) names.push_back(c.name);
  return fmt::format("heapsum: error: --scope: the program has no class '{}'; it has {}\n", name,
                     fmt::join(names, ", "));
}

/// One entry a class; none where no class is bounded.
Result<std::vector<std::uint32_t>, std::string> scope_of(const Limits& given,
                                                         const syntax::Program& program) {
  std::vector<std::uint32_t> scope;
  if (const auto rest = given.scope.find(std::string(kAllOthers)); rest != given.scope.end())
    for (const syntax::Class& c : program.classes)
      scope.push_back(c.kind == syntax::Class::Kind::array ? semantics::kUnbounded : rest->second);
  for (const auto& [name, count] : given.scope) {
    if (name == kAllOthers) continue;
    const auto at = std::ranges::find(program.classes, name, &syntax::Class::name);
    if (at == program.classes.end()) return Failure{unknown_class(name, program)};
    scope.resize(program.classes.size(), semantics::kUnbounded);
    scope[static_cast<std::size_t>(at - program.classes.begin())] = count;
  }
  return scope;
}

/// The classes that objects of the input may have, from what the entry is given and from static fields.
class InputClasses {
 public:
  InputClasses(const syntax::Program& program, const semantics::Bounds& bounds)
      : program_(program), bounds_(bounds) {
    if (program.has_this()) add(program.entry_owner);
    if (program.statics) add_statics();
    for (const syntax::Parameter& p : program[program.entry].parameters) add_all(p.type.resolved);
    for (std::size_t i = 0; i < found_.size(); ++i)
      for (const syntax::Field& f : program[found_[i]].fields)
        if (!f.is_gap() && !f.is_ghost) add_all(f.type.resolved);
  }

  [[nodiscard]] const std::vector<syntax::ClassId>& all() const { return found_; }

 private:
  /// But for those that the entry assigns before all else.
  void add_statics() {
    const syntax::Class& statics = program_[*program_.statics];
    std::vector<bool> is_assigned(statics.fields.size());
    const auto* body = std::get_if<syntax::Begin>(&program_[program_[program_.entry].body].node);
    for (std::size_t i = 0; body != nullptr && i < body->body.size(); ++i) {
      const auto* write = std::get_if<syntax::WriteField>(&program_[body->body[i]].node);
      if (write == nullptr || !write->of_class) break;
      is_assigned[write->slot.index()] = true;
    }
    for (std::size_t f = 0; f < statics.fields.size(); ++f)
      if (!is_assigned[f] && !statics.fields[f].is_gap()) add_all(statics.fields[f].type.resolved);
  }

  void add_all(syntax::Type type) {
    if (!type.is_reference()) return;
    for (const syntax::ClassId of : program_[type.of].concrete)
      if (bounds_.scope_of(of) > 0) add(of);
  }
  void add(syntax::ClassId of) {
    if (std::ranges::find(found_, of) == found_.end()) found_.push_back(of);
  }

  const syntax::Program& program_;
  const semantics::Bounds& bounds_;
  std::vector<syntax::ClassId> found_;
};

/// Returns a class by which the scope alone leaves infinitely many heaps: one without a bound, or an array that may hold another.
std::optional<syntax::ClassId> unbounded_class(const syntax::Program& program,
                                               const semantics::Bounds& bounds) {
  const auto is_array = [&](syntax::ClassId of) { return syntax::is_array(program, of); };
  const InputClasses classes(program, bounds);
  for (const syntax::ClassId of : classes.all()) {
    if (of == program.string) continue;
    if (!is_array(of) && bounds.scope_of(of) == semantics::kUnbounded) return of;
    if (!is_array(of)) continue;
    const syntax::Type element = syntax::element_type(program, of);
    if (element.is_reference() && std::ranges::any_of(program[element.of].concrete, is_array))
      return of;
  }
  return std::nullopt;
}

bool is_finite(const syntax::Program& program, const semantics::Bounds& bounds) {
  return !bounds.scope.empty() && !unbounded_class(program, bounds);
}

/// Returns the most hops that a field of the class takes to an object: one, and one for each dimension of an array.
std::uint64_t hops_through(const syntax::Program& program, syntax::ClassId of) {
  std::uint64_t most = 0;
  for (const syntax::Field& f : program[of].fields) {
    if (f.is_gap() || f.is_ghost) continue;
    std::uint64_t arrays = 0;
    syntax::Type type = f.type.resolved;
    for (; type.is_reference() && syntax::is_array(program, type.of); ++arrays)
      type = syntax::element_type(program, type.of);
    most = std::max(most, arrays + (type.is_reference() ? 1 : 0));
  }
  return most;
}

/// Returns the length of a chain through all objects that the scope counts, and one of each other class that may hold them.
std::uint64_t depth_of_scope(const syntax::Program& program, const semantics::Bounds& bounds) {
  const auto is_reference = [](const syntax::Parameter& p) {
    return p.type.resolved.is_reference();
  };
  std::uint64_t depth =
      !program.has_this() || std::ranges::any_of(program[program.entry].parameters, is_reference)
          ? 1
          : 0;
  const InputClasses classes(program, bounds);
  for (const syntax::ClassId of : classes.all()) {
    if (syntax::is_array(program, of)) continue;
    const std::uint32_t scope = bounds.scope_of(of);
    depth += hops_through(program, of) * (scope == semantics::kUnbounded ? 1 : std::max(scope, 1U));
  }
  return depth;
}

/// As many as there are objects in the largest heap of a scope, and one.
std::uint32_t one_more_than_objects(const syntax::Program& program,
                                    const semantics::Bounds& bounds) {
  std::uint64_t all = 1;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (program.classes[i].kind == syntax::Class::Kind::concrete && i < bounds.scope.size() &&
        bounds.scope[i] != semantics::kUnbounded)
      all += bounds.scope[i];
  return static_cast<std::uint32_t>(std::min<std::uint64_t>(all, semantics::kUnbounded - 1));
}

}  // namespace

Result<semantics::Bounds, std::string> bounds_of(const Settings& settings,
                                                 const syntax::Program& program) {
  const Limits& given = settings.limits;
  semantics::Bounds bounds;
  bounds.symbolic_null = given.symbolic_null;
  bounds.symbolic_alias = given.symbolic_alias;
  bounds.array_length = given.max_array_length;
  bounds.text_length = given.max_string_length;
  const std::uint32_t shortest =
      std::min(bounds.array_length, bounds.text_length.value_or(bounds.array_length));
  bounds.lengths.assign(program.lengths.upper_bound(shortest), program.lengths.end());
  bounds.forced_rounds = program.independent_iterations;
  if (program.stack) bounds.stack = std::max(*program.stack, given.unwind.value_or(0));
  auto scope = scope_of(given, program);
  if (!scope) return Failure{scope.error()};
  bounds.scope = std::move(scope).value();
  const bool concrete = settings.mode.policy == semantics::PolicyName::concrete;
  const bool is_lifted = given.k == semantics::kUnbounded;
  const bool by_scope = !concrete && (!given.k || is_lifted) && is_finite(program, bounds);
  bounds.k = given.k.value_or(concrete || by_scope ? semantics::kUnbounded : kDefaultK);
  if (given.unwind) {
    bounds.unwind = *given.unwind;
  } else if (by_scope) {
    bounds.unwind = one_more_than_objects(program, bounds);
  } else if (is_lifted && !concrete) {
    bounds.unwind = kDefaultK + 1;
  } else {
    bounds.unwind = bounds.k == semantics::kUnbounded ? bounds.k : bounds.k + 1;
  }
  return bounds;
}

std::string note_on_scope(const Task& task) {
  const semantics::Bounds& bounds = task.bounds;
  if (task.settings.limits.k || bounds.scope.empty()) return {};
  const syntax::Program& program = task.program();
  const auto open = unbounded_class(program, bounds);
  const std::uint64_t depth = depth_of_scope(program, bounds);
  if (!open || depth <= bounds.k) return {};
  return fmt::format(
      "note: --k {} still applies, because {}; --k {} covers a chain of all objects in the scope",
      bounds.k,
      syntax::is_array(program, *open)
          ? "an input array may hold another array, and --scope does not count arrays"
          : "--scope does not bound class " + program[*open].name,
      depth);
}

explore::PathLimits path_limits(const Limits& given, const syntax::Program& program) {
  explore::PathLimits limits;
  limits.branches = given.branch_bound.value_or(semantics::kUnbounded);
  limits.in_a_row = given.branches_in_a_row;
  limits.conditions = given.max_pc.value_or(semantics::kUnbounded);
  if (!given.call_depth) return limits;
  for (const syntax::Method& m : program.methods)
    limits.counts.push_back(!m.is_library && m.role != syntax::Method::Role::wrapper);
  limits.calls = *given.call_depth + 1;
  return limits;
}

}  // namespace heapsum::task
