// SPDX-License-Identifier: Apache-2.0
// The compiler of Java, behind the walls of the cage. Errors are ready to print.
#pragma once

#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

struct Compilation {
  std::string about;  // the user's file
  std::vector<std::string> sources;
  std::string class_path, into;
  std::vector<std::string> options{};
};

/// How javac ended by itself, whether it accepts the sources or not.
Result<cage::RunEnd, std::string> run_javac(const Wanted& wanted, const Compilation& what);

/// "src" of "src/p/q/C.java", where that says `package p.q;`. Empty: it has no package, or lies elsewhere.
std::string source_root(const Wanted& wanted);

}  // namespace heapsum::programs
