// SPDX-License-Identifier: Apache-2.0
#include "element_writes.hpp"

#include "keeping/ownership/value_flow.hpp"

namespace heapsum::check {

namespace {

class ElementWrites final : ValueFlow {
 public:
  ElementWrites(const programs::Target& target, const syntax::Roles& roles,
                const contents::Entries& entries)
      : ValueFlow(target, roles), entries_(entries) {}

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

  AbstractObjects loaded(const AbstractObject& holder, const syntax::FieldOf& f,
                         syntax::Type type) override {
    const bool is_entry =
        entries_.key ? f == entries_.key || f == entries_.value : f == syntax::kElements;
    return typed(is_entry || holder.kind == kOfElement.kind ? kOfElement : kOfContainer, type);
  }

  AbstractObjects loaded_static(const syntax::FieldOf& /*f*/, syntax::Type type) override {
    return typed(kOfContainer, type);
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
  bool is_found_ = false;
};

}  // namespace

bool may_write_element(const programs::Target& target, const contents::Entries& entries) {
  const syntax::Roles roles = target.front_end()->roles();
  return ElementWrites(target, roles, entries).any();
}

}  // namespace heapsum::check
