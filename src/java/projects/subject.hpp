// SPDX-License-Identifier: Apache-2.0
// The class that a Java program is about: a source is compiled first.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>

#include <heapsum/programs/target.hpp>

#include "contracts/contracts.hpp"
#include "sources/neighbours.hpp"

namespace heapsum::programs {

struct Subject {
  std::string name;                 // of the class that the entry method is in, if it says none
  std::string root;                 // of its classes
  std::vector<std::string> beside;  // internal names
  std::optional<Contracted> contracted{};  // what was compiled, where there are contracts
  Subtypes subtypes{};
};

struct ClassHead {
  std::string name, source;  // its internal name; that of its file, or empty
  classfile::AccessFlags flags;
};

/// Classes are compiled into `scratch`. Errors are ready to print.
Result<Subject, std::string> find_subject(const Wanted& wanted, const std::string& scratch);

/// Returns nothing if the class file cannot be read.
std::optional<ClassHead> class_in(const std::string& file);
/// Returns the file itself if javac would read it as `text`, else a clean copy below `into`.
std::string as_javac_reads_it(const std::string& file, const std::string& text,
                              const std::string& into);
/// The user gave only this class's name, which does not ask for the methods of the classes beside it.
bool is_named_alone(const Wanted& wanted, const std::string& internal_name);
bool comes_with_heapsum(const std::string& internal_name);

}  // namespace heapsum::programs
