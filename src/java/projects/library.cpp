// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/library.hpp>

#include <algorithm>

namespace heapsum::programs {

namespace {

constexpr std::string_view kAny =
#include <embedded/projects/library/Any.java.inc>
    ;
constexpr std::string_view kVerifier =
#include <embedded/projects/library/Verifier.java.inc>
    ;
constexpr std::string_view kDebug =
#include <embedded/projects/library/Debug.java.inc>
    ;
constexpr std::string_view kVerify =
#include <embedded/projects/library/Verify.java.inc>
    ;
constexpr std::string_view kCProver =
#include <embedded/projects/library/CProver.java.inc>
    ;
constexpr std::string_view kAnalysis =
#include <embedded/projects/library/Analysis.java.inc>
    ;
constexpr std::string_view kSymbolic =
#include <embedded/projects/library/Symbolic.java.inc>
    ;
constexpr std::string_view kConcrete =
#include <embedded/projects/library/Concrete.java.inc>
    ;
constexpr std::string_view kPreconditions =
#include <embedded/projects/library/Preconditions.java.inc>
    ;
constexpr std::string_view kPartition =
#include <embedded/projects/library/Partition.java.inc>
    ;

}  // namespace

const std::vector<LibraryClass>& library() {
  static const std::vector<LibraryClass> all{{"heapsum/Any", kAny},
                                             {"org/sosy_lab/sv_benchmarks/Verifier", kVerifier},
                                             {"gov/nasa/jpf/symbc/Debug", kDebug},
                                             {"gov/nasa/jpf/vm/Verify", kVerify},
                                             {"org/cprover/CProver", kCProver},
                                             {"jbse/meta/Analysis", kAnalysis},
                                             {"gov/nasa/jpf/symbc/Symbolic", kSymbolic},
                                             {"gov/nasa/jpf/symbc/Concrete", kConcrete},
                                             {"gov/nasa/jpf/symbc/Preconditions", kPreconditions},
                                             {"gov/nasa/jpf/symbc/Partition", kPartition}};
  return all;
}

bool is_of_library(std::string_view internal_name) {
  return std::ranges::find(library(), internal_name, &LibraryClass::name) != library().end();
}

}  // namespace heapsum::programs
