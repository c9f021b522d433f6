// SPDX-License-Identifier: Apache-2.0
// The methods of a Javalite class as targets.
#include <algorithm>
#include <functional>
#include <memory>
#include <mutex>
#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/racket.hpp>
#include <heapsum/syntax/slices.hpp>

#include <heapsum/programs/read.hpp>
#include "invariant_methods.hpp"
#include "javalite_targets.hpp"

namespace heapsum::programs {

namespace {

using syntax::Unfit;

/// Makes targets of slices. Each needs the whole source, and copying that for each would take quadratic time.
class SlicedTargets : public std::enable_shared_from_this<SlicedTargets> {
 public:
  explicit SlicedTargets(syntax::Program parsed)
      : source_(parsed.source), slices_(std::move(parsed)) {}

  /// Returns null if there is no such slice.
  std::shared_ptr<const Target> target(const std::string& file, const Entry& entry) {
    auto part = slices_.from(entry.owner, entry.method, take_source());
    if (!part) return nullptr;
    return {new Target{file, *std::move(part)}, [self = shared_from_this()](Target* done) {
              const std::unique_ptr<Target> owned(done);
              const std::lock_guard lock(self->mutex_);
              self->unused_.push_back(std::move(owned->program.source));
            }};
  }

 private:
  Source take_source() {
    const std::lock_guard lock(mutex_);
    if (unused_.empty()) return source_;
    Source one = std::move(unused_.back());
    unused_.pop_back();
    return one;
  }

  Source source_;
  syntax::Slices slices_;
  std::mutex mutex_;
  std::vector<Source> unused_;
};

/// Returns null where each method gets the whole program. Options may name any method, which a slice might lack.
std::shared_ptr<SlicedTargets> slices_of(const syntax::Program& all, const syntax::Class& of,
                                         const Wanted& wanted) {
  if (of.methods.size() <= kFewMethods || !wanted.assumed.empty() || !wanted.regions.empty() ||
      wanted.contracts == Contracts::ignored || wanted.by_contract.every ||
      !wanted.by_contract.methods.empty() || syntax::is_racket(all.source))
    return nullptr;
  auto parsed = syntax::parse(all.source, of.name + ".");
  return parsed ? std::make_shared<SlicedTargets>(std::move(parsed).value()) : nullptr;
}

Result<TargetList, std::string> methods_of(const syntax::Program& all, const syntax::Class& of,
                                           const Wanted& wanted) {
  TargetList list{.file = wanted.program};
  const std::set<std::string> of_invariants = invariant_methods(all, of, wanted);
  for (const std::string& name : of_invariants)
    if (!is_kept_invariant(of.name, name, wanted))
      list.helpers.push_back(fmt::format("{}.{}", of.name, name));
  for (const syntax::MethodId m : of.methods) {
    if (all[m].kind == syntax::Method::Kind::abstract || of_invariants.contains(all[m].name))
      continue;
    if (of.kind != syntax::Class::Kind::concrete && all[m].kind != syntax::Method::Kind::of_class)
      list.left_out.push_back({fmt::format("{}.{}", of.name, all[m].name),
                               fmt::format("there is no object of {} to call it on", of.name)});
    else
      list.methods.push_back({of.name, all[m].name});
  }
  if (list.methods.empty() && list.left_out.empty())
    return Failure{fmt::format("heapsum: error: class {} has no method to start in\n", of.name)};
  const auto slices = slices_of(all, of, wanted);
  if (!wanted.is_ours) print_warnings(all);
  list.target = [slices, wanted, source = all.source, methods = list.methods](
                    std::size_t at, const lower::Demand&) -> TargetList::Made {
    const Entry& m = methods[at];
    if (auto part = slices ? slices->target(wanted.program, m) : nullptr) return part;
    auto target =
        javalite_target(wanted, source, fmt::format("{}.{}", m.owner, m.method), Unfit::nothing);
    if (!target) return Failure{target.error()};
    return std::make_shared<const Target>(std::move(target).value());
  };
  return list;
}

/// What is read where the methods are many: each has its own invariants and contracts.
Wanted as_a_whole(Wanted wanted) {
  if (wanted.entry.empty()) {
    wanted.assumed.clear();
    wanted.contracts = Contracts::ignored;
  }
  return wanted;
}

Failure<std::string> no_class(const std::string& name) {
  return {fmt::format("heapsum: error: --class: the program has no class '{}'\n", name)};
}

/// A Racket module may have the class in any of its programs, or have no program at all.
Result<TargetList, std::string> racket_targets(const Source& source, const Wanted& wanted,
                                               const std::string& of_class) {
  const auto parsed = syntax::parse(source, of_class + ".");
  if (!parsed) return Failure{rendered(parsed.error(), source)};
  const syntax::Program& all = parsed.value();
  const auto of = std::ranges::find(all.classes, of_class, &syntax::Class::name);
  if (of == all.classes.end()) return no_class(of_class);
  auto list = methods_of(all, *of, wanted);
  // Only a checked program has its warnings.
  if (list && !list.value().methods.empty() && !wanted.is_ours)
    if (const auto first = list.value().target(0, {})) print_warnings(first.value()->program);
  return list;
}

}  // namespace

TargetList list_of_entry(Target target) {
  const auto one = std::make_shared<const Target>(std::move(target));
  return {.file = one->file,
          .methods = {{{}, syntax::entry_name(one->program)}},
          .target = [one](std::size_t, const lower::Demand&) { return TargetList::Made(one); }};
}

Result<TargetList, std::string> javalite_targets(const Result<Source, std::string>& source,
                                                 const Wanted& wanted,
                                                 const std::string& of_class) {
  if (!source) return Failure{source.error()};
  if (!of_class.empty() && wanted.entry.empty() && syntax::is_racket(source.value()))
    return racket_targets(source.value(), wanted, of_class);
  auto read = javalite_target(as_a_whole(wanted), source.value(), wanted.entry, Unfit::wrong);
  if (!read) return Failure{read.error()};
  if (!wanted.entry.empty()) {
    if (!wanted.is_ours) print_warnings(read.value().program);
    TargetList list = list_of_entry(std::move(read).value());
    Wanted without_entry = wanted;
    without_entry.entry.clear();
    without_entry.is_ours = true;
    list.whole_class = std::bind_front(javalite_targets, source, std::move(without_entry));
    return list;
  }
  const syntax::Program& all = read.value().program;
  const auto of = std::ranges::find_if(all.classes, [&](const syntax::Class& c) {
    return of_class.empty() ? &c == &all[all.entry_owner] : c.name == of_class;
  });
  if (of == all.classes.end()) return no_class(of_class);
  return methods_of(all, *of, wanted);
}

}  // namespace heapsum::programs
