// SPDX-License-Identifier: Apache-2.0
#include "keywords.hpp"

#include <algorithm>
#include <vector>

#include <heapsum/base/spelling.hpp>

namespace heapsum::jml {

namespace {

/// The usual spelling of each clause comes first.
std::vector<Keyword> keyword_table() {
  using Role = Keyword::Role;
  using enum ClauseKind;
  std::vector<Keyword> all;
  const auto add = [&](Role role, std::string_view words, ClauseKind kind = requires_that) {
    while (!words.empty()) {
      const std::size_t end = std::min(words.find(' '), words.size());
      all.push_back({words.substr(0, end), role, kind});
      words.remove_prefix(std::min(end + 1, words.size()));
    }
  };
  add(Role::clause, "requires pre", requires_that);
  add(Role::clause, "ensures post", ensures);
  add(Role::clause, "signals exsures", signals);
  add(Role::clause, "signals_only", signals_only);
  add(Role::clause, "assignable assigns assigning modifies modifiable modifying writes writing",
      assignable);
  add(Role::clause, "invariant", invariant);
  add(Role::clause, "constraint", constraint);
  add(Role::clause, "initially", initially);
  add(Role::clause, "represents", represents);
  add(Role::clause, "assert check hence_by", assert_that);
  add(Role::clause, "assume", assume);
  add(Role::clause, "unreachable", unreachable);
  add(Role::clause, "set", set);
  add(Role::clause, "loop_invariant maintaining maintains", loop_invariant);
  add(Role::clause, "decreases decreasing loop_decreases loop_variant", decreases);
  add(Role::clause, "loop_writes loop_modifies loop_assigns loop_assignable", loop_writes);
  add(Role::ghost, "ghost", ghost);
  add(Role::modifier,
      "public private protected static instance final abstract pure spec_pure strictly_pure "
      "no_state heap_free function helper nullable non_null Nullable NonNull Pure "
      "nullable_by_default non_null_by_default spec_public spec_protected behavior behaviour code "
      "code_java_math spec_java_math spec_bigint_math skipesc skiprac skip_esc skip_rac inline "
      "extract begin end");
  add(Role::unchecked_modifier,
      "code_safe_math code_bigint_math spec_safe_math uninitialized query secret peer rep readonly "
      "immutable monitored two_state refining");
  add(Role::unchecked_promise,
      "accessible reads diverges measured_by captures callable working_space duration when "
      "monitors_for readable writable returns breaks continues depends reachable determines "
      "behaviors recommends model_program choose");
  add(Role::unchecked_assumption, "axiom forall havoc requires_free");
  add(Role::without_obligation, "show halt split debug nowarn comment use print");
  add(Role::also, "also implies_that for_example example");
  add(Role::normal_behavior, "normal_behavior normal_behaviour normal_example");
  add(Role::exceptional_behavior, "exceptional_behavior exceptional_behaviour exceptional_example");
  add(Role::model, "model");
  add(Role::old, "old");
  add(Role::in, "in");
  add(Role::maps, "maps");
  add(Role::region, "region");
  return all;
}

const std::vector<Keyword>& keywords() {
  static const std::vector<Keyword> kAll = keyword_table();
  return kAll;
}

}  // namespace

const Keyword* keyword_of(std::string_view word) {
  constexpr std::string_view kAgain = "_redundantly";
  if (word.ends_with(kAgain)) word.remove_suffix(kAgain.size());
  const auto at = std::ranges::find(keywords(), word, &Keyword::word);
  return at == keywords().end() ? nullptr : &*at;
}

std::string_view word_of(ClauseKind kind) {
  return std::ranges::find(keywords(), kind, &Keyword::kind)->word;
}

std::string_view nearest_keyword(std::string_view word) {
  constexpr std::size_t kShortest = 6;  // any word is close to a short one
  std::vector<std::string_view> all;
  for (const Keyword& k : keywords())
    if (k.word.size() >= kShortest) all.push_back(k.word);
  return nearest(word, all);
}

}  // namespace heapsum::jml
