// SPDX-License-Identifier: Apache-2.0
#include "writing.hpp"

#include "calls/call_tests.hpp"

namespace heapsum::testgen {

void drop(std::vector<MethodTests>& methods, const std::map<std::string, std::string>& named,
          const std::function<std::string(std::size_t, const Test&)>& name) {
  for (std::size_t m = 0; m < methods.size(); ++m)
    std::erase_if(methods[m].tests, [&](const Test& t) { return named.contains(name(m, t)); });
}

/// The tests of a contract need the woven classes, which only the end of a run writes.
void pass_on_tests(const programs::Targets& targets, const std::vector<TestsSoFar>& methods,
                   const Settings& settings, CallTests calls) {
  if (!settings.on_interim || settings.oracle == Oracle::contract ||
      (methods.empty() && calls.tests.empty()))
    return;
  settings.on_interim(targets.java ? interim_java_files(targets, methods, settings, calls)
                                   : interim_javalite_files(targets, methods, settings));
}

Result<WrittenTests, std::string> written(const programs::Targets& targets,
                                          std::vector<MethodTests>& methods,
                                          const Settings& settings, CallTests* calls) {
  return targets.java ? write_java_tests(targets, methods, settings, calls)
                      : write_javalite_tests(targets, methods, settings);
}

}  // namespace heapsum::testgen
