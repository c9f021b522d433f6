// SPDX-License-Identifier: Apache-2.0
// The calls of a sequence's driver, as a JUnit test repeats them.
#pragma once

#include <heapsum/classfile/class_file.hpp>
#include <heapsum/java/scenario.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

java::Sequence sequence_in(const classfile::ClassFile& driver, const JavaPair& pair);

}  // namespace heapsum::equiv
