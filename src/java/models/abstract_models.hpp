// SPDX-License-Identifier: Apache-2.0
// Puts the abstract models in the place of the JDK's classes, as abstract/README.md asks.
#pragma once

#include <memory>
#include <string_view>

#include <heapsum/classfile/class_file.hpp>

namespace heapsum::models {

/// Returns the class to use in the place of `library`, which is the JDK's class of this name, or null.
std::shared_ptr<const classfile::ClassFile> abstract_model(
    std::string_view name, const std::shared_ptr<const classfile::ClassFile>& library);

}  // namespace heapsum::models
