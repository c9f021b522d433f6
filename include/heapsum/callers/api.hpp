// SPDX-License-Identifier: Apache-2.0
// The part of a set of classes that a caller may use: its entry points, and the members that produce objects of a type.
//
// One thread at a time may use an Api. Its class path must outlive it.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::analysis {
class CallGraph;
}

namespace heapsum::callers {

enum class Access : std::uint8_t {
  package,      // every member that is not private
  outermost,    // the public members, and the others if no public one leads to them
  public_only,  // the public members of public classes
};

/// A constructor, method or static field that yields an object.
struct Producer {
  const classfile::ClassFile* owner;
  const classfile::Method* method;  // null: it is the field
  const classfile::Field* field;
  std::string yields;  // the internal name of the declared class

  [[nodiscard]] bool needs_receiver() const {
    return method != nullptr && method->name != "<init>" && !method->flags.is_static();
  }
};

class Api {
 public:
  /// `own` has the internal names of the program's classes.
  /// Objects also come from the classes `beside` them.
  Api(classfile::ClassPath& classes, std::vector<std::string> own, Access access,
      const std::vector<std::string>& beside = {});

  Api(const Api&) = delete;
  Api& operator=(const Api&) = delete;

  [[nodiscard]] Access access() const { return access_; }
  classfile::Hierarchy& hierarchy() { return hierarchy_; }
  /// Its own classes are those of the program and those beside them.
  analysis::CallGraph& calls() { return *calls_; }
  classfile::MethodPlace place(const classfile::ClassFile& c, const classfile::Method& m) {
    return {
        c.name == classfile::kObject ? &hierarchy_.object() : &hierarchy_.find(std::string(c.name)),
        &m};
  }
  /// Returns null if the class is missing or unreadable.
  const classfile::ClassFile* find(std::string_view name);
  /// Code in the package, such as "p/q", can name the class.
  bool is_named(std::string_view name, std::string_view package);
  /// A caller in the package may call the method.
  bool is_open(const classfile::ClassFile& c, const classfile::Method& m, std::string_view package);
  /// Returns the members that yield the type or a subtype, the most direct first. Not all of them need be open.
  const std::vector<Producer>& producers(const std::string& type);
  /// Returns those of them that a caller in the package can use without having such an object already.
  const std::vector<Producer>& open_producers(const std::string& type, std::string_view package);
  /// Returns the methods of the class and of its supertypes outside the JDK, each with the class that declares it.
  std::vector<std::pair<const classfile::ClassFile*, const classfile::Method*>> methods(
      const classfile::ClassFile& c);
  /// Returns the class and the classes inside it, anonymous ones too.
  std::vector<const classfile::ClassFile*> nest(const std::string& name);

 private:
  void find_inner_methods();
  void find_helpers_of(const classfile::ClassFile& c);
  void index(const classfile::ClassFile& c);
  void add(const Producer& producer);

  classfile::ClassPath& classes_;
  classfile::Hierarchy hierarchy_;
  std::vector<std::string> own_;
  Access access_;
  std::shared_ptr<analysis::CallGraph> calls_{};
  bool has_own_producers_ = false;
  std::set<const classfile::Method*> inner_{};  // a public method leads to them
  std::set<const classfile::ClassFile*> indexed_{};
  std::map<std::string, std::vector<const classfile::ClassFile*>> nests_{};
  std::map<std::string, std::vector<Producer>> candidates_{}, ranked_{};
  std::map<std::pair<std::string, std::string>, std::vector<Producer>>
      open_{};  // by type and package
};

/// The class and the classes around it are public.
bool is_public(const classfile::ClassFile& c);
/// The method is synthetic, or heapsum has woven it in for a JML contract. No source has it.
bool is_generated(const classfile::ClassFile& c, const classfile::Method& m);
/// Returns "p/q" for "p/q/C".
std::string package_of(std::string_view internal_name);
/// Finds "m(I)V" among the methods that the class declares; null if there is none.
const classfile::Method* declared_method(const classfile::ClassFile& c, std::string_view method);
/// The parameter has an annotation such as @Nullable or @CheckForNull, of any package.
bool is_nullable(const classfile::Method& m, std::size_t parameter);

}  // namespace heapsum::callers
