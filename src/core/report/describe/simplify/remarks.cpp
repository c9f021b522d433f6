// SPDX-License-Identifier: Apache-2.0
// What a printed path says for its readers only: the variables behind its short names, the cases of its reads behind writes,
// its overwritten writes, and the aliases that --k forces.
#include "describe/simplify/simple_path.hpp"

namespace heapsum::report {

const Holder* SimplePath::holder_of(const semantics::AccessPath& reference) const {
  const auto id = late_names_.find(&reference);
  const Holder* found =
      id == late_names_.end() ? nullptr : pass_->holders_of_references.find(id->second);
  return found != nullptr && found->event < horizon_ ? found : nullptr;
}

const Holder* SimplePath::holder_of(guard::NumberTerm number) const {
  const Holder* found =
      number.is_literal() ? nullptr : pass_->holders_of_numbers.find(number.node());
  return found != nullptr && found->event < horizon_ ? found : nullptr;
}

std::vector<SimplePath::Case> SimplePath::cases_of(const semantics::AccessPath& read) const {
  const auto id = late_names_.find(&read);
  const auto* found = id == late_names_.end() ? nullptr : pass_->late_reads.find(id->second);
  if (found == nullptr) return {};
  std::vector<Case> all;
  all.reserve(found->size());
  for (const auto& [when, value] : *found) all.push_back({when, shown(value)});
  return all;
}

std::vector<SimplePath::Overwritten> SimplePath::overwritten() const {
  constexpr std::size_t kFew = 4;
  const WriteLog& log = pass_->log;
  std::vector<std::uint32_t> all, through_alias;
  for (std::uint32_t w = 1; w <= log.size() && through_alias.size() < kFew; ++w) {
    if (log[w].hidden_by == 0 || log[w].holder == guard::kNullTerm) continue;
    if (all.size() <= kFew) all.push_back(w);
    if (log[log[w].hidden_by].holder != log[w].holder) through_alias.push_back(w);
  }
  std::vector<Overwritten> found;
  for (const std::uint32_t w : all.size() <= kFew ? all : through_alias) {
    std::uint32_t by = w;
    while (by != 0 && log[by].is_hidden) by = log[by].hidden_by;
    if (by != 0) found.push_back({{Line::Kind::write, w, log[w].events, written(log[w])}, by});
  }
  return found;
}

semantics::AccessPathPtr SimplePath::beyond(std::uint32_t k) {
  const NameTable& names = pass_->names;
  for (const ShownTests::Test& test : pass_->tests.all()) {
    const auto atom = test.formula.negated() ? names.name_of(test.formula) : std::nullopt;
    if (!atom || names[*atom].key.form != Name::Form::same ||
        names[*atom].key.detail != NameTable::kNull)
      continue;
    const NameId object = names[*atom].key.base;
    if (names[object].equal || names[object].hops < k || !names[object].is_plain) continue;
    std::uint32_t depth = 0;
    NameId at = object;
    for (; names[at].key.form == Name::Form::read; at = names[at].key.base) {
      const syntax::Field& field = syntax::field(program_, names[at].owner, names[at].slot);
      if (!field.is_part && !program_[field.type.resolved.of].is_stream) ++depth;
    }
    if (depth + (names[at].key.form == Name::Form::parameter ? 1 : 0) > k) return path(object);
  }
  return nullptr;
}

}  // namespace heapsum::report
