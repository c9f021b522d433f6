// SPDX-License-Identifier: Apache-2.0
#include "writing.hpp"

namespace heapsum::testgen {

void drop(std::vector<MethodTests>& methods, const std::map<std::string, std::string>& named,
          const std::function<std::string(std::size_t, const Test&)>& name) {
  for (std::size_t m = 0; m < methods.size(); ++m)
    std::erase_if(methods[m].tests, [&](const Test& t) { return named.contains(name(m, t)); });
}

Result<WrittenTests, std::string> written(const programs::Targets& targets,
                                          std::vector<MethodTests>& methods,
                                          const Settings& settings, CallTests* calls) {
  return targets.java ? write_java_tests(targets, methods, settings, calls)
                      : write_javalite_tests(targets, methods, settings);
}

}  // namespace heapsum::testgen
