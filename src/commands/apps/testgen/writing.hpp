// SPDX-License-Identifier: Apache-2.0
// Tests into files, by language.
#pragma once

#include <functional>
#include <map>
#include <string>

#include <heapsum/apps/testgen/testgen.hpp>

namespace heapsum::testgen {

Result<WrittenTests, std::string> write_java_tests(const programs::Targets& targets,
                                                   std::vector<MethodTests>& methods,
                                                   const Settings& settings, CallTests* calls);
Result<WrittenTests, std::string> write_javalite_tests(const programs::Targets& targets,
                                                       std::vector<MethodTests>& methods,
                                                       const Settings& settings);

/// The tests of the paths of one method so far.
struct TestsSoFar {
  std::shared_ptr<const programs::Target> target;
  std::vector<Test> tests;
};

/// Gives these tests to Settings::on_interim as files. There are either tests of paths or tests by calls.
void pass_on_tests(const programs::Targets& targets, const std::vector<TestsSoFar>& methods,
                   const Settings& settings, CallTests calls);
std::vector<GeneratedFile> interim_java_files(const programs::Targets& targets,
                                              const std::vector<TestsSoFar>& methods,
                                              const Settings& settings, CallTests& calls);
std::vector<GeneratedFile> interim_javalite_files(const programs::Targets& targets,
                                                  const std::vector<TestsSoFar>& methods,
                                                  const Settings& settings);

/// Takes out the tests of these names, as `name` says them of the test of a method.
void drop(std::vector<MethodTests>& methods, const std::map<std::string, std::string>& named,
          const std::function<std::string(std::size_t, const Test&)>& name);

/// The file at that path has more tests of some method than the new text.
bool drops_tests(const GeneratedFile& file);

}  // namespace heapsum::testgen
