// SPDX-License-Identifier: Apache-2.0
// In a large project, a method's inputs have only some of its classes. This finds the others that could change what the method does.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include <heapsum/classfile/class_path.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

/// Several threads may use it at once.
class LeftOutSubtypes {
 public:
  /// `names` are all classes of the project. The class path must outlive it.
  LeftOutSubtypes(classfile::ClassPath& classes, const std::vector<std::string>& names);

  /// Returns a sentence for each class of the input that has a subtype outside `offered`, if that has another method
  /// than the target calls, or may give another answer to a test of its class.
  [[nodiscard]] std::vector<std::string> doubts(const Target& target,
                                                const std::vector<std::string>& offered) const;

 private:
  class Uses;
  struct Lambda {
    std::string_view in, method;
  };

  void add_lambdas_of(const classfile::ClassFile& c);
  /// Returns the subtypes of an input's class, other than the known ones, on which the target may behave in a new way.
  [[nodiscard]] std::set<std::string> differing_from(const Target& target, const Uses& uses,
                                                     const syntax::Class& input,
                                                     const std::string& name,
                                                     const std::set<std::string_view>& known) const;
  [[nodiscard]] bool has_other_method(const Target& target, const Uses& uses,
                                      const syntax::Class& input,
                                      const classfile::ClassFile& subtype) const;

  classfile::ClassPath& classes_;
  std::map<const classfile::ClassFile*, const classfile::ClassFile*> superclasses_{};
  std::multimap<std::string, const classfile::ClassFile*, std::less<>> by_supertype_{};
  std::multimap<std::string, Lambda, std::less<>> lambdas_{};  // by their interface
};

}  // namespace heapsum::programs
