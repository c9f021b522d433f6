// SPDX-License-Identifier: Apache-2.0
// Finds the query of a class that tells a caller when one of its collections has no element to give (callers/refusals.hpp).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/callers/refusals.hpp>

#include "frontier.hpp"

namespace heapsum::closure {

/// It sees only careful calls on the first instance.
class Guards {
 public:
  /// The member is a public boolean method without parameters.
  static bool is_query(const Member& m);

  void note_answer(const Member& query, std::size_t state, callers::Answers answer);
  void note_return(const Member& m, std::size_t state) { mark(uses_[&m].returning, state); }
  /// The member gets the JDK's refusal of an empty collection.
  void note_empty(const Member& m, std::size_t state) { mark(uses_[&m].throwing, state); }
  /// Only a query can make this exception of the member a refusal.
  void require(const Member& m, const std::string& thrown) { uses_[&m].thrown = thrown; }

  struct Found {
    std::vector<std::string> facts{};  // "callers call take only while isEmpty() is false"
    std::vector<Obstacle> obstacles{};
  };
  /// A state that a limit or a later state has kept from a query says nothing about it.
  [[nodiscard]] Found found(const Surface& surface) const;

 private:
  struct Use {
    std::vector<bool> returning{}, throwing{};  // by state
    std::string thrown{};
  };

  static void mark(std::vector<bool>& states, std::size_t state);
  [[nodiscard]] std::optional<bool> answer_for(const Member& query, const Use& use) const;

  std::map<const Member*, Use> uses_{};
  std::map<const Member*, std::vector<callers::Answers>> answers_{};  // by state
};

}  // namespace heapsum::closure
