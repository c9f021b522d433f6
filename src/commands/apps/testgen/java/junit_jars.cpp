// SPDX-License-Identifier: Apache-2.0
#include "junit_jars.hpp"

#include <algorithm>
#include <array>
#include <filesystem>
#include <span>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/class_path.hpp>
#include <heapsum/jvm/java.hpp>

namespace heapsum::testgen {

namespace {

struct JUnitPart {
  const char *debian_jar, *some_class;
};

constexpr std::array kPartsOfJUnit4{JUnitPart{"junit4", "org/junit/runner/JUnitCore"},
                                    JUnitPart{"hamcrest-all", "org/hamcrest/SelfDescribing"}};
constexpr std::array kPartsOfJupiter{
    JUnitPart{"junit-jupiter-api", "org/junit/jupiter/api/Test"},
    JUnitPart{"junit-jupiter-engine", "org/junit/jupiter/engine/JupiterTestEngine"},
    JUnitPart{"junit-platform-commons", "org/junit/platform/commons/JUnitException"},
    JUnitPart{"junit-platform-engine", "org/junit/platform/engine/TestEngine"},
    JUnitPart{"junit-platform-launcher", "org/junit/platform/launcher/Launcher"},
    JUnitPart{"opentest4j", "org/opentest4j/AssertionFailedError"}};

bool has_all_parts(const std::string& class_path, std::span<const JUnitPart> parts) {
  auto opened = classfile::ClassPath::open(class_path, "");
  if (!opened) return false;
  classfile::ClassPath classes = std::move(opened).value();
  return std::ranges::all_of(parts, [&](const JUnitPart& part) {
    const auto found = classes.bytes_of(part.some_class);
    return found && found.value();
  });
}

/// The platform would load each engine and listener that such a jar offers.
bool is_jar_of_jupiter(const std::filesystem::path& part) {
  const std::string name = part.filename();
  return name.starts_with("junit-jupiter") || name.starts_with("junit-platform") ||
         name.starts_with("junit-vintage");
}

}  // namespace

Result<std::string, std::string> class_path_with_junit(const std::string& of_program,
                                                       JUnit version) {
  const std::span<const JUnitPart> parts =
      version == JUnit::four ? std::span<const JUnitPart>(kPartsOfJUnit4) : kPartsOfJupiter;
  std::vector<std::string> path = jvm::parts_of(of_program);
  if (!has_all_parts(of_program, parts)) {
    std::erase_if(path, is_jar_of_jupiter);
    for (const JUnitPart& part : parts) {
      const std::string file = fmt::format("/usr/share/java/{}.jar", part.debian_jar);
      if (std::error_code missing; !std::filesystem::exists(file, missing))
        return Failure{fmt::format("there is no {} (Debian's package {} has it)", file,
                                   version == JUnit::four ? "junit4" : "junit5")};
      path.insert(path.begin(), file);
    }
  }
  return fmt::format("{}", fmt::join(path, ":"));
}

}  // namespace heapsum::testgen
