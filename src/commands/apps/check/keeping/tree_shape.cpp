// SPDX-License-Identifier: Apache-2.0
#include "tree_shape.hpp"

#include <algorithm>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>
#include <heapsum/task/desk.hpp>

#include "refusals.hpp"

namespace heapsum::check {
namespace {

/// What the valid inputs that were found show of the shape.
class Variety {
 public:
  Variety(const syntax::Program& program, const syntax::Roles& roles, syntax::MethodId tree)
      : program_(program) {
    const syntax::Descent descent =
        syntax::descent_of(program, syntax::named_invariants(program), roles);
    const std::set<syntax::FieldOf> walked =
        syntax::CallGraph(program).effects(program[tree].body).reads;
    const auto is_walked = [&](const syntax::FieldOf& f) {
      return f.first != program.statics && walked.contains(f);
    };
    std::ranges::copy_if(descent.links, std::back_inserter(links_), is_walked);
    for (const syntax::FieldOf& link : links_) {
      unused_.emplace_back(std::nullopt, link);
      for (const syntax::FieldOf& root : descent.roots)
        if (is_walked(root)) unused_.emplace_back(root, link);
    }
    has_sentinel_ = descent.end.has_value();
  }

  void add(const semantics::InputHeap& input) {
    sizes_.insert(nodes_in(program_, input));
    for (const Object& holder : input.objects)
      std::erase_if(unused_, [&](const auto& pair) {
        return is_used_below(input, pair.first ? behind(input, holder, *pair.first) : &holder,
                             pair.second);
      });
  }

  [[nodiscard]] bool suffices() const {
    return unused_.empty() && !sizes_.empty() && *sizes_.rbegin() >= *sizes_.begin() + 2;
  }

 private:
  using Object = semantics::InputHeap::Object;

  [[nodiscard]] const Object* behind(const semantics::InputHeap& input, const Object& node,
                                     const syntax::FieldOf& link) const {
    if (!syntax::is_subclass(program_, node.of, link.first)) return nullptr;
    const auto* to = std::get_if<semantics::ObjectIndex>(&node.fields.at(link.second.index()));
    return to == nullptr ? nullptr : &input.objects.at(to->index());
  }

  /// The invariant does not read the links of a sentinel.
  [[nodiscard]] bool is_node(const semantics::InputHeap& input, const Object& object) const {
    return !has_sentinel_ || std::ranges::any_of(links_, [&](const syntax::FieldOf& link) {
      const Object* child = behind(input, object, link);
      return child != nullptr && child != &object;
    });
  }

  [[nodiscard]] bool is_used_below(const semantics::InputHeap& input, const Object* top,
                                   const syntax::FieldOf& wanted) const {
    std::set<const Object*> seen{nullptr};
    for (std::vector open{top}; !open.empty();) {
      const Object* node = open.back();
      open.pop_back();
      if (!seen.insert(node).second) continue;
      for (const syntax::FieldOf& link : links_) {
        const Object* child = open.emplace_back(behind(input, *node, link));
        if (link == wanted && child != nullptr && is_node(input, *child)) return true;
      }
    }
    return false;
  }

  const syntax::Program& program_;
  std::vector<syntax::FieldOf> links_;
  /// Each link must lead to a node somewhere, and below each root.
  std::vector<std::pair<std::optional<syntax::FieldOf>, syntax::FieldOf>> unused_;
  std::set<std::size_t> sizes_;
  bool has_sentinel_ = false;
};

void add_inputs(const programs::Target& invariants, const task::Task& task, std::uint32_t k,
                Variety& found) {
  constexpr Work kMostWork = 200'000;
  task::Settings how{.mode = {semantics::PolicyName::lazy, "lazy"}};
  how.limits.k = k;
  how.limits.unwind = 4 * k;
  how.limits.max_array_length = task.settings.limits.max_array_length;
  how.budget.max_work = kMostWork;
  task::Task small = task::task_of(invariants, how).value();
  small.deadline = task.deadline;
  task::Desk desk(small);
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
    if (c.outcome().kind != semantics::OutcomeKind::returned) return;
    if (const auto input = desk.any_input_of(c)) found.add(*input);
  };
  hooks.is_enough = [&](const explore::Result&) { return found.suffices(); };
  desk.search(desk.budget(), hooks, {});
}

}  // namespace

std::optional<report::Gap> doubt_of_tree_shape(const task::Task& task) {
  constexpr std::uint32_t kMostDepth = 4;
  const syntax::Program& program = task.program();
  const std::vector<syntax::MethodId> implied = syntax::implied_invariants(program);
  const auto tree = std::ranges::find_if(implied, [&](syntax::MethodId m) {
    return syntax::implied_by(program[m]) == syntax::Implied::tree;
  });
  if (tree == implied.end()) return std::nullopt;
  programs::Target invariants = task.target;
  invariants.program = syntax::assumptions_alone(program);
  Variety found(program, task.target.front_end()->roles(), *tree);
  for (std::uint32_t k = 1; k <= kMostDepth; ++k) {
    add_inputs(invariants, task, k, found);
    if (found.suffices()) return std::nullopt;
  }
  return report::Gap{report::Gap::Kind::missing_input,
                     "--assume-tree may leave only the smallest inputs, as it does if the "
                     "invariant also walks back along a link"};
}

}  // namespace heapsum::check
