// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/input_files.hpp>

#include <algorithm>
#include <cctype>
#include <filesystem>
#include <map>
#include <set>
#include <sstream>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/split.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/class_path_entries.hpp>
#include <heapsum/programs/build_files.hpp>
#include <heapsum/projects/java_home.hpp>

#include "java_front_end.hpp"
#include "javac.hpp"
#include "layout.hpp"
#include "sources/neighbours.hpp"
#include "sources/sketch.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

bool is_java_code(const std::string& name) {
  return has_extension(name, ".java") || name.ends_with(".class") || has_extension(name, ".jml");
}

class InputFinder {
 public:
  void add_file(const fs::path& file) {
    std::error_code missing;
    if (fs::is_regular_file(file, missing)) files_.insert(fs::absolute(file).lexically_normal());
  }

  /// Takes a folder whole, and an archive with the specifications beside it.
  void add_root(const fs::path& root) {
    std::error_code missing;
    const bool is_archive = fs::is_regular_file(root, missing);
    add_file(root);
    const fs::path folder = is_archive ? fs::absolute(root).parent_path() : root;
    for (const std::string_view extension : {".jml", ".java", ".class"})
      if ((!is_archive || extension == ".jml") && walked_.emplace(folder, extension).second)
        for (const std::string& file : files_below(folder, extension)) add_file(file);
  }

  /// javac and the JVM look here without being told, and it may be a home directory. So only what some input names is taken.
  void add_lookup(const fs::path& root) { lookups_.insert(fs::absolute(root).lexically_normal()); }

  /// These are taken if they may have a subtype of a type that some input names.
  void add_neighbours(const fs::path& folder, const std::string& encoding) {
    for (const fs::path& file : java_files_in(folder))
      if (!neighbours_.contains(file)) neighbours_.emplace(file, sketch_of(file, encoding));
  }

  std::vector<std::string> all() {
    std::set<std::string> read;
    while (!lookups_.empty() && read.size() < files_.size()) {
      for (const std::string& file : files_)
        if (read.insert(file).second && is_java_code(file)) add_words(file);
      for (const fs::path& root : lookups_) add_named(root);
      const auto is_named = [&](const std::string& word) {
        return word != "extends" && word != "implements" && words_.contains(word);
      };
      for (const auto& [file, sketch] : neighbours_)
        if (sketch.has_lambda || std::ranges::any_of(sketch.extended, is_named)) add_file(file);
    }
    return {files_.begin(), files_.end()};
  }

 private:
  /// A class file has its names as text too.
  void add_words(const std::string& file) {
    const auto text = read_file(file);
    std::string word;
    for (const char c : text ? text.value() + ' ' : "") {
      const auto byte = static_cast<unsigned char>(c);
      if (std::isalnum(byte) != 0 || c == '_' || byte >= 0x80) {
        word += c;
        continue;
      }
      // A descriptor puts letters before the name, and the constant pool its length.
      for (std::size_t from = 0; from < word.size(); ++from)
        if (from < 2 || word[from - 1] == 'L') words_.insert(word.substr(from));
      word.clear();
    }
  }

  void add_named(const fs::path& folder) {
    std::error_code failed;
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end;
         at.increment(failed)) {
      const std::string name = at->path().filename().string();
      const std::string outermost = name.substr(0, name.find_first_of(".$", 1));
      std::error_code broken;
      if (at->is_directory(broken) && !at->is_symlink(broken) && words_.contains(name))
        add_named(at->path());
      else if (is_java_code(name) && (words_.contains(outermost) || name.starts_with('$')))
        add_file(at->path());
    }
  }

  std::set<std::string> files_{}, words_{};
  std::set<fs::path> lookups_{};
  std::map<fs::path, Sketch> neighbours_{};
  std::set<std::pair<fs::path, std::string_view>> walked_{};
};

void add_surroundings(const std::string& target, Wanted wanted, InputFinder& finder) {
  wanted.program = target;
  const fs::path folder = fs::absolute(target).parent_path();
  if (has_extension(target, ".java")) {
    const std::string root = source_root(wanted);
    finder.add_lookup(root.empty() ? folder : fs::path(root));
    finder.add_lookup(folder);
    finder.add_neighbours(folder, wanted.encoding);
  }
  std::error_code failed;
  if (target.ends_with(".class"))
    for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed))
      if (is_java_code(at->path().string())) finder.add_file(at->path());
  for (const char* build : kBuildFiles) finder.add_file(fs::path(target) / build);
}

}  // namespace

InputFiles java_input_files(const Wanted& wanted) {
  InputFinder finder;
  finder.add_file(wanted.program);
  const auto listed = with_class_path_file(wanted);
  const Wanted& whole = listed ? listed.value() : wanted;
  const auto found = layout_of(whole);
  const Layout layout = found ? found.value() : Layout{};
  const std::string class_path =
      joined_path({java_options(whole).class_path, joined_path(layout.dependencies)});
  std::vector<std::string> targets = wanted.more;
  targets.push_back(wanted.program);
  targets.insert(targets.end(), layout.modules.begin(), layout.modules.end());
  for (const std::string& target : targets) add_surroundings(target, wanted, finder);
  for (const std::string& source : layout.sources) finder.add_file(source);
  for (const std::string& root : layout.source_roots) finder.add_root(root);
  for (const std::string& root : layout.resources)
    for (const std::string& file : files_below(root, "")) finder.add_file(file);
  if (!layout.root.empty()) finder.add_root(layout.root);
  for (const std::string& root : layout.class_roots) {
    std::error_code missing;
    if (!fs::is_directory(root, missing)) {
      for (const auto& part : classfile::class_path_entries(root, classfile::ManifestFolders::all))
        finder.add_root(part);
      continue;
    }
    finder.add_lookup(root);
    for (const std::string& name : layout.classes)
      finder.add_file(fs::path(root) / (name + ".class"));
  }
  if (class_path.empty())
    finder.add_lookup(".");
  else
    for (const auto& part :
         classfile::class_path_entries(class_path, classfile::ManifestFolders::all))
      finder.add_root(part);
  return {finder.all(), class_path};
}

std::string in_copy(const std::string& name, const std::string& root) {
  return name.starts_with('/') ? root + name : name;
}

Wanted in_copy(Wanted wanted, const std::string& class_path, const std::string& root) {
  wanted.program = in_copy(wanted.program, root);
  for (std::string& other : wanted.more) other = in_copy(other, root);
  std::vector<std::string> parts;
  for (const std::string& part : ended_by(class_path.empty() ? "" : class_path + ":", ":"))
    parts.push_back(part.empty() ? "." : in_copy(part, root));
  java_options(wanted).class_path = joined_path(parts);
  java_options(wanted).class_path_file.clear();
  return wanted;
}

std::string described_jdk(const Wanted& wanted) {
  const fs::path home = java_home(java_options(wanted).jdk);
  std::error_code missing;
  const std::uintmax_t size = fs::file_size(home / "lib/modules", missing);
  if (missing) return "none";
  const auto release = read_file(home / "release");
  std::istringstream lines(release ? release.value() : "");
  std::string version;
  for (std::string line; std::getline(lines, line);)
    if (line.starts_with("JAVA_VERSION=")) version = line.substr(line.find('=') + 1) + ", ";
  return fmt::format("{}a class library of {} bytes", version, size);
}

}  // namespace heapsum::programs
