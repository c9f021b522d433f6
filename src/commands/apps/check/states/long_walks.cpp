// SPDX-License-Identifier: Apache-2.0
#include "long_walks.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/callers/judge.hpp>
#include <heapsum/callers/protocol.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/drivers/sequence_driver.hpp>

#include "walk_text.hpp"

namespace heapsum::check {
namespace {

std::uint32_t first_line_of(const classfile::Method& m) {
  return m.code ? m.code->line_of(0).value_or(0) : 0;
}

class LongWalks {
 public:
  explicit LongWalks(const SearchedClass& searched) : searched_(searched) {}

  Walked run(BriefScans& scans, task::Work work) && {
    for (const jvm::Walk& walk : scans.walk(wish(work)))
      if (!walk.as_data.empty() &&
          !callers::breach(api_, walk.as_data, {.structure = found_.owner}))
        examine(walk);
    return std::move(all_);
  }

 private:
  jvm::WalkWish wish(task::Work work) {
    jvm::WalkWish all = calls::walks_of(api_, found_.owner, jvm::WalkWish::Aim::checks, work);
    const auto is_unsearched = [&](const std::string& member) { return !was_called(member); };
    for (auto& [type, members] : all.members) {
      add_invariants(type, all.invariants);
      std::erase_if(members, is_unsearched);
    }
    for (auto& [type, producers] : all.producers)
      if (classfile::top_level(type) == classfile::top_level(found_.owner))
        std::erase_if(producers, is_unsearched);
    calls::make_careful(all, api_,
                        std::bind_front(&programs::Selection::excludes, &searched_.selection));
    const auto skip = [&](const closure::Site& site) {
      all.names.insert(fmt::format("{} {} {}", classfile::java_name(site.thrown),
                                   classfile::java_name(site.line.owner), site.line.number));
    };
    for (const closure::Reached& known : found_.failures) skip(known.site);
    // One access may get a bad index from the caller in one method, and from the state in another.
    for (const closure::Site& site : found_.refusals)
      if (!site.thrown.ends_with("IndexOutOfBoundsException")) skip(site);
    return all;
  }

  /// The search knows a member of an interface only by the methods that implement it.
  bool was_called(const std::string& member) {
    const auto place = calls::method_behind(api_, member);
    return !place || place->method->flags.is_abstract() || found_.called.contains(place->method) ||
           (searched_.is_open && place->method->flags.is_public()) ||
           (place->owner->is_interface() && classfile::is_of_the_runtime(place->owner->name));
  }

  void add_invariants(const std::string& type, std::set<std::string>& to) {
    for (const std::string& name : searched_.invariants)
      for (const classfile::MethodPlace& place : invariants_of_type(api_, {name}, type))
        if (searched_.is_open ||
            (found_.invariants.contains(name) && found_.called.contains(place.method)))
          to.insert(member_name(place));
  }

  void examine(const jvm::Walk& walk) {
    const auto last = calls::method_behind(api_, walk.calls[walk.focus].member);
    std::optional<report::Defect> d = walk.failure ? thrown(walk, last) : broken(walk);
    if (!d) return;
    d->is_on_jvm = true;
    d->replayed_on = "a Java virtual machine";
    d->made_by = statements_of_walk(walk);
    for (const std::string& statement : d->made_by)
      d->scenario.statements.push_back(statement + ";");
    d->scenario.calls = walk.as_data;
    all_.failures.push_back({last ? last->method : nullptr, *std::move(d)});
  }

  std::optional<report::Defect> broken(const jvm::Walk& walk) {
    const auto invariant = calls::method_behind(api_, walk.calls.back().member);
    if (!invariant) return {};
    report::Defect d;
    d.scenario.outcome.kind = java::Outcome::Kind::throws;
    searched_.searcher.blame_invariant(
        d, {{invariant->owner->name, first_line_of(*invariant->method)}},
        std::string(invariant->method->name));
    return d;
  }

  std::optional<report::Defect> thrown(const jvm::Walk& walk,
                                       const std::optional<classfile::MethodPlace>& last) {
    jvm::FailedRun run = *walk.failure;
    // The caller's own cast of a generic array has no frame, so it stands at the method.
    const bool is_of_cast = run.stack.empty();
    if (is_of_cast && (!last || run.exception.empty())) return {};
    if (is_of_cast)
      run.stack = {
          {last->owner->name, std::string(last->method->name), first_line_of(*last->method)}};
    report::Defect d = searched_.searcher.defect_of(run);
    report::Cause& cause = d.cause.value();
    cause.filled_fields.emplace();  // nothing shows that the calls have set a field
    const closure::Site site = closure::site_of(cause);
    if (const classfile::ClassFile* c = api_.find(site.line.owner))
      d.where.file = c->source_file.value_or("");
    if (is_of_cast) d.where.text = "the caller's cast of the result";
    // The calls that build an argument run other classes.
    const auto has_run = [&](const report::Cause::Frame& frame) {
      return found_.lines.contains({frame.owner, frame.line}) ||
             (searched_.is_open && frame.is_users &&
              api_.hierarchy().is_below(found_.owner, classfile::top_level(frame.owner)));
    };
    const closure::Blame blame = searched_.searcher.blame(cause);
    if (blame.is_ignored || (!is_of_cast && (std::ranges::none_of(cause.stack, has_run) ||
                                             is_refused(walk, cause, blame))))
      return {};
    return d;
  }

  /// A number that the search has not seen rejected at this site has passed a check, or does not matter.
  bool is_refused(const jvm::Walk& walk, const report::Cause& cause, const closure::Blame& blame) {
    const callers::Call& call = walk.as_data.back();
    const bool is_move = callers::is_iterator(api_.hierarchy(), call.owner) &&
                         callers::is_move(callers::iterator_call(api_.hierarchy(), call.owner,
                                                                 call.name, call.descriptor));
    if (is_move || blame.label == report::Label::unreached_state) return false;
    // The search of an open class may not have come to the call, so its silence says nothing.
    if (searched_.is_open || found_.refusals.contains(closure::site_of(cause))) return true;
    callers::Throw seen{
        .thrown = cause.thrown, .by = blame.by, .is_documented = blame.is_documented};
    for (std::size_t n = call.first_argument(); n < call.operands.size(); ++n)
      if (const std::size_t parameter = n - call.first_argument();
          call.operands[n].kind != callers::Operand::Kind::literal)
        seen.rejects_other_argument |=
            parameter >= blame.sources.size() || blame.sources[parameter];
    const auto ground = callers::refusal_of(seen);
    if (ground && ground != callers::Refusal::own_throw)
      all_.refused.insert({drivers::short_name(cause.thrown),
                           call.name == "<init>"
                               ? "new " + drivers::short_name(call.owner)
                               : drivers::short_name(call.owner) + "." + call.name,
                           std::string(word(*ground)),
                           fmt::format("{}", fmt::join(statements_of_walk(walk), "; "))});
    return ground.has_value();
  }

  const SearchedClass& searched_;
  const closure::Evidence& found_ = searched_.found;
  callers::Api& api_ = searched_.searcher.api();
  Walked all_{};
};

}  // namespace

Walked walk_beyond(const SearchedClass& searched, BriefScans& scans, task::Work work) {
  return LongWalks(searched).run(scans, work);
}

}  // namespace heapsum::check
