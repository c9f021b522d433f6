// SPDX-License-Identifier: Apache-2.0
#include "neighbours.hpp"

#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/temporary_folder.hpp>

#include "javac.hpp"
#include "project/layout.hpp"
#include "sketch.hpp"
#include "subject.hpp"
#include "with_library.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

bool may_have_subtype(const Sketch& source, const ClassHead& of) {
  const std::string binary = fs::path(of.name).filename();
  const std::string outermost = binary.substr(0, binary.find('$', 1));
  if (of.flags.is_final() || !source.words.contains(outermost) ||
      source.declared.contains(outermost))
    return false;
  return source.extended.contains(binary.substr(binary.rfind('$') + 1)) ||
         (of.flags.is_interface() && source.has_lambda);
}

class Neighbours {
 public:
  Neighbours(const Wanted& wanted, const std::string& class_path, const std::string& into)
      : wanted_(wanted), class_path_(joined_path({into, class_path})), into_(into) {}

  Subtypes compile_beside(const std::vector<std::string>& named) {
    find(named);
    for (auto files = take_subtypes(); !files.empty(); files = take_subtypes()) {
      if (files.size() > 1 && compile(files).empty()) continue;
      for (const std::string& file : files)
        if (const std::string why = compile({file}); !why.empty())
          found_.refused.push_back(
              {fs::path(file).filename(),
               "an input may have one of its classes, but it cannot be compiled: " +
                   why.substr(0, why.find('\n'))});
    }
    return found_;
  }

 private:
  void find(const std::vector<std::string>& named) {
    std::set<fs::path> files, folders;
    for (const std::string& file : named) files.insert(fs::absolute(file).lexically_normal());
    for (const fs::path& file : files) {
      if (!folders.insert(file.parent_path()).second) continue;
      if (sketch_of(file, wanted_.encoding).package.empty())
        class_path_ += ":" + file.parent_path().string();
      for (const fs::path& other : java_files_in(file.parent_path()))
        if (!files.contains(other)) waiting_.emplace(other, sketch_of(other, wanted_.encoding));
    }
  }

  std::vector<std::string> take_subtypes() {
    if (waiting_.empty()) return {};
    std::vector<ClassHead> known;
    for (const std::string& file : files_below(into_, ".class"))
      if (auto head = class_in(file); head && !comes_with_heapsum(head->name))
        known.push_back(*std::move(head));
    std::vector<std::string> taken;
    std::erase_if(waiting_, [&](const auto& source) {
      const auto is_its_class = [&](const ClassHead& c) {
        return c.source == source.first.filename() &&
               fs::path(c.name).parent_path() == source.second.package;
      };
      const auto is_extended = [&](const ClassHead& c) {
        return may_have_subtype(source.second, c);
      };
      if (std::ranges::any_of(known, is_its_class)) return true;
      if (std::ranges::none_of(known, is_extended)) return false;
      taken.push_back(source.first);
      return true;
    });
    return taken;
  }

  /// Returns why it fails, or nothing.
  std::string compile(const std::vector<std::string>& files) {
    const cage::Scratch work = cage::temporary_folder();
    Compilation what{files[0], {}, class_path_, work.path()};
    std::string texts;
    for (const std::string& file : files) {
      const auto text = read_text_file(file, TextKind::java, wanted_.encoding);
      if (!text) return text.error();
      what.sources.push_back(as_javac_reads_it(file, text.value(), work.path()));
      texts += text.value();
    }
    const auto end = compile_with_library(wanted_, what, texts, class_path_);
    if (!end) return end.error();
    if (end.value().code == 0) return adopt(work.path());
    const std::string& said = end.value().output;
    const std::size_t error = said.find(": error: ");
    return error == std::string::npos ? "javac refuses it"
                                      : said.substr(said.rfind('/', error) + 1);
  }

  /// Classes that are there already stay: they may have contracts woven in.
  std::string adopt(const std::string& folder) {
    std::map<std::string, std::string> added;
    for (const std::string& file : files_below(folder, ".class")) {
      const fs::path to = into_ / fs::path(file).lexically_relative(folder);
      const auto bytes = read_file(file);
      if (!bytes) return bytes.error();
      const auto old = class_in(to), now = class_in(file);
      if (old && now && old->source != now->source)
        return fmt::format("{} has a class {} too", old->source, classfile::java_name(old->name));
      if (!old) added.emplace(to, bytes.value());
    }
    for (const auto& [file, bytes] : added) {
      write_file(file, bytes);
      found_.classes.push_back(fs::path(file).lexically_relative(into_).replace_extension());
    }
    return {};
  }

  const Wanted& wanted_;
  std::string class_path_;
  fs::path into_;
  std::map<fs::path, Sketch> waiting_{};
  Subtypes found_{};
};

}  // namespace

std::vector<fs::path> java_files_in(const fs::path& folder) {
  std::vector<fs::path> all;
  std::error_code failed;
  for (fs::directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed)) {
    const std::string name = at->path().filename();
    if (std::error_code broken;
        name[0] != '.' && has_extension(name, ".java") && at->is_regular_file(broken))
      all.push_back(at->path());
  }
  std::ranges::sort(all);
  return all;
}

Subtypes compile_subtypes(const Wanted& wanted, const std::vector<std::string>& named,
                          const std::string& class_path, const std::string& into) {
  return Neighbours(wanted, class_path, into).compile_beside(named);
}

}  // namespace heapsum::programs
