// SPDX-License-Identifier: Apache-2.0
#include "specifications.hpp"

#include <algorithm>
#include <filesystem>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/split.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/jml/class_files.hpp>
#include <heapsum/projects/java_options.hpp>

#include "javac.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;
using classfile::ClassFile;

constexpr std::uint32_t kFirstLine = 40'000;  // of clauses; a class has none of its own there

/// Where files are looked for: with the source, in the folders of the class path, and beside its jars.
std::vector<fs::path> folders_of(const Wanted& wanted, const std::string& class_path) {
  std::vector<fs::path> all;
  if (has_extension(wanted.program, ".java")) {
    const std::string root = source_root(wanted);
    all.push_back(root.empty() ? fs::path(wanted.program).parent_path() : fs::path(root));
  }
  std::error_code missing;
  for (const std::string& part : split_at(java_options(wanted).class_path + ":" + class_path, ":"))
    if (!part.empty())
      all.push_back(fs::is_directory(part, missing) ? fs::path(part)
                                                    : fs::path(part).parent_path());
  return all;
}

/// Returns the first .jml file of the class, or an empty name.
std::string specification_file(const std::vector<fs::path>& folders, const std::string& of_class) {
  std::error_code missing;
  for (const fs::path& folder : folders)
    for (const char* extension : {".jml", ".JML", ".Jml", ".jML", ".JMl", ".JmL", ".jMl", ".jmL"})
      if (const fs::path file = folder / (of_class + extension); fs::is_regular_file(file, missing))
        return file.lexically_normal().string();
  return {};
}

/// The outermost classes around these, around what they name, and around what is run by contract.
std::set<std::string> classes_named(const Wanted& wanted, const std::vector<std::string>& own,
                                    classfile::ClassPath& classes) {
  std::set<std::string> all;
  const auto add = [&](std::string_view name) { all.emplace(name.substr(0, name.find('$'))); };
  for (const std::string& name : own) {
    const ClassFile* file = file_of(classes, name);
    if (file == nullptr) continue;
    for (std::size_t i = 1; i < file->pool.size(); ++i)
      if (const auto* c =
              std::get_if<classfile::ClassConstant>(&file->pool[classfile::PoolIndex(i)]))
        add(c->type.class_name);
    for (const classfile::Method& m : file->methods)
      for (const classfile::FieldType& type : m.type->parameters) add(type.class_name);
  }
  for (std::string method : wanted.by_contract.methods) {
    std::ranges::replace(method, '.', '/');
    add(method.substr(0, method.rfind('/')));
  }
  return all;
}

/// One file, from its text to classes. Each step gives what is wrong, or nothing.
class Specification {
 public:
  Specification(const ClassFile& of, classfile::ClassPath& classes, std::string work)
      : of_(of),
        classes_(classes),
        work_(std::move(work)),
        is_runtime_(classfile::is_of_the_runtime(of.name)) {}

  std::string weave(const std::string& file, const Wanted& wanted, std::uint32_t first) {
    const auto text = read_text_file(file, TextKind::java, wanted.encoding);
    if (!text) return text.error();
    made_.source = Source(file, text.value());
    made_.file_name =
        of_.source_file ? std::string(*of_.source_file) : fs::path(file).stem().string() + ".java";
    if (std::ranges::any_of(of_.methods, [](const classfile::Method& m) {
          return m.name.ends_with(jml::kContract);
        }))
      return misfit(of_.name, {0, "has contracts of its own"});
    // A virtual machine calls the runtime's methods for itself, whatever a file requires.
    auto woven = jml::weave_specification(
        made_.source, {.null = *java_options(wanted).jml, .math = java_options(wanted).math},
        {first, open(of_), !is_runtime_});
    if (!woven) return woven.error();
    made_.woven = std::move(woven).value();
    write_sources(made_, seen() + "/sources");
    return {};
  }

  std::string compile(const Wanted& wanted, const std::string& class_path) {
    Compilation what{made_.source.name(),
                     made_.files,
                     seen() + ":" + class_path,
                     compiled(),
                     {"-implicit:none"}};
    if (is_runtime_)
      what.options.insert(what.options.end(), {"--patch-module", "java.base=" + seen()});
    std::error_code failed;
    fs::create_directories(compiled(), failed);
    const auto end = run_javac(wanted, what);
    if (!end) return end.error();
    if (end.value().code == 0) return {};
    const std::string wrong =
        jml::complaints(end.value().output, made_.files[0], made_.woven, made_.source);
    return wrong.empty()
               ? fmt::format("{}{}: error: javac refuses it\n", end.value().output, what.about)
               : jml::grafted_name(wrong);
  }

  std::string graft(std::string folder) {
    if (is_runtime_) folder += classfile::kRuntimePatch;
    number_lines(made_, compiled());
    for (std::string& name : made_.classes) name = jml::grafted_name(name);
    if (std::ranges::find(made_.classes, of_.name) == made_.classes.end())
      return misfit(of_.name, {0, "is not declared here"});
    for (const std::string& file : class_files_in(compiled())) {
      const std::string own =
          fs::path(file).lexically_relative(compiled()).replace_extension().string();
      const std::string name = jml::grafted_name(own);
      const auto bytes = read_file(file);
      if (!bytes) return bytes.error();
      const auto whole = own.ends_with(jml::kCompanion)
                             ? jml::grafted(bytes_of(name), bytes.value())
                             : jml::with_grafted_names(bytes.value());
      if (!whole) return misfit(name, whole.error());
      write_file(fmt::format("{}/{}.class", folder, name), whole.value());
    }
    return {};
  }

  Contracted take() { return std::move(made_); }

 private:
  [[nodiscard]] std::string seen() const { return work_ + "/seen"; }
  [[nodiscard]] std::string compiled() const { return work_ + "/compiled"; }

  std::string bytes_of(std::string_view name) {
    const auto found = classes_.bytes_of(name);
    if (!found || !found.value()) return {};
    return {found.value()->bytes.begin(), found.value()->bytes.end()};
  }

  /// Writes the class and those in it for javac. Gives the most constants that one has.
  std::size_t open(const ClassFile& file) {
    write_file(fmt::format("{}/{}.class", seen(), file.name), jml::opened(bytes_of(file.name)));
    std::size_t most = file.pool.size();
    for (const classfile::InnerClass& nested : file.inner_classes)
      if (nested.outer == file.name && nested.inner.size() > file.name.size())
        if (const ClassFile* in = file_of(classes_, nested.inner)) most = std::max(most, open(*in));
    return most;
  }

  [[nodiscard]] std::string misfit(std::string_view of, const jml::Misfit& why) const {
    const jml::Clause* clause = made_.woven.clause(why.line);
    const std::string name = classfile::java_name(of);
    return render(
        {clause != nullptr ? clause->where : Span{}, fmt::format("class {} {}", name, why.what),
         clause != nullptr ? fmt::format("heapsum show '{}' lists what it has", name) : ""},
        made_.source);
  }

  const ClassFile& of_;
  classfile::ClassPath& classes_;
  std::string work_;
  bool is_runtime_;
  Contracted made_{};
};

}  // namespace

Result<std::vector<Contracted>, std::string> specifications(const Wanted& wanted,
                                                            const std::vector<std::string>& own,
                                                            classfile::ClassPath& classes,
                                                            const std::string& class_path,
                                                            const std::string& folder) {
  std::vector<Contracted> all;
  const std::vector<fs::path> folders = folders_of(wanted, class_path);
  std::uint32_t first = kFirstLine;
  for (const std::string& name : classes_named(wanted, own, classes)) {
    const std::string file = specification_file(folders, name);
    const ClassFile* of = file.empty() ? nullptr : file_of(classes, name);
    if (of == nullptr) continue;
    const auto work = cage::Scratch::make();
    if (!work) return Failure{fmt::format("heapsum: error: {}\n", work.error())};
    Specification one(*of, classes, work.value().path());
    std::string wrong = one.weave(file, wanted, first);
    if (wrong.empty()) wrong = one.compile(wanted, class_path);
    if (wrong.empty()) wrong = one.graft(folder);
    if (!wrong.empty()) return Failure{std::move(wrong)};
    first += static_cast<std::uint32_t>(all.emplace_back(one.take()).woven.clauses.size());
  }
  return all;
}

std::vector<std::string> invariants_of_arguments(const Contracted& specification,
                                                 const classfile::Method& entry,
                                                 classfile::ClassPath& classes) {
  std::vector<std::string> all;
  for (const std::string& name : specification.classes) {
    const auto is_it = [&](const classfile::FieldType& t) {
      return !t.is_array() && t.class_name == name;
    };
    const ClassFile* file = file_of(classes, name);
    if (file == nullptr || file->flags.is_abstract() ||
        std::ranges::none_of(entry.type->parameters, is_it))
      continue;
    for (const classfile::Method& m : file->methods)
      if (m.name.starts_with(jml::kInvariant) && !m.flags.is_static())
        all.push_back(fmt::format("{}.{}", classfile::java_name(name), m.name));
  }
  return all;
}

}  // namespace heapsum::programs
