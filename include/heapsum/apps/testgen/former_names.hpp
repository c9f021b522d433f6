// SPDX-License-Identifier: Apache-2.0
// The tests of equiv are in FooEquivTest, but a script for version 0.5 expects FooTest. It gets a copy with that name.
//
// Promise: a copy neither replaces a test of the project nor takes its name.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::testgen {

class FormerNames {
 public:
  /// Finds the tests of the project around `program`, a file or folder of the new version.
  FormerNames(const std::string& program, const std::string& class_path);

  /// Copies a test class that equiv wrote for `subject`, an internal name. Returns the copy's path, or nothing if its name
  /// is taken. Throws a WriteFailure.
  std::optional<std::string> copy(const std::filesystem::path& file, const std::string& subject);

 private:
  bool has_class(const std::string& name);
  [[nodiscard]] bool has_source(const std::string& name) const;

  std::vector<std::filesystem::path> tests_;
  std::optional<classfile::ClassPath> classes_{};
};

}  // namespace heapsum::testgen
