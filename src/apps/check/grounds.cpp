// SPDX-License-Identifier: Apache-2.0
#include "grounds.hpp"

namespace heapsum::check {

report::Grounds grounds_of(const programs::Targets& targets,
                           const std::vector<report::MethodCheck>& /*methods*/) {
  report::Grounds grounds;
  for (const programs::Target& target : targets.methods) {
    if (!target.java) continue;
    grounds.is_java = true;
    for (const auto& [of, conditions] : target.java->kept)
      for (const std::string& condition : conditions)
        grounds.proved.insert({of, "invariant", condition});
  }
  return grounds;
}

}  // namespace heapsum::check
