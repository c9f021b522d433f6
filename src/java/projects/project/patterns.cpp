// SPDX-License-Identifier: Apache-2.0
#include <heapsum/projects/patterns.hpp>

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/base/spelling.hpp>
#include <heapsum/projects/selection.hpp>

#include "contracts/contracts.hpp"

namespace heapsum::programs {

namespace {

constexpr std::size_t kMostSuggestions = 3;

/// A method has its descriptor.
std::vector<std::string> members_declared_by(const classfile::ClassFile* file) {
  std::vector<std::string> all;
  if (file == nullptr) return all;
  for (const classfile::Method& m : file->methods)
    all.push_back(std::string(m.name).append(m.descriptor));
  for (const classfile::Field& f : file->fields)
    if (!f.flags.is_private()) all.emplace_back(f.name);
  return all;
}

bool matches_declared(const Selection& one, const PatternScope& scope) {
  return std::ranges::any_of(scope.names, [&](const std::string& name) {
    return one.has(name, "") ||
           std::ranges::any_of(members_declared_by(file_of(scope.classes, name)),
                               [&](const std::string& member) { return one.has(name, member); });
  });
}

/// An inherited member goes by the name of its heir, and by that of the class that declares it.
bool matches_inherited(const Selection& one, const PatternScope& scope) {
  classfile::Hierarchy hierarchy(scope.classes, analysis::no_built_in);
  for (const std::string& name : scope.names) {
    std::set<std::string> supertypes{std::string(classfile::kObject)};
    for (const classfile::Klass* above : hierarchy.above_of(name)) supertypes.insert(above->name);
    for (const std::string& above : supertypes)
      for (const std::string& member : members_declared_by(file_of(scope.classes, above)))
        if (one.has(name, member) || one.has(above, member)) return true;
  }
  return false;
}

/// Returns so many consecutive parts, from each position of a name such as shop.Cart.add.
std::vector<std::string> runs_of_parts(const std::string& name, std::size_t parts) {
  std::vector<std::size_t> starts{0};
  for (std::size_t at = 0; at < name.size(); ++at)
    if (name[at] == '.') starts.push_back(at + 1);
  starts.push_back(name.size() + 1);
  std::vector<std::string> all;
  for (std::size_t n = 0; n + parts < starts.size(); ++n)
    all.push_back(name.substr(starts[n], starts[n + parts] - starts[n] - 1));
  return all;
}

class Suggestions {
 public:
  explicit Suggestions(const std::string& pattern) : word_(plain_name_of(pattern)) {
    std::erase(word_, '*');
    if (word_.starts_with('.')) word_.erase(0, 1);
    if (word_.ends_with('.')) word_.pop_back();
  }

  void add(const PatternScope& scope) {
    for (const std::string& name : scope.names) {
      const std::string of = plain_name_of(name);
      classes_.insert(of);
      add_slips(of);
      for (const std::string& member : members_declared_by(file_of(scope.classes, name))) {
        const std::string whole = of + "." + plain_name_of(member);
        add_slips(whole);
        if (("." + whole).ends_with("." + word_))
          overloads_.insert(whole + parameters_of(member));
        else if (word_.ends_with("." + plain_name_of(member)))
          namesakes_.insert(whole);
      }
    }
  }

  /// Other overloads are nearer than slips in typing, and these than the members of that name in other classes.
  [[nodiscard]] std::string hint() const {
    std::vector<std::string_view> all(overloads_.begin(), overloads_.end());
    for (std::vector<std::string_view> left(slips_.begin(), slips_.end());
         overloads_.empty() && !left.empty() && all.size() < kMostSuggestions;)
      std::erase(left, all.emplace_back(nearest(word_, left)));
    if (overloads_.empty()) all.insert(all.end(), namesakes_.begin(), namesakes_.end());
    const bool is_near = !all.empty();
    if (!is_near) all.assign(classes_.begin(), classes_.end());
    if (all.size() > kMostSuggestions) {
      all.resize(kMostSuggestions);
      all.emplace_back("...");
    }
    return fmt::format("  hint: the {}: {}\n", is_near ? "nearest names" : "classes",
                       fmt::join(all, ", "));
  }

 private:
  void add_slips(const std::string& name) {
    const auto parts = static_cast<std::size_t>(std::ranges::count(word_, '.')) + 1;
    for (std::string& run : runs_of_parts(name, parts))
      if (tried_.insert(run).second && !nearest(word_, {run}).empty())
        slips_.insert(std::move(run));
  }

  std::string word_;
  std::set<std::string> overloads_{}, slips_{}, namesakes_{}, classes_{}, tried_{};
};

}  // namespace

std::string unmatched_inclusion(const std::vector<std::string>& patterns, const PatternScope& scope,
                                const std::function<bool(const Selection&)>& may_match_unread) {
  for (const std::string& pattern : patterns) {
    const Selection one = Selection::of_pattern(pattern);
    if (matches_declared(one, scope) || may_match_unread(one)) continue;
    Suggestions meant(pattern);
    meant.add(scope);
    return fmt::format("heapsum: error: --include '{}' matches no class or method\n{}", pattern,
                       meant.hint());
  }
  return {};
}

std::string unmatched_exclusions(const std::vector<std::string>& patterns,
                                 const std::vector<PatternScope>& scopes) {
  std::string all;
  for (const std::string& pattern : patterns) {
    const Selection one = Selection::of_pattern(pattern);
    if (std::ranges::any_of(scopes, [&](const PatternScope& scope) {
          return matches_declared(one, scope) || matches_inherited(one, scope);
        }))
      continue;
    Suggestions meant(pattern);
    for (const PatternScope& scope : scopes) meant.add(scope);
    all += fmt::format("heapsum: warning: --exclude '{}' matches no class or method\n{}", pattern,
                       meant.hint());
  }
  return all;
}

}  // namespace heapsum::programs
