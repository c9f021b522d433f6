// SPDX-License-Identifier: Apache-2.0
// Annotations of parameters [jvms, 4.7.16 and 4.7.18].
#pragma once

#include <vector>

#include <heapsum/classfile/class_file.hpp>

#include "cursor.hpp"
#include "sources/lookup.hpp"

namespace heapsum::classfile {

/// Of the content of RuntimeVisibleParameterAnnotations. None where it is damaged: a virtual machine runs such a class too.
std::vector<ParameterElement> read_parameter_elements(Bytes content, const Lookup& lookup);

}  // namespace heapsum::classfile
