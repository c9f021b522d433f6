// SPDX-License-Identifier: Apache-2.0
// What of the contracts the verdict on one entry method leaves unchecked, and what it trusts.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/projects/java_subject.hpp>

#include "contracts.hpp"

namespace heapsum::programs {

namespace {

std::string internal_name(const Contracted& source, const std::string& type) {
  return source.woven.package.empty() ? type : source.woven.package + "/" + type;
}

bool has_class(const lower::Lowered& lowered, const std::string& internal) {
  return std::ranges::any_of(lowered.names.classes,
                             [&](const auto& names) { return names.second == internal; });
}

/// The program has code of the method.
bool runs(const lower::Lowered& lowered, const Contracted& source, const jml::NotChecked& of) {
  const syntax::Program& program = lowered.program;
  return source.is_specification() ||
         std::ranges::any_of(program.exprs, [&](const syntax::Expr& e) {
           const std::uint32_t line = program.source.place(e.where.begin).line;
           return of.first_line != 0 && of.first_line <= line && line <= of.last_line &&
                  program.source.file_at(e.where.begin) == source.file_name;
         });
}

struct ContractGap {
  const jml::NotChecked* what;
  bool is_assumed;  // the entry would have assumed it
};

std::vector<ContractGap> gaps_of(const std::vector<Contracted>& sources,
                                 const lower::Lowered& lowered) {
  const lower::JavaNames& names = lowered.names;
  const std::string entry = shown_method(names.entry_method, names.entry_owner);
  std::vector<ContractGap> all;
  for (const Contracted& source : sources) {
    const bool is_own = std::ranges::count(source.classes, names.entry_owner) > 0;
    for (const jml::NotChecked& n : source.woven.not_checked) {
      const std::string type = internal_name(source, n.type);
      const bool is_used = n.type.empty() || has_class(lowered, type);
      const bool applies = n.method.empty()
                               ? is_own || is_used
                               : (type == names.entry_owner && n.method == entry) ||
                                     (n.lost != jml::Lost::promise && runs(lowered, source, n));
      if (applies) all.push_back({&n, n.lost == jml::Lost::assumption && is_used});
    }
  }
  return all;
}

ContractPrimitives primitives_of(const lower::Lowered& lowered) {
  const syntax::Program& program = lowered.program;
  ContractPrimitives found;
  for (std::size_t i = 0; i < program.methods.size(); ++i) {
    const syntax::Method& m = program.methods[i];
    const auto owner = lowered.names.classes.find(program[m.owner].name);
    if (owner == lowered.names.classes.end() || m.kind != syntax::Method::Kind::of_class) continue;
    const syntax::MethodId id(i);
    if (owner->second == "heapsum/Jml$Snapshot") found.snapshots.push_back(id);
    if (owner->second != "heapsum/Jml") continue;
    if (m.name == "each") found.each = id;
    if (m.name == "testAt") found.test_at = id;
    if (m.name == "total") found.total = id;
    if (m.name == "valueAt") found.value_at = id;
    if (m.name == "loopHead") found.loop_head = id;
  }
  return found;
}

void add_defaults(const Contracted& source, const lower::Lowered& lowered,
                  std::vector<TrustedByContract>& into) {
  const lower::JavaNames& names = lowered.names;
  const std::string entry = shown_method(names.entry_method, names.entry_owner);
  const std::string of = classfile::java_name(names.entry_owner);
  for (const jml::Declared& d : source.woven.methods) {
    if (internal_name(source, d.type) != names.entry_owner || d.name != entry) continue;
    if (d.assumes_non_null)
      into.push_back(
          {"jml-non-null", fmt::format("The reference parameters of the methods of {} are not null "
                                       "unless declared nullable, which is JML's default.",
                                       of)});
    for (const std::string& type : d.admits)
      into.push_back({"jml-throws",
                      fmt::format("{}.{} declares `throws {}`, so a run-time error in it is not a "
                                  "defect.",
                                  of, entry, type)});
  }
}

/// Invariants are asserted of receivers and arguments, by the methods of the checked file.
void add_invariants(const Contracted& source, const lower::Lowered& lowered,
                    std::vector<TrustedByContract>& into) {
  for (const syntax::Method& m : lowered.program.methods) {
    const auto owner = lowered.names.classes.find(lowered.program[m.owner].name);
    if (owner == lowered.names.classes.end() ||
        std::ranges::count(source.classes, owner->second) == 0)
      continue;
    const jml::Clause* clause =
        source.woven.clause(lowered.program.source.place(lowered.program[m.body].where.begin).line);
    if (clause != nullptr && duty_of(clause->text) == syntax::Duty::invariant &&
        !clause->text.starts_with("loop_"))
      into.push_back(
          {"jml-invariant",
           fmt::format("The invariants and non-null fields of {} hold at entry: only its "
                       "own methods change what they read.",
                       classfile::java_name(owner->second))});
  }
}

}  // namespace

std::vector<std::string> JavaSubject::not_checked(const lower::Lowered& lowered) const {
  std::vector<std::string> all;
  for (const ContractGap& gap : gaps_of(contracted_, lowered))
    if (std::ranges::count(all, gap.what->what) == 0) all.push_back(gap.what->what);
  return all;
}

ContractFacts JavaSubject::contract_facts(const lower::Lowered& lowered) const {
  ContractFacts facts;
  if (contracted_.empty()) return facts;
  for (const ContractGap& gap : gaps_of(contracted_, lowered))
    if (gap.is_assumed && facts.dropped_assumption.empty())
      facts.dropped_assumption = gap.what->location;
  facts.primitives = primitives_of(lowered);
  for (const Contracted& source : contracted_) {
    add_defaults(source, lowered, facts.trusted);
    add_invariants(source, lowered, facts.trusted);
  }
  for (const std::string& callee : lowered.program.by_contract)
    facts.trusted.push_back(
        {"jml-contract",
         fmt::format(
             "{} meets its contract, which replaces its calls; this run has not proved that.",
             callee),
         callee});
  if (!lowered.program.by_contract.empty())
    facts.trusted.push_back({"jml-termination", "A call that its contract replaces terminates."});
  return facts;
}

}  // namespace heapsum::programs
