// SPDX-License-Identifier: Apache-2.0
// The operands with which a member is called in a state.
#pragma once

#include "frontier.hpp"
#include "paths.hpp"

namespace heapsum::closure {

class Operands {
 public:
  Operands(World& world, Paths& paths) : world_(world), paths_(paths) {}

  /// Returns each combination of a receiver and arguments. The second instance is no receiver, since the two can be swapped.
  std::vector<std::vector<From>> of(const Member& member, const Start& start);
  /// Returns why these combinations do not cover all calls of the member; none if they do. The structure has reached handles of
  /// the classes in `attached`.
  [[nodiscard]] std::optional<Obstacle> lack(const std::string& owner, const Member& member,
                                             const std::set<std::string>& attached) const;
  [[nodiscard]] Conduct conduct(const Member& member, const std::vector<From>& operands) const;
  /// A null is not for a parameter that is marked @Nullable.
  [[nodiscard]] bool has_forbidden_null(const Member& member,
                                        const std::vector<From>& operands) const;
  /// An argument stays opaque until code looks into one of its class. Returns whether makers replace these from now on.
  bool open(const std::string& of_class);

  /// Makes the operands, and returns the paths of the call. In a pair, the new version is called after each end of the old one.
  /// The outcome of a run is then that of the old version.
  std::vector<Run> call(const Member& member, const std::vector<From>& operands,
                        const Start& start);
  /// The members of the new version that were called.
  [[nodiscard]] const std::set<const Member*>& called_twins() const { return called_twins_; }

 private:
  struct Prepared {
    Run run;
    std::vector<Value> values{};
  };

  [[nodiscard]] std::optional<ExprId> item_of(const Member& m) const;
  const Member* twin_of(const Member& member, const std::vector<From>& operands,
                        const Start& start);
  std::vector<Prepared> prepared(ExprId item, const std::vector<From>& operands,
                                 const Start& start);
  void make_twin(Prepared made, From from, const std::vector<Value>& parts,
                 std::vector<Prepared>& into);
  void call_twin(Run run, ExprId item, std::vector<Value> values, std::vector<Run>& into);
  [[nodiscard]] bool is_allowed_null(const Member& member, const std::vector<From>& operands,
                                     std::size_t n) const;
  std::vector<From> choices(const Member& member, std::size_t operand, const Start& start);
  void add_made(const std::vector<std::size_t>& makers, std::vector<From>& to) const;
  Value new_value(Run& run, ExprId item, std::size_t operand, From from);
  void make(Prepared before, From from, std::vector<Prepared>& into);

  World& world_;
  Paths& paths_;
  const Surface& surface_ = world_.surface();
  std::set<std::string> opened_{};
  std::set<const Member*> crowded_{};  // they had too many combinations
  std::map<std::pair<const Member*, std::string>, const Member*> twins_{};  // by receiver
  std::set<const Member*> called_twins_{};
};

}  // namespace heapsum::closure
