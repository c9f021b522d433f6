// SPDX-License-Identifier: Apache-2.0
// What a printed path says for its readers only: the variables behind its short names, and the aliases that --k forces.
#include "describe/simplify/simple_path.hpp"
#include "describe/simplify/variables.hpp"

namespace heapsum::report {
namespace {

bool has_many_operands(const guard::Terms& terms, guard::NumberTerm whole) {
  constexpr std::size_t kManyOperands = 4, kMostLooks = 32;
  std::vector<guard::NumberTerm> seen{whole};
  std::size_t operands = 1;
  for (std::size_t i = 0; i < std::min(seen.size(), kMostLooks) && operands < kManyOperands; ++i) {
    if (seen[i].is_literal()) continue;
    const guard::NumberNode& n = terms.node(seen[i]);
    if (!n.left.is_literal() && !n.right.is_literal()) ++operands;
    seen.insert(seen.end(), {n.left, n.right});
  }
  return operands >= kManyOperands;
}

}  // namespace

void SimplePath::find_holders(const FrontEnd& source) {
  const NameTable& names = pass_->names;
  for (const semantics::Event& e : events_) {
    if (!is_decision(e)) continue;
    for (const HeldValue& held : held_values(program_, names.terms(), e)) {
      if (held.variable == nullptr) continue;
      const auto note = [&](auto& holders, const auto& key, bool is_repeated) {
        if (std::string stem = stem_of(source, *held.variable);
            !stem.empty() && source.is_users(e.where))
          holders.try_emplace(key, Holder{std::move(stem), is_repeated});
      };
      if (const auto* r = std::get_if<semantics::Reference>(&held.value)) {
        if (!r->is_certain() || !r->location().is_symbolic()) continue;
        const NameId id =
            names.simplest(pass_->name_of(static_cast<guard::TermId>(r->location().index())));
        if (!names[id].is_plain) note(holders_of_references_, path(id).get(), names[id].uses > 2);
      } else if (const auto number = std::get<guard::NumberTerm>(pass_->value(held.value));
                 has_many_operands(names.terms(), number)) {
        note(holders_of_numbers_, number, true);
      }
    }
  }
}

const SimplePath::Holder* SimplePath::holder_of(const semantics::AccessPath& reference) const {
  const auto found = holders_of_references_.find(&reference);
  return found == holders_of_references_.end() ? nullptr : &found->second;
}

const SimplePath::Holder* SimplePath::holder_of(guard::NumberTerm number) const {
  const auto found = holders_of_numbers_.find(number);
  return found == holders_of_numbers_.end() ? nullptr : &found->second;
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
