// SPDX-License-Identifier: Apache-2.0
// What `--keeps` has to know of all methods of the checked file, although a program has only the code that its entry reaches.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/analysis/code.hpp>
#include <heapsum/lower/lower.hpp>

#include "world/world.hpp"

namespace heapsum::lower {

class CheckedFile {
 public:
  /// It stands for the source files of the invariants, and of the classes that static ones are about.
  CheckedFile(World& world, const Start& start, const JavaNames& names);

  /// Says who writes each field of the program in an object that exists already.
  void add_writers(JavaNames& names);
  /// False if each node gets a key that is not null, apart from a sentinel that a constructor or an initializer allocates.
  bool may_store_null(const classfile::FieldPlace& key, bool has_sentinel);

 private:
  struct NullFlow;

  [[nodiscard]] bool is_checked(const classfile::ClassFile& c) const;
  std::vector<std::string> classes_for(const Start& start, const JavaNames& names);
  bool initializes(const analysis::Point& store);
  bool is_immutable_constant(const classfile::Field& f);
  bool is_unchecked_write(const analysis::Point& store, const Klass& declaring);

  World& world_;
  std::vector<const classfile::ClassFile*> checked_;  // those that the invariants are about
  std::set<std::string> files_;  // each as its package and the name of its source
  analysis::Code code_;
};

/// The program's own methods that were lowered have a `throw`.
bool has_own_throw(const World& world);
/// Requests what tells whether a throw of the entry refuses an empty structure. Inner classes take it from their outer class.
JavaNames::ForKeeps request_new_object(World& world, const std::string& of_entry);

}  // namespace heapsum::lower
