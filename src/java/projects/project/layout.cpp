// SPDX-License-Identifier: Apache-2.0
#include "layout.hpp"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>

#include <heapsum/base/split.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/archive.hpp>
#include <heapsum/classfile/class_path_entries.hpp>
#include <heapsum/projects/project.hpp>

#include "applications.hpp"
#include "java_front_end.hpp"
#include "subject.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

bool is_folder(const fs::path& path) {
  std::error_code missing;
  return fs::is_directory(path, missing);
}

bool is_javalite_name(const std::string& name) {
  return has_extension(name, ".javalite") || has_extension(name, ".rkt");
}

/// A jar behind a start script may have any name.
bool is_archive_file(const std::string& name) {
  if (has_extension(name, ".jar") || has_extension(name, ".war") || has_extension(name, ".jmod") ||
      has_extension(name, ".zip"))
    return true;
  std::error_code missing;
  return !is_java(name) && !is_javalite_name(name) && fs::is_regular_file(name, missing) &&
         classfile::Archive::open(name);
}

bool looks_like_package(const std::string& name) {
  const auto fits = [](unsigned char c) {
    return std::isalnum(c) != 0 || c == '.' || c == '_' || c >= 0x80;
  };
  std::error_code missing;
  return !name.empty() && name[0] != '.' && !is_java(name) && !is_javalite_name(name) &&
         std::ranges::all_of(name, fits) && !fs::exists(name, missing);
}

std::string with_slashes(std::string name) {
  std::ranges::replace(name, '.', '/');
  return name;
}

void add_once(const std::string& path, std::vector<std::string>& into) {
  if (std::ranges::find(into, path) == into.end()) into.push_back(path);
}

void add_gaps(const std::vector<Gap>& gaps, Layout& into) {
  for (const Gap& gap : gaps)
    if (std::ranges::count(into.gaps, gap.why, &Gap::why) == 0) into.gaps.push_back(gap);
}

/// Returns "p/C" for "META-INF/versions/11/p/C", and an empty string for all but such classes with code.
std::string versioned_class(const std::string& name) {
  constexpr std::string_view kVersions = "META-INF/versions/";
  if (!name.starts_with(kVersions)) return {};
  const std::string plain = name.substr(name.find('/', kVersions.size()) + 1);
  return is_class_with_code(plain) ? plain : "";
}

std::string add_archive(const std::string& file, const std::string& prefix, Layout& into) {
  const auto archive = classfile::Archive::open(file);
  if (!archive) return render(archive.error());
  std::vector<std::string> names = archive.value().classes();
  if (std::ranges::any_of(archive.value().entries(), is_of_application)) {
    into.applications.push_back(file);
    std::erase_if(names, [](const std::string& name) {
      return is_of_application(name) || name.starts_with("org/springframework/boot/loader/");
    });
  }
  for (const std::string& name : names)
    if (name.starts_with(prefix) && is_class_with_code(name)) into.add_class(name, file);
  for (const std::string& name : names)
    if (const std::string plain = versioned_class(name);
        !plain.empty() && plain.starts_with(prefix) && !into.classes.contains(plain))
      into.gaps.push_back(
          {plain,
           fmt::format("{} has it only as {}.class; name the class, with the jar in -cp", file,
                       name),
           name});
  return {};
}

/// A class says its package, and so where its folder of packages is.
std::string add_class_file(const std::string& file, Layout& into) {
  const auto subject = class_in(file);
  if (!subject) {
    Wanted alone;
    alone.program = file;
    const auto again = find_subject(alone, "");
    return again ? fmt::format("{}: error: cannot be read\n", file) : again.error();
  }
  if (!is_class_with_code(subject->name)) return {};
  const std::string whole = fs::absolute(file).lexically_normal().string();
  const std::string end = fmt::format("/{}.class", subject->name);
  if (!whole.ends_with(end))
    return fmt::format("{}: error: the class in it belongs in {}.class\n", file, subject->name);
  const std::string root = whole.substr(0, whole.size() - end.size() + 1);
  add_once(root, into.class_roots);
  into.add_class(subject->name, root);
  return {};
}

/// Build tools keep the sources in a folder above that of the classes.
void add_sources_near(fs::path classes, Layout& into) {
  constexpr int kLevels = 6;
  for (int level = 0; level < kLevels && classes.has_relative_path(); ++level) {
    for (const char* sources : {"src/main/java", "src"})
      if (is_folder(classes / sources)) return add_once(classes / sources, into.source_roots);
    classes = classes.parent_path();
  }
}

/// Sources come first: classes beside them may be out of date.
std::string add_folder(const std::string& folder, Layout& into) {
  if (is_build_root(folder)) return add_build(folder, into);
  auto [sources, gaps] = listing_of(folder, ".java");
  add_gaps(gaps, into);
  std::erase_if(sources,
                [](const std::string& f) { return !is_class_with_code(fs::path(f).stem()); });
  into.sources.insert(into.sources.end(), sources.begin(), sources.end());
  if (!sources.empty()) return {};
  const auto [classes, unread] = listing_of(folder, ".class");
  add_gaps(unread, into);
  if (classes.empty())
    return fmt::format("{}: error: is a directory without .java or .class files\n", folder);
  for (const std::string& file : classes)
    if (std::string wrong = add_class_file(file, into); !wrong.empty()) return wrong;
  add_sources_near(fs::absolute(folder).lexically_normal(), into);
  return {};
}

/// Adds the classes of the class path whose names begin with `prefix`. Returns false if there are none.
bool add_from_class_path(const Wanted& wanted, const std::string& prefix, Layout& into) {
  Layout found;
  for (const std::string& part : classfile::class_path_entries(java_options(wanted).class_path,
                                                               classfile::ManifestFolders::all))
    if (is_folder(part))
      add_class_folder(part, prefix, found);
    else
      add_archive(part, prefix, found);
  if (prefix.ends_with('/'))
    add_gaps(found.gaps, into);
  else
    std::erase_if(found.classes, [&](const std::string& name) {
      return name != prefix && !name.starts_with(prefix + "$");
    });
  if (java_options(wanted).class_path.empty() && !found.classes.empty())
    add_once(".", into.class_roots);
  into.classes.insert(found.classes.begin(), found.classes.end());
  return !found.classes.empty();
}

std::string add_target(const std::string& target, const Wanted& wanted, Layout& into) {
  if (is_folder(target)) return add_folder(target, into);
  if (has_extension(target, ".java")) {
    into.sources.push_back(target);
    return {};
  }
  if (target.ends_with(".class")) return add_class_file(target, into);
  if (is_archive_file(target)) {
    add_once(target, into.class_roots);
    return add_archive(target, "", into);
  }
  if (!is_java(target) && !looks_like_package(target))
    return fmt::format(
        "{}: error: is not a Java source, class file, folder, jar, package or class\n", target);
  const std::string path = with_slashes(target);
  if (add_from_class_path(wanted, is_java(target) ? path : path + "/", into)) return {};
  if (is_folder(path)) return add_folder(path, into);
  return fmt::format("{}: error: there is no such file, package or class\n  hint: looked in {}\n",
                     target,
                     java_options(wanted).class_path.empty() ? "the working directory"
                                                             : java_options(wanted).class_path);
}

}  // namespace

bool is_class_with_code(const std::string& name) {
  return !name.starts_with("META-INF/") && !name.ends_with("module-info") &&
         !name.ends_with("package-info");
}

bool may_hold_classes(const std::string& name) {
  return is_folder(name) || is_archive_file(name) || looks_like_package(name);
}

bool is_project(const Wanted& wanted) {
  const std::string& name = wanted.program;
  if (!wanted.more.empty() || is_folder(name) || is_archive_file(name)) return true;
  const bool has_class_path =
      !java_options(wanted).class_path.empty() || !java_options(wanted).class_path_file.empty();
  return looks_like_package(name) && (has_class_path || is_folder(with_slashes(name)));
}

void add_class_folder(const std::string& folder, const std::string& prefix, Layout& into) {
  const fs::path root = fs::absolute(folder).lexically_normal();
  const fs::path package = root / fs::path(prefix).parent_path();
  if (!is_folder(package)) return;
  const auto [files, unread] = listing_of(package, ".class");
  add_gaps(unread, into);
  for (const std::string& file : files) {
    std::string name = fs::path(file).lexically_relative(root).replace_extension().string();
    if (name.starts_with(prefix) && is_class_with_code(name)) into.add_class(name, folder);
    if (const std::string plain = versioned_class(name); !plain.empty())
      into.gaps.push_back(
          {plain,
           fmt::format("its version {}.class is not analysed; name the multi-release jar", name),
           name});
  }
}

Result<Layout, std::string> layout_of(const Wanted& wanted) {
  Layout layout;
  std::vector<std::string> targets{wanted.program};
  for (const std::string& other : wanted.more) add_once(other, targets);
  for (const std::string& target : targets)
    if (std::string wrong = add_target(target, wanted, layout); !wrong.empty())
      return Failure{std::move(wrong)};
  for (const std::string& target : targets)
    for (const std::string& folder : resources_around(target)) add_once(folder, layout.resources);
  const std::string& first = wanted.program;
  if (targets.size() == 1 && is_folder(first) && (is_build_root(first) || !layout.sources.empty()))
    layout.root = first;
  return layout;
}

Result<std::vector<std::string>, std::string> class_path_in(const std::string& file) {
  auto read = read_text_file(file, TextKind::brackets, "");
  if (!read) return Failure{read.error()};
  std::string text = std::move(read).value();
  std::ranges::replace(text, '\n', ':');
  std::vector<std::string> all;
  for (const std::string& written : split_at(text, ":")) {
    const std::string part = without_blanks(written);
    if (!part.empty()) all.push_back(fs::path(file).parent_path() / part);
  }
  return all;
}

std::string joined_path(const std::vector<std::string>& parts) {
  std::string path;
  for (const std::string& part : parts)
    if (!part.empty()) path += (path.empty() ? "" : ":") + part;
  return path;
}

Result<Wanted, std::string> with_class_path_file(Wanted wanted) {
  if (java_options(wanted).class_path_file.empty()) return wanted;
  const auto parts = class_path_in(java_options(wanted).class_path_file);
  if (!parts) return Failure{parts.error()};
  java_options(wanted).class_path =
      joined_path({java_options(wanted).class_path, joined_path(parts.value())});
  java_options(wanted).class_path_file.clear();
  return wanted;
}

}  // namespace heapsum::programs
