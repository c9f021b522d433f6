// SPDX-License-Identifier: Apache-2.0
// Tells the tests in which the program refuses a call by its own `throw` from those of defects (callers/refusals.hpp).
#pragma once

#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/calls/pool.hpp>

namespace heapsum::testgen {

/// False for every test of a Javalite program.
bool is_refusal(const programs::Target& target, const Test& test);
/// `goals` are those of a test by calls that throws, as a JVM has measured them in the subject's file.
bool is_refusal(programs::JavaSubject& subject, const calls::Goals& goals);

}  // namespace heapsum::testgen
