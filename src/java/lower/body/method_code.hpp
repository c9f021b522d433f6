// SPDX-License-Identifier: Apache-2.0
// The method whose body is made. All that is shown here depends on the class path and the options only. What differs between
// programs is reached through `symbols`.
#pragma once

#include "symbols.hpp"

namespace heapsum::lower {

class MethodCode {
 public:
  MethodCode(World& world, const Job& of, Symbols& its_symbols)
      : job(of),
        symbols(its_symbols),
        hierarchy(world.hierarchy),
        generics(world.generics),
        world_(world) {}

  const Job& job;
  Symbols& symbols;
  Hierarchy& hierarchy;
  Generics& generics;

  /// The body has holes for what is assumed of input objects. Only a concrete run, which they would slow down, does without.
  [[nodiscard]] bool serves_inputs() const { return world_.serves_inputs(); }
  [[nodiscard]] bool serves_contracts() const { return world_.serves_contracts; }
  [[nodiscard]] bool is_late() const { return world_.is_late(); }
  /// Says why the class cannot be used, or returns an empty string.
  [[nodiscard]] std::string wrong_class(const std::string& name) const {
    return world_.classes.wrong_class(name);
  }
  [[nodiscard]] bool may_have_keys(const std::string& type) const {
    return world_.keys.may_have_keys(type);
  }
  [[nodiscard]] bool may_be_shared(const std::string& type) const {
    return serves_inputs() && world_.shared.may_be_shared(type);
  }
  [[nodiscard]] bool may_have_facts(const FieldPlace& field) const {
    return serves_inputs() && Kept::may_have_facts(field);
  }
  [[nodiscard]] bool may_start(const std::string& of, const std::string& in) const {
    return world_.initialisers.may_start(of, in);
  }

  [[nodiscard]] const Klass& owner() const { return *job.place.owner; }
  [[nodiscard]] const classfile::Method& declared() const { return *job.place.method; }
  [[nodiscard]] const classfile::Code& code() const { return *job.place.method->code; }
  [[nodiscard]] const classfile::ClassFile& file() const { return *job.place.owner->file; }

  /// The entry of the constant pool that the instruction names.
  template <typename Constant>
  [[nodiscard]] const Constant& named(const classfile::Instruction& i) const {
    return classfile::constant_of<Constant>(file(), i);
  }

 private:
  World& world_;
};

}  // namespace heapsum::lower
