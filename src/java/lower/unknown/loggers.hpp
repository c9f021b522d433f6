// SPDX-License-Identifier: Apache-2.0
// The models of SLF4J, Log4j 2 and Commons Logging. A factory returns an object of the library's simplest logger class, whose
// methods do nothing. Rules stand for the several hundred overloads, which differ from version to version.
#pragma once

#include <optional>
#include <string>

#include "java/java.hpp"
#include "purpose.hpp"

namespace heapsum::lower {

/// Returns a model's text (models/models.hpp) for a method of a factory or a logger.
std::optional<std::string> logger_model(const MethodPlace& place, Purpose purpose);

}  // namespace heapsum::lower
