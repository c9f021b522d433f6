// SPDX-License-Identifier: Apache-2.0
// The classes of a project, by source file.
#pragma once

#include <map>
#include <memory>
#include <string>
#include <vector>

#include <heapsum/projects/targets.hpp>

#include "layout.hpp"

namespace heapsum::programs {

struct CatalogFile {
  std::string name{};                  // the class that it is named after, or else its first
  std::vector<std::string> classes{};  // sorted
  std::string source{};                // from the working directory; empty: it was not found
  std::string shown{};                 // from the project's root
  bool is_named = true;                // false: javac compiled it only because others use it
};

struct Catalog {
  std::shared_ptr<JavaSubject> subject{};  // has the class path
  std::string root{};
  std::map<std::string, CatalogFile> files{};  // by "p/C.java"
  std::vector<LeftOut> unreadable{};
  std::vector<Gap> gaps{};
};

/// Compiles the sources and reads the classes. The error is ready to print.
Result<Catalog, std::string> catalog_of(const Wanted& wanted);

}  // namespace heapsum::programs
