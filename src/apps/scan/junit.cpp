// SPDX-License-Identifier: Apache-2.0
// The bugs of a scan as JUnit tests, each of which fails until its bug is fixed.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>

#include <fmt/format.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/programs/api.hpp>

namespace heapsum::scan {

namespace {

namespace fs = std::filesystem;

constexpr int kSecondsForLoop = 2;

/// A Unicode escape or a line break in a comment would be read as code.
std::string as_comment(std::string text) {
  std::ranges::replace_if(
      text, [](char c) { return c == '\\' || c < ' ' || c > '~'; }, '?');
  return text;
}

std::string test_method(const report::Defect& d, JUnit junit) {
  std::string name = d.entry.substr(d.entry.rfind('.') + 1);
  if (name == "<init>") name = "constructor";
  std::string text = as_comment(fmt::format("  // {}: {}", report::shown(d.where), title(d)));
  const bool is_four = junit == JUnit::four;
  const bool is_wrapped = d.is_endless_loop() && !is_four;
  text += is_four ? "\n  @org.junit.Test" : "\n  @org.junit.jupiter.api.Test";
  if (d.is_endless_loop() && is_four) text += fmt::format("(timeout = {}000)", kSecondsForLoop);
  text += fmt::format("\n  public void {}_{}() throws Throwable {{\n", name,
                      d.fingerprint.substr(0, 8));
  if (is_wrapped)
    text += fmt::format(
        "    org.junit.jupiter.api.Assertions.assertTimeoutPreemptively(\n"
        "        java.time.Duration.ofSeconds({}), () -> {{\n",
        kSecondsForLoop);
  for (const std::string& line : d.java)
    text += fmt::format("{}{}\n", is_wrapped ? "      " : "    ", line);
  return text + (is_wrapped ? "    });\n  }\n" : "  }\n");
}

std::string test_class(const std::string& name, const std::string& methods) {
  const std::string package = programs::package_of(name);
  return fmt::format(
      "// Made by heapsum scan: each test fails while its bug is there. Assertions need java "
      "-ea.\n{}"
      "@SuppressWarnings({{\"rawtypes\", \"unchecked\", \"deprecation\"}})\npublic class {} "
      "{{{}}}\n",
      package.empty() ? "" : fmt::format("package {};\n\n", classfile::java_name(package)),
      name.substr(name.rfind('/') + 1), methods);
}

}  // namespace

std::string write_tests(const programs::Project& project, const report::ScanFindings& found,
                        const std::string& folder, JUnit junit) {
  std::map<std::string, std::string> methods;  // by the class that they test
  for (const report::ScanFinding& one : found.findings)
    if (!one.is_known && one.defect.label == report::Label::bug)
      methods[one.owner] += "\n" + test_method(one.defect, junit);
  for (const auto& [owner, text] : methods) {
    std::string name = owner + "BugTest";
    std::ranges::replace(name, '$', '_');
    const fs::path file = fs::path(folder) / (name + ".java");
    std::error_code failed;
    fs::create_directories(file.parent_path(), failed);
    if (!(std::ofstream(file) << test_class(name, text) << std::flush))
      return fmt::format("{}: error: cannot be written\n", file.string());
    const auto subject = project.subject(owner);
    if (!subject->has_contracts()) continue;
    if (const auto woven = subject->write_woven(fs::path(folder) / "woven"); !woven)
      return woven.error();
  }
  return {};
}

}  // namespace heapsum::scan
