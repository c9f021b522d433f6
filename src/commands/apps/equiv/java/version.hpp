// SPDX-License-Identifier: Apache-2.0
// The class files of two versions of a Java program.
#pragma once

#include <array>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/projects/project.hpp>

#include "bytecode/writer.hpp"
#include "versions.hpp"

namespace heapsum::equiv {

inline constexpr auto kCalledBySerialization = std::to_array<std::string_view>(
    {"readObject", "readObjectNoData", "readResolve", "writeObject", "writeReplace"});

class JavaVersion {
 public:
  /// `first` is a folder that comes before the project's class path; it may be empty.
  static Result<std::unique_ptr<JavaVersion>, std::string> open(
      std::shared_ptr<programs::Project> project, const std::string& first);

  /// Returns null if the version has no such class, or cannot read it.
  const classfile::ClassFile* file(const std::string& name) { return hierarchy.find(name).file; }
  std::string bytes(const std::string& name);
  /// Returns the method that the class itself declares, or null.
  const classfile::Method* declared(const MemberName& method);
  std::optional<classfile::MethodPlace> place_of(const MemberName& method);
  /// Returns the declaration that a reference to a field or method resolves to; the reference itself if there is none.
  MemberName resolved(const MemberName& reference);

  std::shared_ptr<programs::Project> project;
  programs::JavaPlace place;
  classfile::ClassPath path;
  classfile::Hierarchy hierarchy;
  std::optional<analysis::CallGraph> calls{};  // its own classes are ClassFiles::names
  std::set<std::string> selected{};            // the classes that the user named

 private:
  JavaVersion(std::shared_ptr<programs::Project> from, programs::JavaPlace where,
              classfile::ClassPath classes);
};

struct ClassFiles {
  std::unique_ptr<JavaVersion> before{}, after{};
  /// The selected classes, and those that they lead to which the versions do not take from one file.
  std::set<std::string> names{};
  std::map<std::string, std::string> renamed{};         // the old version's name, by the new one's
  std::map<MemberName, std::string> renamed_members{};  // likewise

  JavaVersion& operator[](Side side) const { return side == Side::before ? *before : *after; }
  /// Returns the classes among `names` that are proper subtypes in either version.
  const std::set<std::string>& subtypes(const std::string& name) const;

  std::map<std::string, std::set<std::string>> below{};
};

/// If the versions are single classes with different names, the new one is renamed, in a folder below `scratch`. So are
/// the members that edits/renames.hpp pairs. The error is ready to print.
Result<ClassFiles, std::string> class_files(const Sources& sources,
                                            std::vector<std::string> ignored,
                                            const std::string& scratch);

MemberName name_of_method(const classfile::MethodPlace& method);

/// Returns the classes that the constants and the members of a class mention.
std::set<std::string> mentioned_classes(const classfile::ClassFile& file);
/// Returns whether it could write the file.
bool write_class(const std::string& folder, const std::string& name, const std::string& bytes);

}  // namespace heapsum::equiv
