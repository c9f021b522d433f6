// SPDX-License-Identifier: Apache-2.0
#include "catalog.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/repository.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/jml/weave.hpp>
#include <heapsum/projects/library.hpp>

#include "applications.hpp"
#include "javac.hpp"
#include "layout.hpp"
#include "sources/neighbours.hpp"
#include "sources/with_library.hpp"
#include "subject.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

/// The user's paths, by "p/C.java".
using NamedSources = std::map<std::string, std::string>;

std::string in_package(const std::string& package, const fs::path& file) {
  return (fs::path(package) / file.filename().replace_extension(".java")).string();
}

/// Compiles the sources of a layout in one run of javac, and adds their classes to it.
class SourceCompiler {
 public:
  SourceCompiler(const Wanted& wanted, Layout& layout, std::string into)
      : wanted_(wanted), layout_(layout), into_(std::move(into)) {}

  Result<NamedSources, std::string> run() {
    for (const std::string& file : layout_.sources)
      if (std::string wrong = add(file); !wrong.empty()) return Failure{std::move(wrong)};
    if (named_.empty()) return named_;
    const std::string others =
        joined_path({joined_path(layout_.class_roots), java_options(wanted_).class_path});
    std::vector<std::string> files;
    files.reserve(given_.size());
    for (const auto& [read, given] : given_) files.push_back(read);
    // javac finds further sources in the class path.
    const std::string class_path = joined_path({joined_path(layout_.source_roots), others});
    const auto end =
        compile_with_library(wanted_, {wanted_.program, files, class_path, into_}, texts_, others);
    if (!end) return Failure{end.error()};
    if (!wanted_.is_ours) fmt::print(stderr, "{}", with_given_names(end.value().output));
    if (end.value().code != 0)
      return Failure{fmt::format("{}: error: javac refuses it\n", wanted_.program)};
    for (const LeftOut& file :
         compile_subtypes(wanted_, layout_.sources, class_path, into_).refused)
      layout_.gaps.push_back({file.entry, file.why});
    add_class_folder(into_, "", layout_);
    std::erase_if(layout_.classes, comes_with_heapsum);
    layout_.class_roots.insert(layout_.class_roots.begin(), into_);
    return named_;
  }

 private:
  std::string add(const std::string& file) {
    const auto text = read_text_file(file, TextKind::java, wanted_.encoding);
    if (!text) return text.error();
    const std::string package = jml::uses_of(text.value()).package;
    const auto [at, is_new] = named_.try_emplace(in_package(package, file), file);
    if (!is_new)
      return absolute_path(at->second) == absolute_path(file)
                 ? ""
                 : fmt::format("{}: error: has the same name and package as {}\n", file,
                               at->second);
    const auto read =
        as_javac_reads_it(file, text.value(), fmt::format("{}/.copies/{}", into_, named_.size()));
    given_.emplace(read, file);
    texts_ += text.value();
    const std::string whole = fs::absolute(file).lexically_normal().string();
    if (!whole.ends_with("/" + at->first)) return {};
    const std::string root = whole.substr(0, whole.size() - at->first.size());
    if (std::ranges::count(layout_.source_roots, root) == 0) layout_.source_roots.push_back(root);
    return {};
  }

  [[nodiscard]] std::string with_given_names(std::string said) const {
    for (const auto& [read, given] : given_)
      for (std::size_t at = said.find(read); at != std::string::npos;
           at = said.find(read, at + given.size()))
        said.replace(at, read.size(), given);
    return said;
  }

  const Wanted& wanted_;
  Layout& layout_;
  std::string into_;
  NamedSources named_;
  std::map<std::string, std::string> given_;  // by the path that javac gets
  std::string texts_;
};

std::string source_key(const classfile::ClassFile& file) {
  const fs::path name(file.name.substr(0, file.name.find('$', file.name.rfind('/') + 2)));
  const fs::path source = file.source_file ? fs::path(*file.source_file) : name;
  const fs::path key = name.parent_path() / source.filename();
  return file.source_file ? key.string() : key.string() + ".java";
}

void find_source(const std::string& key, const Layout& layout, CatalogFile& file) {
  for (auto root = layout.source_roots.begin();
       file.source.empty() && root != layout.source_roots.end(); ++root)
    if (std::error_code missing; fs::is_regular_file(fs::path(*root) / key, missing))
      file.source = (fs::path(*root) / key).string();
  const auto whole = [](const std::string& path) { return fs::absolute(path).lexically_normal(); };
  file.shown =
      file.source.empty()
          ? key
          : whole(file.source)
                .lexically_relative(whole(layout.root + (layout.root.empty() ? "." : "/.")))
                .string();
}

/// Paths end where they need a missing class, so the user should know before the run.
void warn_of_missing(const Layout& layout, classfile::ClassPath& classes) {
  std::set<std::string_view> used;
  for (const std::string& name : layout.classes) {
    const classfile::ClassFile* file = file_of(classes, name);
    for (std::size_t i = 1; file != nullptr && i < file->pool.size(); ++i)
      if (const auto* c =
              std::get_if<classfile::ClassConstant>(&file->pool[classfile::PoolIndex(i)]))
        used.insert(c->type.class_name);
  }
  std::erase_if(used, [&](std::string_view name) {
    if (name.empty() || classfile::is_of_the_runtime(name)) return true;
    const auto found = classes.find(name);
    return !found || found.value() != nullptr;
  });
  if (used.empty()) return;
  fmt::print(stderr, "heapsum: warning: the class path lacks {}{}\n  hint: {}\n",
             classfile::java_name(*used.begin()),
             used.size() == 1 ? "" : fmt::format(" and {} more", used.size() - 1), layout.hint);
}

/// Takes the classes that cannot be read out of the layout.
std::vector<LeftOut> take_unreadable(Layout& layout, classfile::ClassPath& classes) {
  std::vector<LeftOut> all;
  std::erase_if(layout.classes, [&](const std::string& name) {
    const auto found = classes.find(name);
    if (found && found.value() != nullptr) return false;
    std::string why = found ? "its name is not that of a class\n" : render(found.error());
    all.push_back({classfile::java_name(name), why.substr(0, why.find('\n'))});
    return true;
  });
  return all;
}

/// A class path has one class for each name, so it hides a different class of that name in a later module or jar.
void add_hidden_classes(const Layout& layout, classfile::ClassPath& classes,
                        std::vector<Gap>& into) {
  for (const auto& [root, names] : layout.classes_by_root) {
    if (root == layout.class_roots.front()) continue;
    auto opened = classfile::ClassPath::open(root, "");
    if (!opened) {
      into.push_back({root, opened.error().message});
      continue;
    }
    classfile::ClassPath alone = std::move(opened).value();
    for (const std::string& name : names) {
      const classfile::Search own = alone.bytes_of(name), used = classes.bytes_of(name);
      if (!used || !used.value()) continue;  // it is listed as unreadable
      if (!own || !own.value() || own.value()->bytes != used.value()->bytes)
        into.push_back({name, fmt::format("another class of this name hides the one in {}; name "
                                          "each module or jar in a run of its own",
                                          root)});
    }
  }
}

void add_files(const Layout& layout, const NamedSources& named, const std::string& compiled,
               Catalog& into) {
  for (const std::string& name : layout.classes) {
    const std::string key = source_key(*file_of(into.subject->classes(), name));
    CatalogFile& file = into.files[key];
    file.classes.push_back(name);
    if (file.name.empty() || name + ".java" == key) file.name = name;
  }
  for (auto& [key, file] : into.files) {
    const auto at = named.find(key);
    if (at != named.end()) file.source = at->second;
    std::error_code missing;
    file.is_named =
        at != named.end() || !fs::exists(fmt::format("{}/{}.class", compiled, file.name), missing);
    find_source(key, layout, file);
  }
}

}  // namespace

Result<Catalog, std::string> catalog_of(const Wanted& wanted) {
  auto found = layout_of(wanted);
  if (!found) return Failure{found.error()};
  Layout layout = std::move(found).value();
  auto scratch = cage::Scratch::make();
  if (!scratch) return Failure{fmt::format("heapsum: error: {}\n", scratch.error())};
  const std::string compiled = scratch.value().path();
  if (std::string wrong = unpack_applications(compiled + "/.unpacked", layout); !wrong.empty())
    return Failure{std::move(wrong)};
  Wanted whole = wanted;
  java_options(whole).class_path =
      joined_path({joined_path(layout.resources), java_options(wanted).class_path,
                   joined_path(layout.dependencies)});
  const auto named = SourceCompiler(whole, layout, compiled).run();
  if (!named) return Failure{named.error()};
  const std::string own = joined_path(layout.class_roots);
  auto opened = classfile::ClassPath::open(joined_path({own, java_options(whole).class_path}), "");
  if (!opened) return Failure{render(opened.error())};
  classfile::ClassPath classes = std::move(opened).value();
  Catalog catalog{
      .root = layout.root, .unreadable = take_unreadable(layout, classes), .gaps = layout.gaps};
  add_hidden_classes(layout, classes, catalog.gaps);
  if (layout.classes.empty())
    return Failure{catalog.unreadable.empty()
                       ? fmt::format("{}: error: has no classes\n", wanted.program)
                       : catalog.unreadable[0].why + "\n"};
  // A subject takes the name of a source to mean that all its classes are of that file.
  if (has_extension(whole.program, ".java")) whole.program += " ...";
  auto subject = JavaSubject::open(
      whole, {*layout.classes.begin(), own, {layout.classes.begin(), layout.classes.end()}},
      std::move(scratch).value());
  if (!subject) return Failure{subject.error()};
  catalog.subject = std::move(subject).value();
  add_files(layout, named.value(), compiled, catalog);
  warn_of_missing(layout, catalog.subject->classes());
  return catalog;
}

}  // namespace heapsum::programs
