// SPDX-License-Identifier: Apache-2.0
// Where classes come from: a Java runtime, then a class path, as `java -cp` looks for them.
//
//   auto path = ClassPath::open("build/classes:lib/b.jar", "/usr/lib/jvm/default-java");
//   auto map = path.value().find("java/util/HashMap");
//
// Classes are read when they are first asked for, and once. The runtime is opened at the first question.
// It is found by lib/modules, which starts fast, or by jmods/java.base.jmod where that is missing.
#pragma once

#include <memory>
#include <set>
#include <string>
#include <string_view>
#include <typeindex>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/classfile/class_file.hpp>
#include <heapsum/classfile/class_source.hpp>
#include <heapsum/classfile/complaint.hpp>

namespace heapsum::classfile {

/// The end of the name of a directory whose classes take the place of the runtime's: they have contracts in them.
inline constexpr std::string_view kRuntimePatch = "/woven-java.base";

/// Several threads may use it at once.
class ClassPath {
 public:
  /// `path`: directories, jars and jmods, separated by colons; an empty one is the working directory.
  /// `java_home`: the runtime's directory; empty: there is none, and its classes are not found.
  static Result<ClassPath, Complaint> open(const std::string& path, const std::string& java_home);

  ClassPath(ClassPath&&) noexcept;
  ClassPath& operator=(ClassPath&&) noexcept;
  ~ClassPath();

  /// Adds a directory at the end. A class that was not found before stays missing.
  void add_directory(std::string name);

  /// Returns a path with the classes of this one, which must outlive it, and those of a directory. No class of this path may refer
  /// to these, so the two paths share all that is derived from its classes.
  ClassPath with_overlay(std::string directory);
  /// Returns that directory if find() has found the class in it, and otherwise an empty string.
  std::string overlay_with(const std::string& class_name);

  /// By internal name. Null where there is no such class; otherwise it lives as long as the path.
  Result<const ClassFile*, Complaint> find(std::string_view class_name);
  /// The same as bytes, which are not kept.
  Search bytes_of(std::string_view class_name);

  /// Takes a class of the path, or null if it has none of the name, and returns the class to use in its place.
  using Rewrite = std::shared_ptr<const ClassFile> (*)(std::string_view name,
                                                       const std::shared_ptr<const ClassFile>&);
  /// Returns a view whose find() rewrites each class once. It lives as long as this path.
  ClassPath& rewritten(Rewrite rewrite);

  // Each method of a class is lowered by itself, and must not cost a pass over the class. So these are remembered for the
  // classes that find() has returned.
  /// Returns the overloads, in the order of the file.
  std::vector<const Method*> methods_named(const ClassFile& file, std::string_view name);
  /// Returns the classes that the constants, fields and methods of the file name.
  std::set<std::string> classes_named_in(const ClassFile& file);

  /// Returns the path's one object of the type, in which another module keeps what it has derived from the classes.
  /// For a class of an overlay, that is the overlay's own object.
  template <typename T>
  T& derived(const std::string& class_name = {}) {
    const auto make = []() -> std::shared_ptr<void> { return std::make_shared<T>(); };
    return *static_cast<T*>(derived(class_name, typeid(T), make));
  }

 private:
  struct Content;
  void* derived(const std::string& class_name, std::type_index type,
                std::shared_ptr<void> (*make)());
  explicit ClassPath(std::unique_ptr<Content> content);

  std::unique_ptr<Content> content_;
};

}  // namespace heapsum::classfile
