// SPDX-License-Identifier: Apache-2.0
#include "contracts.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/text_file.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/classfile/hierarchy.hpp>
#include <heapsum/classfile/read.hpp>
#include <heapsum/jml/class_files.hpp>
#include <heapsum/projects/java_options.hpp>

#include "question.hpp"
#include "related.hpp"

namespace heapsum::programs {

namespace {

namespace fs = std::filesystem;

/// "m" and "(I)V" of "p.C.m(I)V"; the second may be empty.
struct Entry {
  std::string of, method, descriptor;
};
Entry parts_of_entry(const std::string& entry) {
  const std::size_t bracket = std::min(entry.find('('), entry.size());
  const std::size_t dot = entry.rfind('.', bracket);
  Entry e{entry.substr(0, dot), entry.substr(dot + 1, bracket - dot - 1), entry.substr(bracket)};
  std::ranges::replace(e.of, '.', '/');
  return e;
}

std::string_view parameters_of(std::string_view descriptor) {
  return descriptor.substr(0, descriptor.find(')'));
}

}  // namespace

std::string_view Contracted::name_in(std::string_view internal) const {
  const std::string& package = woven.package;
  if (package.empty()) return internal;
  if (!internal.starts_with(package + "/")) return {};
  return internal.substr(package.size() + 1);
}

const classfile::ClassFile* file_of(classfile::ClassPath& classes, std::string_view name) {
  const auto found = classes.find(name);
  return found ? found.value() : nullptr;
}

std::pair<std::string, const classfile::Method*> method_of(classfile::ClassPath& classes,
                                                           const std::string& entry) {
  const Entry e = parts_of_entry(entry);
  if (const classfile::ClassFile* file = file_of(classes, e.of))
    for (const classfile::Method& m : file->methods)
      if (m.name == e.method && (e.descriptor.empty() || m.descriptor == e.descriptor))
        return {e.of, &m};
  return {e.of, nullptr};
}

std::vector<std::string> class_files_in(const std::string& folder) {
  std::vector<std::string> all;
  std::error_code failed;
  for (const auto& entry : fs::recursive_directory_iterator(folder, failed))
    if (entry.path().extension() == ".class") all.push_back(entry.path().string());
  std::ranges::sort(all);
  return all;
}

void write_sources(Contracted& source, const std::string& folder) {
  const fs::path name = fs::path(source.source.name()).filename().replace_extension(".java");
  source.files = {(folder / name).string(), (fs::path(folder) / jml::kRuntimeFile).string()};
  write_file(source.files[0], source.woven.text);
  write_file(source.files[1], jml::runtime_source());
}

Result<std::optional<Contracted>, std::string> contracted(const Wanted& wanted,
                                                          const std::string& folder) {
  if (java_options(wanted).asked) {
    auto asked = with_question(wanted, folder);
    if (!asked) return Failure{asked.error()};
    return std::optional(std::move(asked).value());
  }
  if (!java_options(wanted).jml ||
      (wanted.contracts == Contracts::ignored && java_options(wanted).supposed.empty()))
    return std::optional<Contracted>{};
  auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  if (!text) return Failure{text.error()};
  Source source(wanted.program, jml::with_supposed(text.value(), java_options(wanted).supposed));
  const bool is_ours = !java_options(wanted).supposed.empty() && !jml::has_contracts(text.value());
  if (!wanted.is_ours) fmt::print(stderr, "{}", jml::warnings(source));
  const std::vector<Source> sources =
      is_ours ? std::vector{source} : with_related_sources(std::move(source), wanted);
  auto woven = jml::weave(sources, {is_ours ? jml::Null::by_default : *java_options(wanted).jml,
                                    java_options(wanted).exits, java_options(wanted).math});
  if (!woven) return Failure{woven.error()};
  std::optional<Contracted> made;
  for (std::size_t i = 0; i < woven.value().size(); ++i) {
    Contracted one{sources[i],
                   woven.value()[i],
                   {},
                   fs::path(sources[i].name()).filename().replace_extension(".java").string()};
    write_sources(one, folder + "/sources");
    if (!made) {
      made = std::move(one);
      continue;
    }
    made->files.push_back(one.files[0]);
    made->related.push_back(std::move(one));
  }
  return made;
}

std::string complaints(std::string_view said, const Contracted& source) {
  std::string all = jml::complaints(said, source.files[0], source.woven, source.source);
  for (const Contracted& other : source.related) all += complaints(said, other);
  return all;
}

void number_lines(Contracted& source, const std::string& folder) {
  for (Contracted& other : source.related) number_lines(other, folder);
  const std::vector<std::uint32_t>& lines = source.woven.lines;
  for (const std::string& file : class_files_in(folder)) {
    const auto text = read_file(file);
    if (!text) continue;
    const std::vector<std::uint8_t> bytes(text.value().begin(), text.value().end());
    const auto read = classfile::read_class(bytes, file);
    if (!read || read.value().source_file != fs::path(source.files[0]).filename().string())
      continue;
    source.classes.emplace_back(read.value().name);
    write_file(file, jml::renumbered(text.value(), [&](std::uint32_t line) {
                 return line == 0 || line > lines.size() ? line : lines[line - 1];
               }));
  }
}

std::string with_contract(const std::string& entry, classfile::ClassPath& classes) {
  const Entry e = parts_of_entry(entry);
  const auto found = classes.find(e.of);
  if (!found || found.value() == nullptr) return entry;
  const std::string name = e.method == "<init>" ? std::string(jml::kNewContract)
                                                : e.method + std::string(jml::kContract);
  for (const classfile::Method& m : found.value()->methods) {
    if (m.name != name) continue;
    if (e.descriptor.empty()) return fmt::format("{}.{}", classfile::java_name(e.of), name);
    if (parameters_of(m.descriptor) == parameters_of(e.descriptor))
      return fmt::format("{}.{}{}", classfile::java_name(e.of), name, m.descriptor);
  }
  // A subclass that was not woven inherits the contract with the method.
  const std::string from = declaring_class(classes, e.of, e.method, e.descriptor);
  if (from.empty() || from == e.of || declaring_class(classes, from, name, e.descriptor) != from)
    return entry;
  return fmt::format("{}.{}{}", classfile::java_name(e.of), name, e.descriptor);
}

std::string declaring_class(classfile::ClassPath& classes, const std::string& of,
                            std::string_view method, std::string_view descriptor) {
  classfile::Hierarchy hierarchy(classes,
                                 [](std::string_view) { return std::optional<std::string>(); });
  auto place = hierarchy.method(of, method, descriptor);
  if (place && is_visibility_bridge(*place->owner->file, *place->method))
    place = hierarchy.method(place->owner->super, method, descriptor);
  return place ? place->owner->name : "";
}

std::string shown_method(const std::string& method, const std::string& internal_class) {
  if (method == jml::kNewContract || method == "<init>") {
    const std::size_t at = internal_class.find_last_of("/$");
    return at == std::string::npos ? internal_class : internal_class.substr(at + 1);
  }
  return method.ends_with(jml::kContract) ? method.substr(0, method.size() - jml::kContract.size())
                                          : method;
}

syntax::Duty duty_of(std::string_view text) {
  const std::string_view word = text.substr(0, text.find(' '));
  if (word == "assert" || word == "assume" || word == "unreachable" || word == "decreases")
    return syntax::Duty::assertion;
  if (word == "requires") return syntax::Duty::precondition;
  if (word == "assignable" || word == "pure" || word == "loop_writes") return syntax::Duty::frame;
  const bool is_of_field = word == "non_null" && !text.ends_with("\\result");
  return word.ends_with("invariant") || is_of_field ? syntax::Duty::invariant
                                                    : syntax::Duty::postcondition;
}

void set_duties(syntax::Program& program, const std::vector<ClausePlace>& clauses) {
  for (syntax::Expr& e : program.exprs) {
    auto* asserted = std::get_if<syntax::Assert>(&e.node);
    if (asserted == nullptr || asserted->duty != syntax::Duty::assertion) continue;
    const std::uint32_t line = program.source.place(e.where.begin).line;
    const auto clause = std::ranges::find(clauses, line, &ClausePlace::line);
    if (clause != clauses.end() && clause->file == program.source.file_at(e.where.begin))
      asserted->duty = duty_of(clause->text);
  }
}

}  // namespace heapsum::programs
