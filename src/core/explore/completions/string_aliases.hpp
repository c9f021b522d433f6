// SPDX-License-Identifier: Apache-2.0
// A depth-first search that lets two input strings of a Java program be one object only if the program can tell.
//
// Strings never change, so a run on two aliases equals the run on two equal strings until it compares their identities. A state that
// has decided for an alias therefore waits below its sibling, which has a new string. It is explored only if a path of that sibling
// compares the two. This is the idea of dynamic partial-order reduction, applied to aliases.
//
// All aliases are explored if a copy would not do: once the scope has no room for a string, a string gets an identity hash code, or
// the invariant compares two strings.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/semantics/identity.hpp>

namespace heapsum::explore {

class StringAliases final : public Frontier, public semantics::IdentityObserver {
 public:
  /// Returns the class of strings, if the machine forks on their aliases and this search applies.
  static std::optional<semantics::ClassId> class_for(const semantics::Machine& machine);

  StringAliases(const syntax::Program& program, semantics::ClassId string)
      : program_(program), string_(string) {}

  /// Returns true if the state, a successor of the last fork, has an alias that nothing has observed. Then a copy of it waits here.
  bool postpones(const semantics::Config& c);
  [[nodiscard]] std::uint64_t postponed() const { return postponed_; }

  void fork(Waiting& here, std::vector<Waiting>& others, std::size_t depth) override;
  void push(Waiting state) override;
  Waiting pop() override;
  [[nodiscard]] std::size_t size() const override { return ready_; }
  std::optional<Waiting> give_away() override { return std::nullopt; }

  void compared(const syntax::Program& in, const semantics::InputObject& older,
                const semantics::InputObject& newer) override;
  void written(semantics::ClassId of) override;
  void left_out(semantics::ClassId of) override;

 private:
  /// The names of an older and a newer string.
  using Pair = std::pair<semantics::AccessPathPtr, semantics::AccessPathPtr>;
  struct Entry {
    Waiting waiting;
    std::optional<Pair> needs{};  // unset: it is ready
  };

  [[nodiscard]] bool may_be_new(const semantics::Config& c,
                                const semantics::InputReference& r) const;
  void follow(const semantics::Config& c);
  void release(Entry& entry);
  void release_all();

  const syntax::Program& program_;
  semantics::ClassId string_;
  std::vector<Entry> stack_{};
  std::size_t ready_ = 0;
  std::size_t references_ = 0;    // of the current state, at its last fork
  std::vector<Pair> compared_{};  // since that fork
  std::uint64_t postponed_ = 0;
  bool keeps_all_ = false;
};

}  // namespace heapsum::explore
