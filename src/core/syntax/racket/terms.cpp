// SPDX-License-Identifier: Apache-2.0
#include "terms.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>

#include "words.hpp"

namespace heapsum::syntax {

namespace {

/// A definition may be spliced many times, so that a short text could stand for a huge program.
constexpr std::size_t kMostRepeatedData = 1'000'000;

Diagnostic contains_itself(Span where) { return {where, "this definition contains itself", {}}; }

class Splicer {
 public:
  explicit Splicer(const Terms& terms) : terms_(terms) {
    for (const RacketModule& module : terms.modules()) room_ += module.tree.data.size();
  }

  Result<DatumTree, Diagnostic> run(const std::vector<Term>& items, Span where) {
    tree_.data.push_back({where, Datum::Kind::list});
    Parent root{0};
    if (auto wrong = add_all(items, root)) return Failure{std::move(*wrong)};
    return std::move(tree_);
  }

 private:
  using Wrong = std::optional<Diagnostic>;
  struct Parent {
    std::uint32_t datum;
    std::uint32_t last = Datum::kNone;
  };

  Wrong add_all(const std::vector<Term>& items, Parent& parent) {
    for (const Term item : items)
      if (Wrong wrong = add(item, parent)) return wrong;
    return {};
  }

  Wrong add(Term written, Parent& parent) {
    const Span where = terms_[written].where;
    const Term term = terms_.followed(written);
    if (terms_.is_splice(term)) return terms_.unresolved(term);
    if (terms_.is_splice(written) && std::ranges::find(open_, term) != open_.end())
      return contains_itself(where);
    if (open_.size() + 1 >= kMaxNesting)
      return Diagnostic{where, fmt::format("brackets nested deeper than {}", kMaxNesting), {}};
    if (room_-- == 0)
      return Diagnostic{
          where, fmt::format("splices repeat more than {} words and lists", kMostRepeatedData), {}};
    const bool is_list = terms_[term].kind == Datum::Kind::list;
    const bool is_flattened = terms_[written].kind == Datum::Kind::splice;
    if (is_flattened && !is_list) return Diagnostic{where, "',@' needs a list", {}};
    if (!is_list) return append({terms_[term].where, Datum::Kind::word}, parent), Wrong{};
    Parent own{is_flattened ? 0 : append({terms_[term].where, Datum::Kind::list}, parent)};
    open_.push_back(term);
    Wrong wrong = add_all(terms_.items(term), is_flattened ? parent : own);
    open_.pop_back();
    return wrong;
  }

  std::uint32_t append(Datum datum, Parent& parent) {
    const auto id = static_cast<std::uint32_t>(tree_.data.size());
    tree_.data.push_back(datum);
    (parent.last == Datum::kNone ? tree_.data[parent.datum].first : tree_.data[parent.last].next) =
        id;
    return parent.last = id;
  }

  const Terms& terms_;
  DatumTree tree_;
  std::vector<Term> open_;
  std::size_t room_ = kMostRepeatedData;
};

}  // namespace

Result<Terms, Diagnostic> Terms::of(const Source& source) {
  Terms terms(source);
  for (std::size_t file = 0; file < source.files().size(); ++file) {
    auto module = read_module(source, file);
    if (!module) return Failure{module.error()};
    const auto& all = terms.modules_.emplace_back(std::move(module).value()).definitions;
    for (std::size_t i = 0; i < all.size(); ++i)
      terms.definitions_.emplace(all[i].name, Defined{file, i});
  }
  if (auto wrong = terms.find_visible_files()) return Failure{std::move(*wrong)};
  return terms;
}

std::optional<Diagnostic> Terms::find_visible_files() {
  std::map<std::string, std::size_t> by_key;
  for (std::size_t file = 0; file < modules_.size(); ++file)
    by_key.emplace(file_key(source_->files()[file].name), file);
  std::vector<std::vector<std::size_t>> required(modules_.size());
  for (std::size_t file = 0; file < modules_.size(); ++file)
    for (const RacketModule::Required& one : modules_[file].required) {
      const auto found = by_key.find(file_key(one.file));
      if (found == by_key.end())
        return Diagnostic{
            one.where, "a program that is not read from a file cannot require files", {}};
      required[file].push_back(found->second);
    }
  for (std::size_t file = 0; file < modules_.size(); ++file) {
    auto& distance = distances_.emplace_back();
    distance[file] = 0;
    std::vector<std::size_t> queue{file};
    for (std::size_t i = 0; i < queue.size(); ++i)
      for (const std::size_t next : required[queue[i]])
        if (distance.try_emplace(next, distance[queue[i]] + 1).second) queue.push_back(next);
  }
  return {};
}

std::vector<Term> Terms::items(Term t) const {
  std::vector<Term> all;
  for (const DatumId at : modules_[t.file].tree.items(t.at)) all.push_back({t.file, at});
  return all;
}

bool Terms::is_splice(Term t) const {
  return (*this)[t].kind == Datum::Kind::unquote || (*this)[t].kind == Datum::Kind::splice;
}

/// Those of the same file, else of the files that it requires, and so on.
std::vector<Terms::Defined> Terms::nearest_definitions(Term splice) const {
  const auto& distance = distances_[splice.file];
  std::vector<Defined> nearest;
  for (auto [at, end] = definitions_.equal_range(word(items(splice)[0])); at != end; ++at) {
    const auto found = distance.find(at->second.file);
    if (found == distance.end()) continue;
    if (!nearest.empty() && found->second < distance.at(nearest[0].file)) nearest.clear();
    if (nearest.empty() || found->second == distance.at(nearest[0].file))
      nearest.push_back(at->second);
  }
  return nearest;
}

Term Terms::followed(Term t) const {
  for (std::size_t steps = 0; is_splice(t) && steps < kMaxNesting; ++steps) {
    const std::vector<Defined> all = nearest_definitions(t);
    if (all.size() != 1) break;
    const auto term = modules_[all[0].file].definitions[all[0].index].term;
    if (!term) break;
    t = {all[0].file, *term};
  }
  return t;
}

Diagnostic Terms::unresolved(Term splice) const {
  constexpr auto kNotEvaluated =
      "Racket is not evaluated: ,name splices a (define name (term ...))";
  const Span where = (*this)[splice].where;
  const std::string_view name = word(items(splice)[0]);
  if (name.empty()) return {where, "only a name can be spliced", kNotEvaluated};
  const std::vector<Defined> all = nearest_definitions(splice);
  if (all.empty()) {
    std::vector<std::string_view> names;
    for (const auto& [other, defined] : definitions_)
      if (distances_[splice.file].contains(defined.file)) names.emplace_back(other);
    return {where, fmt::format("no definition of {} here or in a required file", quoted(name)),
            did_you_mean(name, names)};
  }
  const auto line_of = [&](Defined d) {
    return fmt::format("{}:{}", source_->files()[d.file].name,
                       source_->place(modules_[d.file].definitions[d.index].where.begin).line);
  };
  if (all.size() > 1)
    return {where, fmt::format("{} is defined twice", quoted(name)),
            fmt::format("at {} and {}", line_of(all[0]), line_of(all[1]))};
  if (modules_[all[0].file].definitions[all[0].index].term) return contains_itself(where);
  return {where, fmt::format("{} is not defined as a term", quoted(name)), kNotEvaluated};
}

Result<DatumTree, Diagnostic> Terms::spliced(Term t) const {
  return spliced(items(t), (*this)[t].where);
}

Result<DatumTree, Diagnostic> Terms::spliced(const std::vector<Term>& all, Span where) const {
  return Splicer(*this).run(all, where);
}

}  // namespace heapsum::syntax
