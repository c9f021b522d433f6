// SPDX-License-Identifier: Apache-2.0
// The members whose search was complete, although others keep the class open.
//
// A state that only such members build was expanded by all of them. The states of other members only add to these.
#pragma once

#include "refusals.hpp"

namespace heapsum::closure {

class PartialClaim final : public Listener {
 public:
  /// `best` outlives the searches of a request, and each stronger claim replaces it.
  PartialClaim(Covered& best, const Bench& bench, const Record& record, const Refusals& refusals)
      : best_(best), bench_(bench), record_(record), refusals_(refusals) {}

  void restart() override { plain_sizes_ = {}; }
  [[nodiscard]] bool wants_plain_turns() const override {
    return bench_.request.puts_plain_first && best_.with_handles < kNodes;
  }
  void note_state(const Move& move, const Form& before, const Form& after) override;
  void note_turn(const Frontier& frontier) override;
  void note_pause(std::optional<Sizes> ended) override;

  /// Both are as in Evidence.
  [[nodiscard]] std::set<std::string> builders() const;
  [[nodiscard]] std::set<std::string> fillers() const;

 private:
  enum class Members : std::uint8_t { all, plain };
  /// These members have run in all their states up to the sizes.
  void note_covered(Members members, Sizes sizes);

  Covered& best_;
  const Bench& bench_;
  const Record& record_;
  const Refusals& refusals_;
  const Findings& findings_ = record_.findings;
  const bool has_room_for_objects_ = bench_.surface.has_room_for_objects();
  std::set<const Member*> building_{}, storing_{};  // an instance, an element
  Sizes plain_sizes_{};  // up to these, the plain members have run in all their states
};

}  // namespace heapsum::closure
