// SPDX-License-Identifier: Apache-2.0
#include "proof.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::check {
namespace {

/// A store into an object of the input is not followed. A later load yields a part or a foreign object instead, which is right if
/// the store itself keeps the rule.
class OwnershipProof final : ValueFlow {
 public:
  OwnershipProof(const programs::Target& target, const Footprint& footprint,
                 const std::set<std::size_t>& owned)
      : ValueFlow(target, footprint.roles), footprint_(footprint), owned_parameters_(owned) {}

  OwnershipDoubts doubts() && {
    const syntax::ExprId entry = program_[program_.entry].body;
    try {
      for (const AbstractObject& result : run(program_.entry, operands()))
        if (footprint_.asserts_result && is_new_of_class(result))
          own(entry, result, result, footprint_.of_object());
        else
          escape(entry, result, Seen::directly);
    } catch (const GaveUp& why) {
      return {why.at};
    }
    for (const AbstractObject& exception : thrown()) escape(entry, exception, Seen::directly);
    for (const auto& [at, owner, depths, value] : stores_) place(at, value, owner, depths);
    for (const auto& [object, at] : open_parts_)
      if (escaped_.contains({object, Seen::directly})) doubt(at);
    return found_;
  }

 private:
  using Kind = AbstractObject::Kind;
  using Owner = std::pair<Kind, std::uint32_t>;  // an asserted or an allocated object
  enum class Seen : std::uint8_t { directly, read_only };

  static Owner owner_of(const AbstractObject& o) {
    return {o.kind == Kind::part ? Kind::asserted : o.kind, o.number};
  }

  void doubt(syntax::ExprId at) { found_.of_rule = found_.of_rule.value_or(at); }

  /// `depths.read` of an inner object counts the fields that lead on to the asserted one.
  [[nodiscard]] AbstractObject operand(std::uint32_t number, std::size_t hops) const {
    if (hops > 0) return {Kind::inner, number, {static_cast<std::int8_t>(hops)}};
    return {Kind::asserted, number, footprint_.of_object()};
  }

  /// An owned node is as deep as those that its link leads to.
  [[nodiscard]] AbstractObject unasserted(std::size_t slot, syntax::Type type) const {
    if (!owned_parameters_.contains(slot) || footprint_.operands.size() != 1)
      return {Kind::foreign};
    for (std::size_t n = 0; syntax::has_slot(program_, type.of, syntax::FieldSlot(n)); ++n) {
      const syntax::FieldOf f = syntax::field_of(program_, type.of, syntax::FieldSlot(n));
      if (const Depths depths = footprint_.behind({}, f);
          syntax::field(program_, f).type.resolved == type && depths.changing >= 0)
        return {Kind::part, 0, depths};
    }
    return {Kind::foreign};
  }

  std::vector<AbstractObjects> operands() {
    std::vector<syntax::Type> types{{syntax::Type::Kind::object, program_.entry_owner}};
    if (!program_.has_this()) types[0] = {};
    for (const syntax::Parameter& p : program_[program_.entry].parameters)
      types.push_back(p.type.resolved);
    std::vector<AbstractObjects> all;
    for (const syntax::Type type : types) {
      const auto& asserted = footprint_.operands;
      const auto it =
          std::ranges::find(asserted, syntax::LocalSlot(all.size()), &Footprint::Operand::slot);
      all.push_back(
          typed(it == asserted.end()
                    ? unasserted(all.size(), type)
                    : operand(static_cast<std::uint32_t>(it - asserted.begin()), it->path.size()),
                type));
    }
    return all;
  }

  AbstractObjects loaded(const AbstractObject& holder, const syntax::FieldOf& f,
                         syntax::Type type) override {
    if (holder.kind == Kind::inner) {
      const std::vector<syntax::FieldOf>& path = footprint_.operands[holder.number].path;
      const auto hops = static_cast<std::uint8_t>(holder.depths.read);
      if (f == path[path.size() - hops]) return typed(operand(holder.number, hops - 1U), type);
    }
    const bool is_foreign = holder.kind == Kind::inner || holder.kind == Kind::foreign;
    const Depths depths = footprint_.behind(holder.depths, f);
    if (depths.changing < 0 || (is_foreign && footprint_.is_confined(f)))
      return typed({Kind::foreign}, type);
    if (is_foreign) return typed({Kind::stranger, 0, depths}, type);
    return typed({holder.kind == Kind::asserted ? Kind::part : holder.kind, holder.number, depths},
                 type);
  }

  AbstractObjects loaded_static(const syntax::FieldOf& f, syntax::Type type) override {
    const Depths depths = footprint_.behind({}, f);
    return typed(depths.changing < 0 ? AbstractObject{Kind::foreign}
                                     : AbstractObject{Kind::shared, 0, depths},
                 type);
  }

  // OWNERSHIP write
  //   a field that the invariant reads is written only in a new object, an asserted one, a part of it, or nobody's part
  void stored(syntax::ExprId at, const AbstractObject* holder, const syntax::FieldOf& f,
              const AbstractObjects& value) override {
    const bool is_own =
        holder != nullptr && (holder->kind == Kind::asserted || holder->kind == Kind::part);
    for (const AbstractObject& one : value)
      stores_.emplace(at, is_own ? *holder : AbstractObject{Kind::foreign},
                      is_own ? footprint_.behind(holder->depths, f) : Depths{}, one);
    if (!footprint_.is_changing(f)) return;
    if (is_own && holder->kind == Kind::part && !footprint_.is_of_library(f))
      found_.of_stale = found_.of_stale.value_or(at);
    if (footprint_.is_of_one_static(f)) {
      if (!footprint_.is_asserted_of_sentinel(f))
        found_.of_sentinel = found_.of_sentinel.value_or(at);
    } else if (!is_own) {
      const bool is_foreign =
          holder != nullptr && (holder->kind == Kind::foreign || holder->kind == Kind::inner);
      if (!is_foreign || !footprint_.is_confined(f)) doubt(at);
    } else if (!footprint_.is_asserted_of_sentinel(f) &&
               (holder->kind == Kind::part ? !footprint_.sentinels.empty()
                                           : may_be(*holder, &Footprint::is_sentinel))) {
      found_.of_sentinel = found_.of_sentinel.value_or(at);
    }
  }

  void given_away(syntax::ExprId at, const AbstractObjects& objects) override {
    for (const AbstractObject& one : objects)
      stores_.emplace(at, AbstractObject{Kind::foreign}, Depths{}, one);
  }

  template <typename Test>
  [[nodiscard]] bool may_be(const AbstractObject& o, const Test& test) const {
    if (o.kind == Kind::allocated) return std::invoke(test, footprint_, o.type);
    return std::ranges::any_of(std::views::iota(0UZ, program_.classes.size()), [&](std::size_t c) {
      return is_subclass(program_, syntax::ClassId(c), o.type) &&
             std::invoke(test, footprint_, syntax::ClassId(c));
    });
  }

  [[nodiscard]] bool is_new_of_class(const AbstractObject& o) const {
    return o.kind == Kind::allocated && footprint_.is_checked(o.type);
  }

  // OWNERSHIP take
  //   a part is new or was a part of the same object, and a new one gets one owner
  void place(syntax::ExprId at, const AbstractObject& value, const AbstractObject& owner,
             Depths depths) {
    if (value.kind == Kind::allocated && depths.read >= 0) return own(at, value, owner, depths);
    if (depths.changing < 0 || !may_be(value, std::not_fn(&Footprint::is_fixed)))
      return escape(at, value, Seen::directly);
    if (value.kind == Kind::shared && footprint_.is_sentinel(value.type)) return;
    if (owner_of(value) != owner_of(owner) || (value.kind == Kind::part && value.depths != depths &&
                                               may_be(value, &Footprint::is_container)))
      doubt(at);
  }

  void own(syntax::ExprId at, const AbstractObject& made, const AbstractObject& owner,
           Depths depths) {
    if (!owned_.emplace(made, owner_of(owner), depths).second) return;
    const bool is_part = depths.changing >= 0 && !footprint_.is_fixed(made.type);
    if (is_part && owners_.try_emplace(made, owner_of(owner)).first->second != owner_of(owner))
      doubt(at);
    if (is_part && depths.open >= 0 && footprint_.is_open(made.type)) open_parts_.emplace(made, at);
    for (const auto& [f, values] : contents_of(made))
      for (const AbstractObject& value : values)
        // Only the owner leads to its parts, so their references to it hand nothing out.
        if (value != owner || made == owner) place(at, value, owner, footprint_.behind(depths, f));
  }

  // OWNERSHIP leave
  //   no open part leaves, and no new object of the class but the result
  void escape(syntax::ExprId at, const AbstractObject& o, Seen seen) {
    if (o.kind == Kind::part || o.kind == Kind::stranger || o.kind == Kind::shared) {
      if (o.depths.open >= (seen == Seen::read_only ? 1 : 0) && may_be(o, &Footprint::is_open))
        doubt(at);
      return;
    }
    if (o.kind != Kind::allocated || !escaped_.emplace(o, seen).second) return;
    if (is_new_of_class(o)) return doubt(at);
    const bool hides = roles_.read_only.contains(o.type) || seen == Seen::read_only;
    for (const auto& [f, values] : contents_of(o))
      for (const AbstractObject& value : values)
        escape(at, value, hides && footprint_.is_inside(f) ? Seen::read_only : Seen::directly);
  }

  const Footprint& footprint_;
  const std::set<std::size_t>& owned_parameters_;
  std::set<std::tuple<syntax::ExprId, AbstractObject, Depths, AbstractObject>> stores_;
  std::set<std::tuple<AbstractObject, Owner, Depths>> owned_;
  std::set<std::pair<AbstractObject, Seen>> escaped_;
  std::map<AbstractObject, Owner> owners_;
  std::map<AbstractObject, syntax::ExprId> open_parts_;
  OwnershipDoubts found_;
};

}  // namespace

OwnershipDoubts doubts_of_ownership(const programs::Target& target, const Footprint& footprint,
                                    const std::set<std::size_t>& owned) {
  return OwnershipProof(target, footprint, owned).doubts();
}

}  // namespace heapsum::check
