// SPDX-License-Identifier: Apache-2.0
#include "subject.hpp"

#include <algorithm>
#include <filesystem>
#include <optional>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/split.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/archive.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/projects/library.hpp>
#include <heapsum/projects/project.hpp>

#include "javac.hpp"
#include "project/layout.hpp"
#include "sources/neighbours.hpp"
#include "sources/with_library.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

/// The classes of the files that `entries` goes through.
std::vector<std::string> classes_among(auto entries) {
  std::vector<fs::path> files;
  for (const auto& entry : entries)
    if (entry.path().extension() == ".class") files.push_back(entry.path());
  std::ranges::sort(files);
  std::vector<std::string> names;
  for (const fs::path& file : files)
    if (const auto read = class_in(file)) names.push_back(read->name);
  return names;
}

/// The class that the file is called after, else the first of its outermost ones. javac has compiled other sources `into` there too.
std::string main_class(const std::string& file, const std::vector<std::string>& compiled,
                       const fs::path& into) {
  for (const std::string& name : compiled)
    if (name == file || name.ends_with("/" + file)) return name;
  for (const std::string& name : compiled) {
    const auto read =
        name.find('$') == std::string::npos ? class_in(into / (name + ".class")) : std::nullopt;
    if (read && read->source == file + ".java") return name;
  }
  return file;
}

/// What javac says, with the name that the user gave.
std::string as_given(std::string said, const std::string& whole, const std::string& program) {
  for (std::size_t at = said.find(whole); at != std::string::npos; at = said.find(whole, at))
    said.replace(at, whole.size(), program), at += program.size();
  return said;
}

bool is_on_class_path(const Wanted& wanted, const std::string& name) {
  if (java_options(wanted).class_path.empty()) return false;
  auto path = classfile::ClassPath::open(java_options(wanted).class_path, "");
  if (!path) return false;
  const auto found = std::move(path).value().bytes_of(name);
  return found && found.value();
}

/// The source has no package, and uses another source in its folder, whose class is not on the given class path.
bool names_neighbour(const Wanted& wanted, const fs::path& folder) {
  const auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  if (!text) return false;
  const jml::Uses uses = jml::uses_of(text.value());
  const auto is_beside = [&](const std::string& name) {
    std::error_code missing;
    return name != fs::path(wanted.program).stem() &&
           fs::exists(folder / (name + ".java"), missing) && !is_on_class_path(wanted, name);
  };
  return uses.package.empty() && (std::ranges::any_of(uses.supertypes, is_beside) ||
                                  std::ranges::any_of(uses.others, is_beside));
}

/// Without a class path javac looks in the working directory. That may hold another version of the program, so the source's own
/// tree comes first. A folder without packages may hold unrelated programs, and counts only where such a clash exists.
std::string lookup_path(const Wanted& wanted) {
  const std::string others =
      java_options(wanted).class_path.empty() ? "." : java_options(wanted).class_path;
  if (const std::string root = source_root(wanted); !root.empty()) return root + ":" + others;
  const fs::path folder = fs::absolute(wanted.program).parent_path();
  const bool clashes = java_options(wanted).class_path.empty() &&
                       std::ranges::any_of(java_files_in(folder), [](const fs::path& file) {
                         std::error_code missing;
                         return fs::exists(file.filename(), missing);
                       });
  return clashes ? folder.string() + ":" + others : others;
}

/// Returns the class paths to try, in order. A class beside the source hides the JDK's class of its name [jls, 6.4.1]. But a folder
/// without packages may hold unrelated programs, so the source may also do without the folder.
std::vector<std::string> lookup_paths(const Wanted& wanted, const std::string& into) {
  const std::string usual = lookup_path(wanted);
  const fs::path folder = fs::absolute(wanted.program).parent_path();
  if (!names_neighbour(wanted, folder)) return {usual};
  if (!usual.starts_with(folder.string() + ":")) return {usual + ":" + folder.string(), usual};
  return java_options(wanted).class_path.empty() ? std::vector{usual, into} : std::vector{usual};
}

struct JavacRun {
  std::string class_path;
  Result<cage::RunEnd, std::string> end;

  [[nodiscard]] bool is_refused() const { return end && end.value().code != 0; }
};

/// javac reads a neighbour only if the source uses its class, so an error there is one of the program.
bool has_error_in_neighbour(const std::string& said, const std::vector<std::string>& sources) {
  return std::ranges::any_of(split_at(said, "\n"), [&](const std::string& line) {
    const std::size_t file = line.find(".java:"), error = line.find(": error: ");
    return error != std::string::npos && file < error &&
           std::ranges::none_of(sources, [&](const std::string& own) {
             return fs::path(own).stem() == fs::path(line.substr(0, file)).filename();
           });
  });
}

/// Returns the first run that javac accepts, or else the first run.
JavacRun first_accepted(const Wanted& wanted, const std::vector<std::string>& sources,
                        const std::string& text, const std::string& into) {
  const std::vector<std::string> paths = lookup_paths(wanted, into);
  const auto is_given = [&](const fs::path& file) {
    return file.filename() != fs::path(wanted.program).filename() &&
           is_on_class_path(wanted, file.stem().string());
  };
  const auto compile = [&](const std::string& path) {
    Compilation what{wanted.program, sources, path, into};
    // The folder is not on the class path of the analysis, so a class file in it would be missing there.
    // But the option would also replace the classes of the given class path.
    if (paths.size() > 1 && path == paths.front() &&
        std::ranges::none_of(java_files_in(fs::absolute(wanted.program).parent_path()), is_given))
      what.options = {"-Xprefer:source"};
    return JavacRun{path,
                    compile_with_library(wanted, what, text, java_options(wanted).class_path)};
  };
  JavacRun with_folder = compile(paths.front());
  if (paths.size() == 1 || !with_folder.is_refused() ||
      has_error_in_neighbour(with_folder.end.value().output, sources))
    return with_folder;
  // javac may have written some classes before it met the error.
  for (const std::string& file : files_below(into, ".class")) {
    std::error_code ignored;
    fs::remove(file, ignored);
  }
  JavacRun alone = compile(paths.back());
  if (alone.is_refused()) return with_folder;
  if (alone.end && !wanted.is_ours)
    fmt::print(
        stderr,
        "{}: warning: it does not compile with the sources beside it, so they are left out\n",
        wanted.program);
  return alone;
}

Result<Subject, std::string> compiled(const Wanted& wanted, const std::string& into) {
  auto contracts = contracted(wanted, into);
  if (!contracts) return Failure{contracts.error()};
  std::optional<Contracted> woven = std::move(contracts).value();
  const auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  if (!text) return Failure{text.error()};
  const std::vector<std::string> sources =
      woven ? woven->files : std::vector{as_javac_reads_it(wanted.program, text.value(), into)};
  const auto [class_path, ran] = first_accepted(wanted, sources, text.value(), into);
  if (!ran) return Failure{ran.error()};
  const cage::RunEnd& end = ran.value();
  if (woven)
    if (std::string wrong = complaints(end.output, *woven); !wrong.empty())
      return Failure{std::move(wrong)};
  if (!wanted.is_ours) fmt::print(stderr, "{}", as_given(end.output, sources[0], wanted.program));
  if (end.code != 0) return Failure{fmt::format("{}: error: javac refuses it\n", wanted.program)};
  if (woven) number_lines(*woven, into);
  Subtypes subtypes = compile_subtypes(wanted, {wanted.program}, class_path, into);
  std::error_code failed;
  Subject subject{fs::path(wanted.program).stem().string(), into,
                  classes_among(fs::recursive_directory_iterator(into, failed))};
  std::erase_if(subject.beside, comes_with_heapsum);
  subject.name = main_class(subject.name, subject.beside, into);
  subject.contracted = std::move(woven);
  subject.subtypes = std::move(subtypes);
  return subject;
}

Result<Subject, std::string> class_file(const Wanted& wanted) {
  const auto text = read_file(wanted.program);
  if (!text) return Failure{text.error()};
  const std::vector<std::uint8_t> bytes(text.value().begin(), text.value().end());
  const auto read = classfile::read_class(bytes, wanted.program);
  if (!read) return Failure{render(read.error())};
  Subject subject{std::string(read.value().name), {}, {}};
  fs::path root = fs::absolute(wanted.program).parent_path();
  const auto depth = std::ranges::count(subject.name, '/');
  for (std::ptrdiff_t i = 0; i < depth; ++i) root = root.parent_path();
  std::error_code missing;
  if (!fs::equivalent(root / (subject.name + ".class"), wanted.program, missing))
    return Failure{fmt::format("{}: error: is class {}, which belongs in {}.class\n",
                               wanted.program, classfile::java_name(subject.name), subject.name)};
  subject.root = root.string();
  std::error_code failed;
  subject.beside =
      classes_among(fs::directory_iterator(fs::absolute(wanted.program).parent_path(), failed));
  return subject;
}

/// Returns the classes of the class's package, if the jar has that class.
std::vector<std::string> package_in_jar(const std::string& jar, const std::string& name) {
  const auto archive = classfile::Archive::open(jar);
  if (!archive) return {};
  std::vector<std::string> all = archive.value().classes();
  if (std::ranges::count(all, name) == 0) return {};
  const auto package = [](const std::string& of) { return of.substr(0, of.rfind('/') + 1); };
  std::erase_if(all, [&](const std::string& other) { return package(other) != package(name); });
  std::ranges::sort(all);
  return all;
}

/// Where `java` looks for it. The classes of its package are known, as they are for a class file.
Result<Subject, std::string> named_class(const Wanted& wanted) {
  Subject subject{wanted.program, {}, {}};
  std::ranges::replace(subject.name, '.', '/');
  for (const std::string& entry : split_at(java_options(wanted).class_path, ":")) {
    if (!subject.beside.empty()) break;
    const fs::path file = fs::absolute(fs::path(entry) / (subject.name + ".class"));
    if (std::error_code failed; fs::exists(file, failed))
      subject.beside = classes_among(fs::directory_iterator(file.parent_path(), failed));
    else if (fs::is_regular_file(entry, failed))
      subject.beside = package_in_jar(entry, subject.name);
  }
  return subject;
}

}  // namespace

bool is_named_alone(const Wanted& wanted, const std::string& internal_name) {
  std::string named = wanted.program;
  std::ranges::replace(named, '.', '/');
  return named == internal_name && !is_project(wanted);
}

bool comes_with_heapsum(const std::string& internal_name) {
  return internal_name.starts_with("heapsum/Jml") || is_of_library(internal_name);
}

std::string as_javac_reads_it(const std::string& file, const std::string& text,
                              const std::string& into) {
  if (const auto bytes = read_file(file); bytes && bytes.value() == text && file.ends_with(".java"))
    return fs::absolute(file);
  std::string copy =
      fs::path(into) / "sources" / fs::path(file).filename().replace_extension(".java");
  write_file(copy, text);
  return copy;
}

std::optional<ClassHead> class_in(const std::string& file) {
  const auto text = read_file(file);
  if (!text) return {};
  const std::vector<std::uint8_t> bytes(text.value().begin(), text.value().end());
  const auto read = classfile::read_class(bytes, file);
  if (!read) return {};
  return ClassHead{std::string(read.value().name),
                   std::string(read.value().source_file.value_or("")), read.value().flags};
}

Result<Subject, std::string> find_subject(const Wanted& wanted, const std::string& scratch) {
  if (has_extension(wanted.program, ".java")) return compiled(wanted, scratch);
  if (wanted.program.ends_with(".class")) return class_file(wanted);
  return named_class(wanted);
}

}  // namespace heapsum::programs
