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
  Variety(const syntax::Program& program, syntax::MethodId tree) : program_(program) {
    const syntax::Descent descent =
        syntax::descent_of(program, syntax::named_invariants(program), {});
    const std::set<std::string> walked =
        syntax::field_use(program, syntax::reached_code(program, program[tree].body)).reads;
    std::ranges::copy_if(descent.links, std::back_inserter(links_), [&](const syntax::FieldOf& f) {
      return walked.contains(syntax::field(program, f.first, f.second).name);
    });
    unused_ = links_;
    has_sentinel_ = descent.end.has_value();
  }

  void add(const semantics::InputHeap& input) {
    sizes_.insert(nodes_in(program_, input));
    for (const semantics::InputHeap::Object& node : input.objects)
      std::erase_if(unused_, [&](const syntax::FieldOf& link) {
        const semantics::InputHeap::Object* child = behind(input, node, link);
        // The invariant does not read the links of a sentinel.
        const auto is_set = [&](const syntax::FieldOf& next) {
          const semantics::InputHeap::Object* below = behind(input, *child, next);
          return below != nullptr && below != child;
        };
        return child != nullptr && (!has_sentinel_ || std::ranges::any_of(links_, is_set));
      });
  }

  [[nodiscard]] bool suffices() const {
    return unused_.empty() && !sizes_.empty() && *sizes_.rbegin() >= *sizes_.begin() + 2;
  }

 private:
  [[nodiscard]] const semantics::InputHeap::Object* behind(const semantics::InputHeap& input,
                                                           const semantics::InputHeap::Object& node,
                                                           const syntax::FieldOf& link) const {
    if (!syntax::is_subclass(program_, node.of, link.first)) return nullptr;
    const auto* to = std::get_if<semantics::ObjectIndex>(&node.fields.at(link.second.index()));
    return to == nullptr ? nullptr : &input.objects.at(to->index());
  }

  const syntax::Program& program_;
  std::vector<syntax::FieldOf> links_, unused_;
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
  Variety found(program, *tree);
  for (std::uint32_t k = 1; k <= kMostDepth; ++k) {
    add_inputs(invariants, task, k, found);
    if (found.suffices()) return std::nullopt;
  }
  return report::Gap{report::Gap::Kind::missing_input,
                     "--assume-tree may leave only the smallest inputs, as it does if the "
                     "invariant also walks back along a link"};
}

}  // namespace heapsum::check
