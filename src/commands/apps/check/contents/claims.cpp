// SPDX-License-Identifier: Apache-2.0
#include "claims.hpp"

#include <algorithm>
#include <atomic>
#include <functional>
#include <future>
#include <map>
#include <ranges>

#include <fmt/format.h>

#include "agreement.hpp"
#include "answers.hpp"
#include "java/reached.hpp"
#include "keeping/any_size.hpp"
#include "keeping/on_trees.hpp"
#include "keeping/verdicts.hpp"
#include "owned_entries.hpp"

namespace heapsum::check {

namespace {

using Claim = report::ContentsClaim;

/// A proof of contents includes that of the invariant, so it is not tried where that has failed.
bool is_proved_for_every_size(verdict::Table table) {
  using enum report::Extent::Kind;
  excuse_refusals(table.defects());
  const report::MethodCheck row = table.row();
  if (!row.extents || row.vacuous || row.extents->invariant.kind == broken ||
      row.extents->failures.kind == broken)
    return false;
  return (row.induction && row.induction->is_any_size) ||
         (row.extents->invariant.kind == every_size && row.extents->failures.kind == every_size);
}

constexpr const char *kUnprovedMethod = "its contents are not proved, which --contents asks for",
                     *kUnprovedClass =
                         "the contents of its class are not proved, which --contents asks for";

bool is_no_constructor(contents::Operation operation) {
  return operation != contents::Operation::construct;
}

void require(const Settings& settings, verdict::Table& table, const char* sentence) {
  if (settings.requires_contents)
    table.add(verdict::Premise{.sentence = sentence, .is_of_contents = true});
}

/// An iterator, for example, is no container itself.
bool may_change_any(const std::vector<EntryStorage>& containers,
                    const programs::TargetList::Made& method) {
  if (!method) return true;
  const DataFlows flows = flows_of(*method.value(), method.value()->program.entry);
  return std::ranges::any_of(containers,
                             [&](const EntryStorage& one) { return one.is_changed_by(flows); });
}

class ClassClaims {
 public:
  struct Method {
    verdict::Table& table;
    std::string entry;  // as an Entry has it
    const ClassMember* member = nullptr;
    std::optional<contents::Answer> answer{};
  };

  ClassClaims(std::vector<ClassMember> members, std::vector<Method> methods,
              const Settings& settings, task::Deadline end)
      : class_{std::move(members)}, methods_(std::move(methods)), settings_(settings), end_(end) {
    for (Method& m : methods_)
      if (const auto at = std::ranges::find(class_.members, m.entry, &ClassMember::method);
          at != class_.members.end())
        m.member = &*at;
    const auto has_role = [](const Method& m) {
      return m.member != nullptr && !m.member->roles.empty() &&
             is_no_constructor(m.member->roles[0].operation);
    };
    if (!has_container_roles(class_.members) ||
        (!settings.requires_contents && std::ranges::none_of(methods_, has_role)))
      return;
    for (ClassMember& member : class_.members) member.flows = member.read_flows();
    class_.storage = storage_of(class_.members);
  }

  [[nodiscard]] const std::optional<EntryStorage>& storage() const { return class_.storage; }

  [[nodiscard]] std::set<report::TrustedFact> trusted() const {
    std::set<report::TrustedFact> all;
    for (const Method& m : methods_)
      if (settings_.requires_contents && is_proved(m.answer) && m.answer->needs_bound)
        all.insert(m.answer->is_of_tree ? bound_on_trees() : bound_on_sizes());
    return all;
  }

  /// Returns the gaps of the class.
  std::vector<std::string> add() {
    const std::string& why_not_plain = class_.storage.value().why_not_plain;
    if (why_not_plain.empty()) prove_all();
    for (Method& m : methods_) {
      const Claim claim = claim_of(m);
      m.table.add(claim);
      if (claim.kind != Claim::Kind::proved && (!claim.meaning.empty() || may_write(m)))
        require(settings_, m.table, kUnprovedMethod);
    }
    std::vector<std::string> gaps =
        why_not_plain.empty() ? gaps_of_statements()
                              : std::vector{"its contents are not covered, since " + why_not_plain};
    if (!gaps.empty()) require(settings_, methods_[0].table, kUnprovedClass);
    return gaps;
  }

 private:
  static bool is_proved(const std::optional<contents::Answer>& answer) {
    return answer && answer->kind == contents::Answer::Kind::proved;
  }

  [[nodiscard]] bool may_write(const Method& m) const {
    return m.member == nullptr || !m.member->flows ||
           class_.storage.value().is_changed_by(*m.member->flows);
  }

  void prove_all() {
    std::vector<Method*> open;
    for (Method& m : methods_)
      if (m.member != nullptr && !m.member->roles.empty() &&
          !m.table.search().value().row.contents && is_proved_for_every_size(m.table))
        open.push_back(&m);
    std::atomic<std::size_t> next = 0;
    const auto work = [&] {
      for (std::size_t i = next++; i < open.size(); i = next++)
        open[i]->answer = answer_for(*open[i]->member, class_, settings_.how, end_);
    };
    std::vector<std::future<void>> others;
    while (others.size() + 1 < std::min<std::size_t>(settings_.how.jobs, open.size()))
      others.push_back(std::async(std::launch::async, work));
    work();
    for (std::future<void>& other : others) other.get();
  }

  [[nodiscard]] Claim claim_of(const Method& m) const {
    using enum contents::Answer::Kind;
    if (m.member == nullptr || m.member->roles.empty()) return {};
    const contents::Role& role = m.member->roles.back();
    const bool has_chosen = m.answer && m.answer->operation != contents::Operation::none;
    Claim claim{.meaning = std::string(
                    contents::meaning_of(has_chosen ? m.answer->operation : role.operation)),
                .is_of_interface = !role.interface.empty()};
    if (!class_.storage.value().why_not_plain.empty()) return claim;
    claim.kind = !m.answer || m.answer->kind == open ? Claim::Kind::open
                 : m.answer->kind == proved          ? Claim::Kind::proved
                                                     : Claim::Kind::not_covered;
    claim.sentence =
        m.answer ? m.answer->sentence : "the method itself has no proof for every size";
    return claim;
  }

  /// A selection needs a lookup and the constructors too. They are proved without a search.
  [[nodiscard]] std::vector<Method> unselected(const auto& is_wanted, bool needs_all) const {
    std::vector<Method> all;
    for (const ClassMember& member : class_.members) {
      if (member.is_excluded || std::ranges::contains(methods_, &member, &Method::member) ||
          std::ranges::none_of(member.roles, is_wanted, &contents::Role::operation))
        continue;
      all.push_back({methods_[0].table, member.method, &member,
                     answer_for(member, class_, settings_.how, end_)});
      if (!needs_all && is_proved(all.back().answer)) break;
    }
    return all;
  }

  [[nodiscard]] std::vector<std::string> gaps_of_statements() const {
    const auto shows = [](const Method& m) {
      return is_proved(m.answer) && contents::shows_entries(m.answer->operation);
    };
    std::vector<std::string> gaps;
    std::vector<Method> all = methods_;
    if (settings_.requires_contents) {
      // A proof for a sequence is cheap, and says little until the other methods agree on its ends and indices.
      const bool needs_all = std::ranges::any_of(
          all, [](const Method& m) { return is_proved(m.answer) && !m.answer->is_of_tree; });
      if (needs_all || std::ranges::none_of(all, shows))
        for (const Method& m :
             unselected(needs_all ? is_no_constructor : contents::shows_entries, needs_all))
          all.push_back(m);
      if (std::ranges::none_of(all, shows))
        gaps.emplace_back("no method is proved to look an entry up or to take one");
      const auto made = unselected(std::not_fn(is_no_constructor), true);
      const auto is_chosen_constructor = [](const ClassMember& m) {
        return !m.is_excluded && !m.roles.empty() && !is_no_constructor(m.roles[0].operation);
      };
      const bool excludes_all = std::ranges::any_of(class_.members, &ClassMember::is_excluded) &&
                                std::ranges::none_of(class_.members, is_chosen_constructor);
      if (excludes_all || !std::ranges::all_of(made, is_proved, &Method::answer))
        gaps.emplace_back("it is not proved that a new object is empty");
      // A constructor that is not checked has its choices too.
      for (const Method& m : made) all.push_back(m);
      if (auto why = why_entries_may_be_shared(class_, settings_.how, end_))
        gaps.push_back(*std::move(why));
    }
    std::vector<std::pair<std::string, std::vector<contents::Conventions>>> choices;
    for (const Method& m : all)
      if (is_proved(m.answer))
        choices.emplace_back(m.entry.substr(0, m.entry.find('(')), m.answer->conventions);
    if (std::string sentence = disagreement(choices); !sentence.empty())
      gaps.push_back(std::move(sentence));
    return gaps;
  }

  ContainerClass class_;
  std::vector<Method> methods_;
  const Settings& settings_;
  const task::Deadline end_;
};

}  // namespace

ContentsFindings add_contents(const Supply& supply, const Settings& settings, task::Deadline end,
                              std::span<CheckedMethod> checked) {
  std::map<std::string, std::vector<std::size_t>> by_class;
  for (std::size_t at = 0; at < checked.size(); ++at)
    if (const auto& search = checked[at].table.search();
        search && search->row.options.keeps_invariants)
      by_class[entry_at(supply, at).owner].push_back(at);
  ContentsFindings found;
  const Budget budget = settings.how.budget.until(end);
  std::vector<EntryStorage> containers;
  std::vector<std::size_t> others;
  for (const auto& [owner, numbers] : by_class) {
    std::vector<ClassClaims::Method> methods;
    for (const std::size_t at : numbers)
      methods.push_back({checked[at].table, entry_at(supply, at).method});
    ClassClaims claims(members_of(supply.list(), owner, numbers, budget), methods, settings, end);
    if (!claims.storage()) {
      others.append_range(numbers);
      continue;
    }
    containers.push_back(*claims.storage());
    const std::string& entry = methods[0].table.search().value().row.entry;
    for (const std::string& gap : claims.add())
      found.gaps.push_back(
          fmt::format("{}: {}", entry.substr(0, entry.rfind('.', entry.find('('))), gap));
    found.trusted.merge(claims.trusted());
  }
  if (!settings.requires_contents) return found;
  if (containers.empty())
    found.gaps.emplace_back(
        budget.is_expired() ? "the time was over before the proofs of contents began"
                            : "no class was found to store its elements in nodes or in an array");
  for (const std::size_t at : others) {
    checked[at].table.add(Claim{});
    if (!containers.empty() &&
        (budget.is_expired() || may_change_any(containers, supply.list().target(at, {budget}))))
      require(settings, checked[at].table, kUnprovedMethod);
  }
  if (containers.empty() && !checked.empty()) require(settings, checked[0].table, kUnprovedClass);
  return found;
}

}  // namespace heapsum::check
