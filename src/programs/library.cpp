// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/library.hpp>

#include <algorithm>

namespace heapsum::programs {

namespace {

constexpr std::string_view kAny =
#include <embedded/programs/library/Any.java.inc>
    ;
constexpr std::string_view kVerifier =
#include <embedded/programs/library/Verifier.java.inc>
    ;
constexpr std::string_view kDebug =
#include <embedded/programs/library/Debug.java.inc>
    ;
constexpr std::string_view kVerify =
#include <embedded/programs/library/Verify.java.inc>
    ;
constexpr std::string_view kCProver =
#include <embedded/programs/library/CProver.java.inc>
    ;
constexpr std::string_view kAnalysis =
#include <embedded/programs/library/Analysis.java.inc>
    ;
constexpr std::string_view kSymbolic =
#include <embedded/programs/library/Symbolic.java.inc>
    ;
constexpr std::string_view kConcrete =
#include <embedded/programs/library/Concrete.java.inc>
    ;
constexpr std::string_view kPreconditions =
#include <embedded/programs/library/Preconditions.java.inc>
    ;
constexpr std::string_view kPartition =
#include <embedded/programs/library/Partition.java.inc>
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
