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

  /// The program has input objects.
  [[nodiscard]] bool has_input() const { return world_.entry.has_input(); }
  /// The program is a driver, whose inputs are numbers and strings.
  [[nodiscard]] bool is_of_driver() const { return world_.part.is_stored_; }
  [[nodiscard]] bool is_symbolic() const { return world_.part.is_symbolic(); }
  [[nodiscard]] bool calls_by_contract() const { return !world_.by_contract.empty(); }
  [[nodiscard]] bool is_late() const { return world_.is_late(); }
  /// Says why the class cannot be used, or returns an empty string.
  [[nodiscard]] std::string wrong_class(const std::string& name) const {
    return world_.classes.wrong_class(name);
  }
  [[nodiscard]] bool may_have_keys(const std::string& type) const {
    return world_.keys.may_have_keys(type);
  }
  [[nodiscard]] bool may_be_shared(const std::string& type) const {
    return world_.shared.may_be_shared(type);
  }
  [[nodiscard]] bool may_have_facts(const FieldPlace& field) const {
    return world_.kept.may_have_facts(field);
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
