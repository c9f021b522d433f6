// SPDX-License-Identifier: Apache-2.0
// The bugs of a scan as JUnit tests, each of which fails until its bug is fixed.
#include <heapsum/apps/scan/scan.hpp>

#include <algorithm>
#include <filesystem>
#include <map>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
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

constexpr std::string_view kSeal =
    "// heapsum scan replaces this file unless it is edited. Checksum: ";

/// Appends the FNV-1a hash of the text.
std::string sealed(const std::string& text) {
  std::uint64_t hash = 0xcbf29ce484222325;
  for (const char c : text) hash = (hash ^ static_cast<unsigned char>(c)) * 0x100000001b3;
  return fmt::format("{}{}{:016x}\n", text, kSeal, hash);
}

/// Writing `text` to the file loses nothing that a user wrote.
bool is_replaceable(const fs::path& file, const std::string& text) {
  if (std::error_code missing; !fs::is_regular_file(file, missing)) return true;
  const auto old = read_file(file);
  return old && (old.value() == text ||
                 old.value() == sealed(old.value().substr(0, old.value().rfind(kSeal))));
}

}  // namespace

std::string write_tests(const programs::Project& project, const report::ScanFindings& found,
                        const std::string& folder, JUnit junit) {
  std::map<std::string, std::string> methods;  // by the class that they test
  for (const report::ScanFinding& one : found.findings)
    if (!one.is_known && one.defect.label == report::Label::bug)
      methods[one.owner] += "\n" + test_method(one.defect, junit);
  std::string refusals;
  for (const auto& [owner, text] : methods) {
    std::string name = owner + "BugTest";
    std::ranges::replace(name, '$', '_');
    const fs::path file = fs::path(folder) / (name + ".java");
    const std::string source = test_class(name, text);
    if (is_replaceable(file, source))
      write_file(file, sealed(source));
    else
      refusals += fmt::format(
          "heapsum: error: {} is not overwritten: it was edited, or scan did not generate it\n"
          "  hint: move it, or choose another folder with -o DIR\n",
          file.string());
    const auto subject = project.subject(owner);
    if (!subject->has_contracts()) continue;
    if (const auto woven = subject->write_woven(fs::path(folder) / "woven"); !woven)
      return refusals + woven.error();
  }
  return refusals;
}

}  // namespace heapsum::scan
