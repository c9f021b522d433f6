// SPDX-License-Identifier: Apache-2.0
// `static final Logger LOG = Logger.getLogger("x")` cannot be executed, and must not end each method of its class. An initialiser passes
// over such a statement; a constant number or text is unknown, and a path ends where it reads any other such field.
#pragma once

#include <cstddef>
#include <vector>

#include "java.hpp"

namespace heapsum::lower {

struct PassedOver {
  std::size_t begin, end;  // instructions of the initialiser
  const classfile::Field* field;
};

/// Assignments to static fields of a class of the program whose values are made of constants by code that is not the program's, some of
/// which is left out or missing.
std::vector<PassedOver> passed_over(Hierarchy& hierarchy, const Klass& of);

}  // namespace heapsum::lower
