// SPDX-License-Identifier: Apache-2.0
#include "grounds.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "audit.hpp"

namespace heapsum::closure {
namespace {

/// A constructor goes by its class, so that the list does not read like calls.
std::string first_few(const std::set<std::string>& members) {
  std::set<std::string> names;
  for (const std::string& member : members)
    names.insert(
        without_twins(member.starts_with("new ") ? member.substr(member.find(' ') + 1) : member));
  constexpr std::ptrdiff_t kFew = 2;
  const std::ptrdiff_t shown = std::ssize(names) <= kFew + 1 ? std::ssize(names) : kFew;
  return fmt::format(
      "{}{}", fmt::join(names.begin(), std::next(names.begin(), shown), ", "),
      shown < std::ssize(names) ? fmt::format(" and {} more", std::ssize(names) - shown) : "");
}

}  // namespace

std::string bound_of_containers(const LeftOut& left_out) {
  return fmt::format("new, modifiable arguments of up to two elements ({})",
                     fmt::join(left_out.containers, ", "));
}

Grounds grounds_of(const Bench& bench, const Record& record, const Guards::Found& guards) {
  const LeftOut& left_out = record.left_out;
  Grounds all{left_out.bounds};
  if (bench.paths.has_cut_lengths())
    all.bounds.insert(
        fmt::format("chosen array lengths up to {}{}", kChosenLength,
                    bench.paths.has_raised_lengths() ? " or the least possible" : ""));
  if (left_out.width)
    all.bounds.insert(fmt::format(
        "at most {} cells in an array that is written at an unknown index", *left_out.width));
  if (!left_out.orders.empty())
    all.bounds.insert(fmt::format("{} order as comparator", fmt::join(left_out.orders, " or ")));
  if (!left_out.containers.empty()) all.bounds.insert(bound_of_containers(left_out));
  if (!bench.surface.encapsulated().empty())
    all.trusted.insert(
        {"encapsulated", "callers write no field, read only public ones and construct no node: " +
                             first_few(bench.surface.encapsulated())});
  const OpaqueSteps& steps = bench.paths.opaque();
  if (left_out.has_nulls || (left_out.has_left_null && record.is_interrupted()))
    all.trusted.insert(
        {"non-null-arguments",
         fmt::format("callers pass null only to @Nullable parameters{}",
                     steps.has_called_back() ? ", and no callback returns it" : "")});
  if (steps.has_called_back())
    all.trusted.insert({"lawful-callbacks",
                        "a callback returns any value, does not throw, and does not call back"});
  if (steps.has_used_agreement())
    all.trusted.insert({"consistent-order", "compareTo returns 0 exactly for equal elements"});
  if (left_out.has_iterators)
    all.trusted.insert(
        {"careful-iteration",
         "next is called only where hasNext would be true or has just been, and previous "
         "likewise; set and one remove follow either; and a write ends the use of other "
         "iterators, unless its method has the name of a query of the JDK, such as get"});
  if (!guards.facts.empty())
    all.trusted.insert({"guarded-calls", fmt::format("{}", fmt::join(guards.facts, "; "))});
  if (const auto method = with_effects_in_assertion(bench.surface))
    all.trusted.insert({"assertions", fmt::format("assertions are enabled in {}, as with java -ea",
                                                  without_twins(*method))});
  if (bench.paths.coverage().has_recursion())
    all.trusted.insert(
        {"shallow-recursion", "recursion over a finite structure does not overflow the stack"});
  if (bench.paths.opaque().has_compared())
    all.trusted.insert({"lawful-elements",
                        "elements can be compared with each other, keep the contracts of equals, "
                        "hashCode and compareTo, do not call "
                        "back, and are not part of the structure"});
  return all;
}

}  // namespace heapsum::closure
