// SPDX-License-Identifier: Apache-2.0
#include "answers.hpp"

#include <algorithm>
#include <map>
#include <ranges>

#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/folding.hpp>
#include <heapsum/unfold/contents.hpp>

#include "bounds/proof_work.hpp"
#include "by_positions.hpp"
#include "element_writes.hpp"
#include "keeping/on_trees.hpp"

namespace heapsum::check {

namespace {

using AnswerKind = contents::Answer::Kind;

/// The constructor gives each field of the receiver that can hold a node only null, or the sentinel of a tree. One of these is the
/// root, which only the plan of a method that assumes the invariant knows.
bool links_no_node(const DataFlows& flows, const ContainerClass& of) {
  const auto method = std::ranges::find_if(of.members, [](const ClassMember& m) {
    return !m.roles.empty() && m.roles[0].operation != contents::Operation::construct;
  });
  const auto target = method == of.members.end() ? nullptr : method->target(MemberCode::of_user);
  if (!target || target->program.assumptions.empty()) return false;
  const auto plan = task::plan_of(*target);
  if (!plan) return false;
  const auto &end = plan.value().roles.end, &root = plan.value().root;
  const DataField& key = of.storage.value().key;
  const std::optional<DataField> top = root ? data_field(*target, *root) : std::nullopt;
  if (!top || top->of != DataField::Of::receiver || top->family_of_type != key.family) return false;
  // The elements of a ring hang on its sentinel.
  const bool has_sentinel = end && root != end && plan.value().links.size() > 1;
  const std::optional<DataField> sentinel = has_sentinel ? data_field(*target, *end) : std::nullopt;
  const auto is_no_node = [&](const DataSource& s) {
    return s.kind == DataSource::Kind::null ||
           (s.kind == DataSource::Kind::field && s.field == sentinel);
  };
  return std::ranges::all_of(flows.stored, [&](const auto& one) {
    const auto& [f, sources] = one;
    return f.of != DataField::Of::receiver || f.family_of_type != key.family || f == sentinel ||
           (!sources.empty() && std::ranges::all_of(sources, is_no_node));
  });
}

/// Each argument of the constructor is kept in the receiver, as a comparator is, or gives the length of an array.
bool has_only_settings(const DataFlows& flows, std::size_t parameters) {
  DataSources used = flows.lengths;
  for (const auto& [f, sources] : flows.stored)
    if (f.of == DataField::Of::receiver) used.insert_range(sources);
  return std::ranges::all_of(std::views::iota(0UZ, parameters), [&](std::size_t i) {
    return used.contains({DataSource::Kind::parameter, i});
  });
}

/// A method that only looks must write no data of a node. For the others, the provers judge that.
std::optional<std::string> data_written_by_lookup(const ClassMember& member,
                                                  const EntryStorage& storage) {
  const contents::Operation operation = member.roles.at(0).operation;
  if (operation == contents::Operation::construct || contents::changes_entries(operation))
    return std::nullopt;
  for (const DataField& f : member.flows.value().stored_in_old | std::views::keys)
    if (storage.derived.contains(f) || (f == storage.key && f.of == DataField::Of::other))
      return f.name;
  return std::nullopt;
}

std::vector<std::string> names_of_parameters(const programs::Target& target) {
  const auto source = target.front_end();
  return {std::from_range, target.program[target.program.entry].parameters |
                               std::views::transform([&](const syntax::Parameter& p) {
                                 return source->variable_name(p.name);
                               })};
}

contents::Answer contents_on_trees(const task::Task& task, const unfold::Plan& plan,
                                   const contents::Question& question) {
  const auto source = task.target.front_end();
  unfold::Costs costs;
  return unfold::prove_contents({task.program(), plan, {}, task::names_of(*source)}, question,
                                limits_on_trees(task, costs), costs);
}

/// A statement is about all inputs that the invariant admits.
bool excludes_inputs(const task::Task& task) {
  const syntax::Program& program = task.program();
  std::map<syntax::ExprId, std::string> clauses = program.written;
  for (const syntax::MethodId implied : syntax::implied_invariants(program))
    clauses.erase(program[implied].body);
  return task.input || !task.target.clauses.empty() || !clauses.empty() ||
         !program.allowed.empty() || !program.by_contract.empty() ||
         !program.keeping.own_assumptions.empty();
}

/// A list is also a tree, but a statement about its set of keys would not say where an element goes.
contents::Answer of_provers(const task::Task& task, const contents::Question& question) {
  if (excludes_inputs(task))
    return {AnswerKind::not_covered, {}, "it has a contract or an assumption"};
  contents::Answer answer = contents_by_positions(task, question);
  if (const auto& more = question.entries.derived; answer.kind == AnswerKind::proved &&
                                                   !more.empty() &&
                                                   contents::changes_entries(answer.operation))
    return {AnswerKind::not_covered, answer.operation,
            "a node has further data in " + syntax::field(task.program(), *more.begin()).name};
  if (answer.kind != AnswerKind::not_covered || task.program().assumptions.empty() ||
      !question.entries.key)
    return answer;
  const auto plan = task::plan_of(task.target);
  return plan ? contents_on_trees(task, plan.value(), question) : answer;
}

contents::Answer of_target(programs::Target target, const ClassMember& member,
                           const EntryStorage& storage, const task::Settings& settings,
                           task::Deadline end) {
  const contents::Operation operation = member.roles.at(0).operation;
  const auto entries = entries_in(target, storage);
  if (!entries) return {AnswerKind::open, operation, "the nodes have several classes"};
  if (!syntax::keeps_invariants(target.program))
    return {AnswerKind::not_covered, operation, "no invariant is about it"};
  const std::vector<contents::Role> roles =
      roles_by_names(member.roles, names_of_parameters(target));
  if (roles.empty())
    return {AnswerKind::not_covered, operation,
            "the names of its parameters do not fit that meaning"};
  const std::set<syntax::FieldOf> held = changing_entries_in(target, storage);
  if (operation != contents::Operation::construct && may_write_element(target, *entries, held))
    return {AnswerKind::not_covered, operation, "it writes an object that may be an element"};
  return of_provers({target, settings, {}, end}, {roles, *entries});
}

/// A constructor of a tree is judged by its flows. So is one of a list that the prover cannot follow, unless it may set a limit.
contents::Answer of_constructor(contents::Answer by_provers, const ClassMember& member,
                                const ContainerClass& of) {
  const DataFlows& flows = member.flows.value();
  if (by_provers.kind == AnswerKind::proved) return by_provers;
  const bool is_uncovered = by_provers.kind == AnswerKind::not_covered;
  if ((is_uncovered || member.parameters == 0) && links_no_node(flows, of))
    return {AnswerKind::proved, contents::Operation::construct,
            flows.may_throw ? "it makes an empty object, or throws and makes none"
                            : "it makes an empty object"};
  return {AnswerKind::open, contents::Operation::construct,
          is_uncovered ? "" : by_provers.sentence};
}

}  // namespace

contents::Answer answer_for(const ClassMember& member, const ContainerClass& of,
                            const task::Settings& settings, task::Deadline end) {
  const contents::Operation operation = member.roles.at(0).operation;
  const bool constructs = operation == contents::Operation::construct;
  const auto open = [&](std::string why) {
    return contents::Answer{AnswerKind::open, operation, std::move(why)};
  };
  if (member.depends_on_assertions)
    return open("an assert has an effect, which it lacks without -ea");
  if (constructs &&
      (member.may_take_elements || !has_only_settings(member.flows.value(), member.parameters)))
    return open("an argument may be an element");
  if (const auto data = data_written_by_lookup(member, of.storage.value()))
    return {AnswerKind::not_covered, operation, "it writes data of a node, in " + *data};
  const Budget budget = settings.budget.until(end);
  const auto stopped = [&] {
    return open(sentence_of(budget.is_cancelled() ? ProofLimit::interrupt : ProofLimit::timeout));
  };
  const auto lowered = budget.is_expired() ? nullptr : member.target(MemberCode::of_user);
  if (!lowered) return budget.is_expired() ? stopped() : open("its code could not be read");
  contents::Answer answer = of_target(*lowered, member, of.storage.value(), settings, end);
  if (constructs) answer = of_constructor(std::move(answer), member, of);
  return answer.kind != AnswerKind::proved && budget.is_expired() ? stopped() : answer;
}

}  // namespace heapsum::check
