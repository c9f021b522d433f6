// SPDX-License-Identifier: Apache-2.0
#include "with_library.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <heapsum/base/files.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/projects/library.hpp>

namespace heapsum::programs {

namespace {

bool is_there(const std::string& class_path, std::string_view name) {
  auto opened = classfile::ClassPath::open(class_path, "");
  if (!opened) return false;
  classfile::ClassPath classes = std::move(opened).value();
  const auto found = classes.find(std::string(name));
  return found && found.value() != nullptr;
}

/// The text has "p.C", or "p.*" and "C".
bool names(const std::string& text, const LibraryClass& c) {
  const std::string whole = classfile::java_name(c.name);
  const std::string package = whole.substr(0, whole.rfind('.'));
  const auto has = [&](const std::string& part) { return text.contains(part); };
  return has(whole) || (has(package + ".*") && has(whole.substr(package.size() + 1)));
}

std::string source_below(const std::string& folder, const LibraryClass& c) {
  return std::filesystem::path(folder) / (std::string(c.name) + ".java");
}

/// Writes the classes into the output folder, and adds them to the sources.
Compilation with_classes(Compilation what, const std::vector<LibraryClass>& classes) {
  for (const LibraryClass& c : classes) {
    what.sources.push_back(source_below(what.into, c));
    write_file(what.sources.back(), c.source);
  }
  return what;
}

}  // namespace

/// javac finds further sources by itself, so only its errors tell that one of those needs a class.
Result<cage::RunEnd, std::string> compile_with_library(const Wanted& wanted,
                                                       const Compilation& what,
                                                       const std::string& text,
                                                       const std::string& others) {
  const LibraryClass& any = library()[0];
  std::vector<LibraryClass> supplied;
  for (const LibraryClass& c : library())
    if (names(text, c) && !is_there(others, c.name)) supplied.push_back(c);
  if (!supplied.empty() && supplied[0].name != any.name && !is_there(others, any.name))
    supplied.push_back(any);  // the others ask it
  auto end = run_javac(wanted, with_classes(what, supplied));
  if (!end || end.value().code == 0) return end;

  const auto is_missed = [&](const LibraryClass& c) {
    const std::string whole = classfile::java_name(c.name), &said = end.value().output;
    return names(said, c) || said.contains(whole.substr(0, whole.rfind('.')) + ".*");
  };
  if (supplied.empty() && std::ranges::none_of(library(), is_missed)) return end;
  const std::size_t before = supplied.size();
  const std::vector<std::string> folders = jvm::parts_of(what.class_path);
  for (const LibraryClass& c : library()) {
    const auto has_source = [&](const std::string& folder) {
      std::error_code missing;
      return std::filesystem::exists(source_below(folder, c), missing);
    };
    if (std::ranges::count(supplied, c.name, &LibraryClass::name) == 0 &&
        std::ranges::none_of(folders, has_source) && !is_there(others, c.name))
      supplied.push_back(c);
  }
  return supplied.size() == before ? end : run_javac(wanted, with_classes(what, supplied));
}

}  // namespace heapsum::programs
