// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/testgen/former_names.hpp>

#include <algorithm>
#include <string_view>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/repository.hpp>

#include "writing.hpp"

namespace heapsum::testgen {

namespace {

namespace fs = std::filesystem;

constexpr std::string_view kEquivInfix = "Equiv";
constexpr std::string_view kCopyRemark = ", under the name that version 0.5 used.";

std::string first_line_of(const fs::path& file) {
  if (std::error_code missing; !fs::is_regular_file(file, missing)) return {};
  const auto text = read_file(file);
  return text ? text.value().substr(0, text.value().find_first_of("\r\n")) : "";
}

/// Returns the repository, or else the sources of the nearest module with tests, or else the program itself.
fs::path project_around(const fs::path& program) {
  if (auto root = repository_around(program)) return *std::move(root);
  for (fs::path folder = program; folder.has_relative_path(); folder = folder.parent_path())
    if (std::error_code missing; fs::is_directory(folder / "src/test", missing))
      return folder / "src";
  return program;
}

std::vector<fs::path> test_sources_in(const fs::path& project) {
  std::vector<fs::path> all;
  std::error_code failed;
  fs::recursive_directory_iterator at(project, fs::directory_options::skip_permission_denied,
                                      failed);
  for (; !failed && at != fs::end(at); at.increment(failed)) {
    const std::string name = at->path().filename();
    if (name.starts_with('.')) at.disable_recursion_pending();
    for (const char* ending : {"Test.java", "Test.kt", "Test.groovy", "Test.scala"})
      if (name.ends_with(ending)) all.push_back(at->path());
  }
  return all;
}

/// A test class names itself only in its declaration.
std::string copied_class(std::string text, const std::string& name, const std::string& former) {
  const std::size_t colon = text.find(':');
  text.replace(text.find(name + " {"), name.size(), former);
  return text.replace(colon, text.find('\n') - colon,
                      fmt::format(": a copy of {}{}", name, kCopyRemark));
}

}  // namespace

FormerNames::FormerNames(const std::string& program, const std::string& class_path)
    : tests_(test_sources_in(project_around(absolute_path(program)))) {
  if (auto classes = classfile::ClassPath::open(class_path, ""))
    classes_ = std::move(classes).value();
}

bool FormerNames::has_class(const std::string& name) {
  if (!classes_) return false;
  const auto found = classes_->find(name);
  return found && found.value() != nullptr;
}

/// The output folder of an earlier run is not a part of the project, unless the build compiles it.
bool FormerNames::has_source(const std::string& name) const {
  return std::ranges::any_of(tests_, [&](const fs::path& test) {
    return fs::path(test).replace_extension().string().ends_with("/" + name) &&
           (test.string().find("/src/test/") != std::string::npos ||
            !first_line_of(test).starts_with("// Made by heapsum"));
  });
}

std::optional<std::string> FormerNames::copy(const fs::path& file, const std::string& subject) {
  const std::string name = file.stem();
  const std::size_t infix = name.rfind(kEquivInfix);
  const auto text = read_file(file);
  if (infix == std::string::npos || !text) return {};
  const std::string package = subject.substr(0, subject.rfind('/') + 1);
  std::string former = std::string(name).erase(infix, kEquivInfix.size());
  // The defects of Part and the tests of a class PartDefect would have one name.
  if (const std::size_t end = former.rfind("Test");
      end > infix && has_class(package + former.substr(0, end)))
    former.insert(infix, "_");
  const GeneratedFile copied{file.parent_path() / (former + ".java"),
                             copied_class(without_checksum(text.value()), name, former), "testgen"};
  if (!refusal_to_replace(copied).empty()) return {};
  const std::string head = first_line_of(copied.path);
  if (head.empty() && (has_class(package + former) || has_source(package + former))) return {};
  // Nothing tells a file of equiv 0.5 from one of testgen, whose tests must stay.
  if (!head.empty() && !head.ends_with(kCopyRemark) && drops_tests(copied)) {
    fmt::print(
        stderr,
        "heapsum: warning: {} has other tests and stays as it is; those of this run are in {}\n"
        "  hint: delete it if an earlier equiv wrote it\n",
        copied.path, file.string());
    return {};
  }
  write_generated(copied);
  return copied.path;
}

}  // namespace heapsum::testgen
