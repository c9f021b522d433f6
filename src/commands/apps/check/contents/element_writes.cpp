// SPDX-License-Identifier: Apache-2.0
#include "element_writes.hpp"

#include "keeping/ownership/value_flow.hpp"

namespace heapsum::check {

namespace {

class ElementWrites final : ValueFlow {
 public:
  ElementWrites(const programs::Target& target, const syntax::Roles& roles,
                const contents::Entries& entries, const std::set<syntax::FieldOf>& held)
      : ValueFlow(target, roles), entries_(entries), held_(held) {}

  bool any() && {
    std::vector operands{program_.has_this() ? typed(kOfContainer, {syntax::Type::Kind::object,
                                                                    program_.entry_owner})
                                             : AbstractObjects{}};
    for (const syntax::Parameter& p : program_[program_.entry].parameters)
      operands.push_back(typed(kOfElement, p.type.resolved));
    try {
      run(program_.entry, operands);
    } catch (const GaveUp&) {
      return true;
    }
    return is_found_;
  }

 private:
  static constexpr AbstractObject kOfContainer{AbstractObject::Kind::part},
      kOfElement{AbstractObject::Kind::foreign};

  /// The container consists of its nodes, or of its array. Any other object may be an element that an earlier call has kept.
  [[nodiscard]] bool leads_to_container(const syntax::FieldOf& f, syntax::Type type) const {
    if (!entries_.key) return held_.contains(f);
    const syntax::ClassId node = entries_.key->first;
    return f != entries_.key && f != entries_.value && type.kind == syntax::Type::Kind::object &&
           type.of != program_.object &&
           (is_subclass(program_, type.of, node) || is_subclass(program_, node, type.of));
  }

  AbstractObjects loaded(const AbstractObject& holder, const syntax::FieldOf& f,
                         syntax::Type type) override {
    return typed(
        holder.kind == kOfContainer.kind && leads_to_container(f, type) ? kOfContainer : kOfElement,
        type);
  }

  AbstractObjects loaded_static(const syntax::FieldOf& f, syntax::Type type) override {
    return loaded(kOfContainer, f, type);
  }

  /// A call without a body, such as `equals`, counts as a store of cells. That means nothing for an object of unknown class.
  void stored(syntax::ExprId /*at*/, const AbstractObject* holder, const syntax::FieldOf& f,
              const AbstractObjects& /*value*/) override {
    if (holder != nullptr && holder->kind == kOfElement.kind)
      is_found_ |= f == syntax::kElements
                       ? !roles_.element_types.contains(holder->type)
                       : roles_.writers.contains(f) && !roles_.values.contains(f.first);
  }

  void given_away(syntax::ExprId /*at*/, const AbstractObjects& /*objects*/) override {}

  const contents::Entries& entries_;
  const std::set<syntax::FieldOf>& held_;
  bool is_found_ = false;
};

}  // namespace

bool may_write_element(const programs::Target& target, const contents::Entries& entries,
                       const std::set<syntax::FieldOf>& held) {
  const syntax::Roles roles = target.front_end()->roles();
  return ElementWrites(target, roles, entries, held).any();
}

}  // namespace heapsum::check
