// SPDX-License-Identifier: Apache-2.0
// Lowering gives a Java class only the fields that the reached code mentions. The others cannot change a path, but they do change how
// many inputs there are, so commands that count inputs name them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/projects/targets.hpp>

namespace heapsum::programs {

/// Each field is named as "Node.key".
struct OmittedFields {
  std::map<std::string, std::vector<std::string>>
      of_objects{};                    // by Javalite class; inherited ones too
  std::vector<std::string> statics{};  // those that are not final, outside the JDK class library
};

/// Empty for a Javalite program.
OmittedFields omitted_fields(const Targets& targets);

/// Reads as `read` does. The result has that one target, and keeps the classes of a Java program open.
Result<Targets, std::string> read_with_classes(const Wanted& wanted, double timeout_seconds);

}  // namespace heapsum::programs
