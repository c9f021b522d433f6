// SPDX-License-Identifier: Apache-2.0
// The Java classes that a user names: files, folders, jars, a package, or the root of a built Maven or Gradle project.
//
//   const auto project = programs::Project::open(wanted);
//   for (const std::string& name : project.value()->files())
//     for (const Entry& entry : project.value()->declared(name).methods)
//       use(project.value()->target(entry, {}));
//
// Opening compiles the sources and lists the classes. A method is lowered when its target is asked for, and the project keeps
// no target. Several threads may use one project at once. A target must not outlive it. Errors are ready to print.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/projects/targets.hpp>

namespace heapsum::programs {

/// A method to start in.
struct Entry {
  std::string owner;   // the internal name of the class: "p/Outer$Inner"
  std::string method;  // "m(I)V", "<init>()V", or anything that --entry takes
  /// "p.C.m"
  [[nodiscard]] std::string shown() const;
  auto operator<=>(const Entry&) const = default;
};

struct Entries {
  std::vector<Entry> methods{};
  std::vector<LeftOut> left_out{};
  std::set<Entry> speculative{};  // as in assumptions::HiddenEntry
};

/// It names more than one source file, class file or class.
bool is_project(const Wanted& wanted);

class Project {
 public:
  /// Also opens what is not a project: a single .java file, .class file or class name. With `of_class` or an entry, files()
  /// has just that class. Analyses of the classes give up after `timeout_seconds`, unless that is 0.
  static Result<std::shared_ptr<Project>, std::string> open(const Wanted& wanted,
                                                            const std::string& of_class = {},
                                                            double timeout_seconds = 0);
  Project(const Project&) = delete;
  Project& operator=(const Project&) = delete;
  ~Project();

  /// It is a single source file, class file or class name.
  [[nodiscard]] bool is_single() const;
  [[nodiscard]] const Wanted& wanted() const;
  /// The class files that cannot be read.
  [[nodiscard]] const std::vector<LeftOut>& unreadable() const;
  /// The classes that --include and --exclude leave, nested ones too, by internal name and sorted.
  [[nodiscard]] const std::vector<std::string>& classes() const;
  /// Returns the classes for which has() is true, sorted.
  [[nodiscard]] std::vector<std::string> all_classes() const;
  /// One of classes() for each source file: the class that the file is named after.
  [[nodiscard]] const std::vector<std::string>& files() const;
  /// The class is the project's, selected or not. Dependencies and the JDK are not.
  [[nodiscard]] bool has(const std::string& internal_name) const;
  /// The class path of the project and its dependencies, for javac and a JVM.
  [[nodiscard]] const JavaPlace& place() const;
  /// The class path on which a target of this class is replayed. It differs from place() for a source with JML contracts.
  [[nodiscard]] const JavaPlace& place_of(const std::string& internal_name) const;
  [[nodiscard]] classfile::ClassPath& class_path() const;

  /// Returns the non-private methods of the classes of one of files(), in the order of the text. It analyses no code.
  [[nodiscard]] Entries declared(const std::string& file) const;
  /// Returns the methods that `check` starts in: the declared ones, those behind returned objects, and inherited ones.
  [[nodiscard]] Entries entries(const std::string& file) const;
  /// The user has asked for whole files, and not for an entry, one class or a selection.
  [[nodiscard]] bool has_all_entries() const;
  /// Returns the methods that can fail and are not among `reached`, as "p.C.m". Empty if only some methods are selected.
  [[nodiscard]] std::vector<std::string> methods_beyond(
      const std::set<const classfile::Method*>& reached) const;
  /// Lowers any method that has a body.
  [[nodiscard]] Result<Target, std::string> target(const Entry& entry,
                                                   const lower::Demand& demand) const;
  /// Lends a subject that is turned to the class. It is the caller's alone until the pointer is dropped, and may outlive the project.
  [[nodiscard]] std::shared_ptr<JavaSubject> subject(const std::string& internal_name) const;

  /// The folder that paths are relative to, as the user named it. Empty: the working directory.
  [[nodiscard]] const std::string& root() const;
  /// Returns the path of a class's source from root(), "src/main/java/p/C.java", or "p/C.java" if there is no such file. Empty if
  /// the class is not the project's.
  [[nodiscard]] std::string source_of(const std::string& internal_name) const;
  /// Returns that path for a source location of a target, which says only "C.java". Returns `file` if it is not the project's.
  [[nodiscard]] std::string source_of(const Target& target, const std::string& file,
                                      std::uint32_t line) const;

 private:
  struct Content;
  explicit Project(std::unique_ptr<Content> content);

  std::unique_ptr<Content> content_;
};

}  // namespace heapsum::programs
