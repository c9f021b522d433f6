// SPDX-License-Identifier: Apache-2.0
#include "sampling/random_input.hpp"

#include <algorithm>
#include <array>

#include <heapsum/explore/witness.hpp>
#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/semantics/expansion.hpp>

namespace heapsum::bisim {
namespace {

using guard::Answer;

class InputSearch {
 public:
  InputSearch(const InputSource& source, semantics::Config ended, Swarm& swarm)
      : source_(source),
        oracle_(source.side.oracle),
        swarm_(swarm),
        fresh_share_(std::array{0.0, 0.7, 1.0, 1.0}.at(swarm.below(4))),
        c_(std::move(ended)) {}

  RandomInput run() {
    Answer answer = c_.is_deferred() ? decide_shape() : Answer::sat;
    if (answer == Answer::sat) answer = find_model();
    if (answer != Answer::sat) return {answer};
    if (source_.side.deferring == nullptr) vary_choices();
    return {answer, explore::witness(source_.program, source_.side.terms, c_, c_.path.model())};
  }

 private:
  /// Decides the aliases here, where the work is counted. That leaves only selects and classes to `first_shape`.
  Answer decide_shape() {
    guard::TraceOracle& traces = *oracle_.traces();
    traces.view().follow(c_.trace);
    for (guard::TermId t = 0; t < traces.view().term_count(); ++t) {
      const guard::Term::Form form = traces.view().terms[t].form;
      if (form == guard::Term::Form::select || traces.representative(c_.trace, t) != t) continue;
      if (form != guard::Term::Form::object)
        if (const Answer answer = decide_target(t); answer != Answer::sat) return answer;
      if (traces.representative(c_.trace, t) == t) objects_.push_back(t);
    }
    auto shape = semantics::deferred::first_shape(*source_.side.deferring, c_);
    if (shape) {
      c_ = *std::move(shape);
      return Answer::sat;
    }
    guard::Trace without_notes{c_.trace.newest};
    return traces.admits(without_notes, {}) == Answer::unsat ? Answer::unsat : Answer::unknown;
  }

  /// A new object comes after a few aliases at most, since a path may refute all of them for each of its terms.
  Answer decide_target(guard::TermId t) {
    constexpr std::ptrdiff_t kAliasesFirst = 2;
    guard::TraceOracle& traces = *oracle_.traces();
    std::vector<guard::TermId> targets;
    const std::size_t first = swarm_.below(objects_.size());
    for (std::size_t i = 0; i < objects_.size(); ++i)
      if (const guard::TermId y = objects_[(first + i) % objects_.size()];
          !traces.are_apart(c_.trace, t, y))
        targets.push_back(y);
    const std::ptrdiff_t aliases = swarm_.uniform() < fresh_share_ ? 0 : kAliasesFirst;
    targets.insert(targets.begin() + std::min(aliases, std::ssize(targets)), t);
    for (const guard::TermId y : targets) {
      const guard::Fact fact{guard::Fact::Form::is, t, y};
      const Answer answer =
          source_.may_go_on() ? traces.admits(c_.trace, {&fact, 1}) : Answer::unknown;
      if (answer == Answer::sat) traces.view().append(c_.trace, fact);
      if (answer != Answer::unsat) return answer;
    }
    return Answer::unsat;
  }

  Answer find_model() {
    for (const guard::Formula f : std::exchange(c_.path, {}).conjuncts())
      if (const Answer answer = add(f); answer != Answer::sat) return answer;
    return Answer::sat;
  }

  /// The last target of a choice is its new object, if the bounds allow one.
  void vary_choices() {
    for (std::size_t i = 0; i < c_.inputs.references.size(); ++i) {
      const semantics::InputReference& r = c_.inputs.references[i];
      const std::size_t count = r.targets->size();
      if (count < 2) continue;
      const std::size_t value = swarm_.uniform() < fresh_share_ ? count - 1 : swarm_.below(count);
      add(source_.side.terms.picks(r.choice, static_cast<std::uint32_t>(value)));
    }
  }

  /// Adds the conjunct if the path admits it.
  Answer add(guard::Formula f) {
    if (!source_.may_go_on()) return Answer::unknown;
    const guard::Verdict verdict = oracle_.ask(c_.path, f);
    if (verdict.answer == Answer::sat) c_.path = c_.path.with(f, verdict.model);
    return verdict.answer;
  }

  const InputSource& source_;
  guard::Oracle& oracle_;
  Swarm& swarm_;
  double fresh_share_;
  semantics::Config c_;
  std::vector<guard::TermId> objects_;  // null, and the first term of each object
};

}  // namespace

RandomInput random_input(const InputSource& source, semantics::Config ended, Swarm& swarm) {
  return InputSearch(source, std::move(ended), swarm).run();
}

}  // namespace heapsum::bisim
