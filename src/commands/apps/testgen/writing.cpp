// SPDX-License-Identifier: Apache-2.0
#include "writing.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

#include "calls/call_tests.hpp"

namespace heapsum::testgen {

namespace {

/// Returns an empty string if each search came to its end.
std::string_view limit_reached(const std::vector<MethodTests>& methods, const Settings& settings,
                               const CallTests* calls) {
  using enum explore::Stop;
  std::set<explore::Stop> stops{finished, calls != nullptr ? calls->stop : finished};
  for (const MethodTests& m : methods) stops.insert(m.stop);
  if (stops.contains(interrupted)) return "the interrupt";
  if (stops.contains(timeout) || Budget{settings.latest}.is_late()) return "--timeout";
  if (stops.contains(max_work)) return "--max-work";
  return stops.size() > 1 ? "a limit" : "";
}

}  // namespace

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
  auto made = targets.java ? write_java_tests(targets, methods, settings, calls)
                           : write_javalite_tests(targets, methods, settings);
  if (!made) return made;
  WrittenTests all = std::move(made).value();
  const bool has_test = std::ranges::any_of(all.files, [](const auto& f) { return f.second > 0; });
  if (const std::string_view limit = limit_reached(methods, settings, calls);
      !has_test && all.trouble.empty() && !limit.empty())
    all.trouble = fmt::format("{} ended the search before the first test", limit);
  return all;
}

}  // namespace heapsum::testgen
