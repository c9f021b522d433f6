// SPDX-License-Identifier: Apache-2.0
// The rules by which evidence about a class closes the failures of one method, and their sentences.
#include <heapsum/closure/closure.hpp>

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/shell_word.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/closure/twins.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

namespace heapsum::closure {

namespace {

/// Its depth grows with the structure, so small states say nothing about it.
bool is_overflow(const Site& site) {
  return site.thrown.empty() || site.thrown == "java/lang/StackOverflowError";
}

std::string line_text(const Site& site) {
  return fmt::format("line {} of {}", site.line.number,
                     drivers::short_name(classfile::top_level(site.line.owner)));
}

std::string_view rule_text(Rule rule) {
  switch (rule) {
    case Rule::every_writer_runs: return "every writer runs";
    case Rule::arguments_are_symbolic: return "arguments are symbolic";
    case Rule::held_objects_are_state: return "the state includes what callers hold";
    case Rule::failures_are_confirmed: return "no state fails";
    case Rule::only_size_cuts: break;
  }
  return "only size cuts";
}

std::string failure_text(const Reached& failure) {
  const std::string line = line_text(failure.site);
  if (!failure.confirmed)
    return fmt::format("a state fails at {}, and the search did not reproduce that by calls", line);
  return fmt::format("calls {}{}: {}",
                     failure.is_odd ? "that pass null or use internal helpers " : "",
                     failure.site.thrown.empty() ? "do not end" : "fail at " + line,
                     fmt::join(failure.confirmed->made_by, "; "));
}

std::vector<Obstacle> obstacles_to(const Evidence& found, const classfile::Method* method,
                                   const std::vector<Site>& sites) {
  std::vector<Obstacle> all;
  for (const Obstacle& one : found.obstacles)
    if (one.only_for == nullptr || one.only_for == method) all.push_back(one);
  for (const Reached& one : found.failures)
    if (one.method == method || std::ranges::count(sites, one.site) > 0)
      all.push_back({Rule::failures_are_confirmed, {}, failure_text(one)});
  if (method == nullptr || !found.called.contains(method))
    all.push_back({Rule::only_size_cuts, {}, "no state lets a caller run the method"});
  for (const Site& site : sites)
    if (is_overflow(site))
      all.push_back({Rule::only_size_cuts,
                     {},
                     "small states cannot rule out a stack overflow; --property without "
                     "'exception' looks for none"});
    else if (found.refusals.contains(site))
      all.push_back({Rule::failures_are_confirmed, {}, "a state fails at " + line_text(site)});
    else if (!found.lines.contains(site.line))
      all.push_back({Rule::only_size_cuts, {}, line_text(site) + " never ran"});
  std::ranges::stable_sort(all, {}, &Obstacle::rule);
  return all;
}

std::string further_bounds(const std::set<std::string>& bounds) {
  return bounds.empty() ? "" : fmt::format(", with {}", fmt::join(bounds, "; "));
}

std::string bounded_objects(const std::set<std::string>& bounded) {
  std::set<std::string> names;
  for (const std::string& name : bounded) names.insert(without_twins(name));
  if (names.size() == 1) return *names.begin();
  return names.empty() || names.contains("elements in an array")
             ? "objects of each class and elements in an array"
             : "objects of each class";
}

std::string counts_text(const std::set<std::string>& counters) {
  return counters.empty()
             ? ""
             : fmt::format(", and counts within ±2^30 in {}", fmt::join(counters, " and "));
}

std::string handles_text(std::uint32_t with_handles, std::uint32_t nodes) {
  return with_handles >= nodes
             ? ""
             : fmt::format(
                   " While the caller keeps an iterator, a node or a second instance, the bound "
                   "on size is {}.",
                   with_handles);
}

/// Overloads share their name, and a long list gives way to its length.
std::string covered_text(const Evidence& found) {
  constexpr std::size_t kMostNames = 8;
  const Covered& part = found.covered;
  std::set<std::string> names;
  for (const std::string& member : part.members) {
    const std::string name = member.substr(0, member.find('('));
    names.insert(name.starts_with("new ") ? name : name.substr(name.rfind('.') + 1));
  }
  return fmt::format(
      "No sequence of these {} of {} members {}{}{}{}: {}.{}", part.members.size(), found.members,
      found.is_of_pair ? "differs" : "fails",
      part.nodes == 1 ? " up to one object of each class and one element in an array"
      : part.nodes < kNodes || !part.bounded.empty()
          ? fmt::format(" up to {} {}", part.nodes, bounded_objects(part.bounded))
          : "",
      further_bounds(part.bounds), counts_text(part.counters),
      names.size() > kMostNames ? "-v lists them" : fmt::format("{}", fmt::join(names, ", ")),
      handles_text(part.with_handles, part.nodes));
}

std::string closed_text(const Evidence& found, std::size_t failures) {
  return fmt::format(
      "No sequence of {0}'s constructors and methods reaches {1} while at most {2} {3} are in use "
      "between calls{5}. "
      "Larger structures, subclasses, {4}and elements that change, throw or call back were not "
      "checked.",
      drivers::short_name(found.owner),
      failures == 1 ? "this failure" : fmt::format("these {} failures", failures), found.nodes,
      found.bounded.empty() ? "objects of each class" : bounded_objects(found.bounded),
      found.counters.empty()
          ? ""
          : fmt::format("counts beyond 2^30 in {}, ", fmt::join(found.counters, " or ")),
      further_bounds(found.bounds));
}

}  // namespace

Site site_of(const report::Cause& cause) {
  const auto at = std::ranges::find_if(cause.stack, &report::Cause::Frame::is_users);
  return {at == cause.stack.end() ? Line{} : Line{at->owner, at->line}, cause.thrown};
}

bool Evidence::is_outside(const Site& site) const {
  return !has_writable_fields && nodes >= 2 && !(is_overflow(site) && has_endless_path) &&
         lines.contains(site.line) && !refusals.contains(site) &&
         std::ranges::count(failures, site, &Reached::site) == 0;
}

report::StateSearch Evidence::about(const classfile::Method* method, const std::vector<Site>& sites,
                                    std::size_t findings) const {
  report::StateSearch all{classfile::java_name(owner), nodes, states};
  const std::vector<Obstacle> open = obstacles_to(*this, method, sites);
  if (open.empty()) {
    all.sentence = closed_text(*this, findings);
    return all;
  }
  for (const Obstacle& one : open)
    if (!one.what.empty()) all.left_out.push_back(one.what);
  const Obstacle& first = open.front();
  all.unmet = first.rule;
  all.sentence =
      fmt::format("Rule {} of --accept calls ({}) is not met: {}.",
                  static_cast<int>(first.rule) + 1, rule_text(first.rule), first.sentence());
  return all;
}

std::vector<Obstacle> Evidence::doubts(const classfile::Method* method) const {
  const auto concerns = [&](const classfile::Method* other) {
    return method == nullptr || other == method;
  };
  std::vector<Obstacle> all;
  for (const Obstacle& one : obstacles)
    if (one.only_for == nullptr || concerns(one.only_for)) all.push_back(one);
  for (const Reached& one : failures) {
    const bool is_bug = std::ranges::any_of(failures, [&](const Reached& other) {
      return other.site == one.site && other.confirmed && !other.is_odd &&
             other.method == one.method;
    });

    if (!is_bug && (concerns(one.method) || one.site.thrown == kBrokenInvariant))
      all.push_back({Rule::failures_are_confirmed,
                     {},
                     fmt::format("{}: {}", one.method != nullptr ? one.method->name : "a field",
                                 failure_text(one))});
  }
  std::ranges::stable_sort(all, {}, &Obstacle::rule);
  return all;
}

std::string Evidence::claim(const std::string& method) const {
  return fmt::format(
      "No sequence of public calls {}{}{}{}{}{}{}.{}{}{}", is_of_pair ? "differs" : "fails",
      method.empty() ? "" : " in " + method,
      method.empty() && !excluded.empty() ? " outside the excluded members" : "",
      invariants.empty() ? "" : fmt::format(" or breaks {}", fmt::join(invariants, " or ")),
      bounded.empty() ? "" : fmt::format(" up to {} {}", nodes, bounded_objects(bounded)),
      further_bounds(bounds), counts_text(counters), handles_text(with_handles, nodes),
      refused.empty() ? "" : " Some calls are refused.",
      unfollowed.empty()
          ? ""
          : fmt::format(" States may be missing, since the search does not follow {}.",
                        fmt::join(unfollowed, " or ")));
}

report::StateSearch Evidence::summary(const std::vector<Obstacle>& open) const {
  report::StateSearch all{classfile::java_name(owner), std::min(nodes, with_handles), states};
  if (open.empty()) return all;
  all.unmet = open[0].rule;
  std::set<std::string> patterns = is_stopped ? costly : std::set<std::string>();
  // Only the limit on work has no pattern, if any does not.
  std::size_t without_pattern = 0;
  for (const Obstacle& one : open) {
    if (!one.what.empty()) all.left_out.push_back(one.what);
    all.is_out_of_scope |= one.is_out_of_scope;
    if (one.pattern.empty())
      ++without_pattern;
    else
      patterns.insert(one.pattern);
  }
  if (covered.members.empty()) return all;
  all.covered = {{covered.members.begin(), covered.members.end()},
                 members,
                 std::min(covered.nodes, covered.with_handles),
                 covered_text(*this)};
  // A pass without a way to build or to fill the class would say nothing.
  if (without_pattern <= (is_stopped ? 1U : 0U) && !std::ranges::includes(patterns, builders) &&
      !std::ranges::includes(patterns, fillers))
    std::ranges::transform(patterns, std::back_inserter(all.to_exclude), shell_word);
  return all;
}

}  // namespace heapsum::closure
