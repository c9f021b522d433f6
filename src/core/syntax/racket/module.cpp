// SPDX-License-Identifier: Apache-2.0
#include "module.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/syntax/racket.hpp>

namespace heapsum::syntax {

namespace {

constexpr std::size_t kMostFiles = 1000;

class ModuleReader {
 public:
  ModuleReader(const Source& source, std::size_t file, DatumTree tree)
      : source_(source), name_(source.files()[file].name), module_{std::move(tree)} {}

  RacketModule run() {
    for (const DatumId at : module_.tree.items(DatumId{})) form(at);
    return std::move(module_);
  }

 private:
  using Items = std::vector<DatumId>;

  [[nodiscard]] std::string_view word(DatumId at) const {
    return word_of(source_, module_.tree, at);
  }
  [[nodiscard]] Items list(DatumId at) const {
    return module_.tree[at].kind == Datum::Kind::list ? module_.tree.items(at) : Items{};
  }

  void form(DatumId at) {
    const Items items = list(at);
    if (items.empty()) return;
    const std::string_view head = word(items[0]);
    if (head == "define" && items.size() == 3 && !word(items[1]).empty())
      module_.definitions.push_back(
          {std::string(word(items[1])), module_.tree[items[1]].where, term(items[2])});
    for (const DatumId item : items) {
      if (head == "require") require(item);
      if (head == "module" || head == "begin") form(item);
    }
  }

  [[nodiscard]] std::optional<DatumId> term(DatumId value) const {
    if (module_.tree[value].kind == Datum::Kind::quote) return DatumId(module_.tree[value].first);
    const Items items = list(value);
    if (items.size() >= 2 && word(items[0]) == "term") return items[1];
    return {};
  }

  /// A string is a file; a library is a name, or a form such as (lib "x").
  void require(DatumId at) {
    if (const std::string_view path = word(at); path.starts_with('"'))
      module_.required.push_back(
          {path_beside(name_, path.substr(1, path.size() - 2)), module_.tree[at].where});
    const Items items = list(at);
    if (items.empty()) return;
    const std::string_view head = word(items[0]);
    if (head == "file" || head.ends_with("-in"))
      for (const DatumId item : items) require(item);
  }

  const Source& source_;
  const std::string& name_;
  RacketModule module_;
};

/// Depth first, so that a file which is still open closes a cycle.
class RequiredFiles {
 public:
  RequiredFiles(Source& source, const FileReader& read_file)
      : source_(source), read_file_(read_file), files_{{file_key(source.name()), 0}} {}

  std::optional<Diagnostic> add_those_of(std::size_t file) {
    auto read = read_module(source_, file);
    if (!read) return read.error();
    const std::vector<RacketModule::Required> all = std::move(read).value().required;
    open_.push_back(file);
    for (const RacketModule::Required& required : all)
      if (auto wrong = add(required)) return wrong;
    open_.pop_back();
    return {};
  }

 private:
  std::optional<Diagnostic> add(const RacketModule::Required& required) {
    const auto [known, is_new] = files_.try_emplace(file_key(required.file), files_.size());
    if (!is_new) return cycle(known->second, required.where);
    if (files_.size() > kMostFiles)
      return Diagnostic{
          required.where, fmt::format("more than {} files are required", kMostFiles), {}};
    const auto text = read_file_(required.file);
    if (!text) return Diagnostic{required.where, text.error(), {}};
    source_.add_file(required.file, text.value());
    return add_those_of(known->second);
  }

  [[nodiscard]] std::optional<Diagnostic> cycle(std::size_t file, Span where) const {
    auto at = std::ranges::find(open_, file);
    if (at == open_.end()) return {};
    std::string chain;
    for (; at != open_.end(); ++at) chain += source_.files()[*at].name + " requires ";
    return Diagnostic{where, "the required files form a cycle", chain + source_.files()[file].name};
  }

  Source& source_;
  const FileReader& read_file_;
  std::map<std::string, std::size_t> files_;  // by key
  std::vector<std::size_t> open_;
};

}  // namespace

Result<RacketModule, Diagnostic> read_module(const Source& source, std::size_t file) {
  auto tree = read_racket(source, file);
  if (!tree) return Failure{tree.error()};
  return ModuleReader(source, file, std::move(tree).value()).run();
}

std::string_view word_of(const Source& source, const DatumTree& tree, DatumId at) {
  return tree[at].kind == Datum::Kind::word ? source.text_of(tree[at].where) : std::string_view{};
}

bool is_racket(const Source& source) {
  return has_extension(source.name(), ".rkt") || source.text().starts_with("#lang ");
}

std::optional<Diagnostic> add_required_files(Source& source, const FileReader& read_file) {
  return RequiredFiles(source, read_file).add_those_of(0);
}

}  // namespace heapsum::syntax
