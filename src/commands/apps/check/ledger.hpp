// SPDX-License-Identifier: Apache-2.0
// What the ended paths of one entry method say about its properties.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

#include <heapsum/apps/check/sites.hpp>
#include <heapsum/naming/java_view.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/task/desk.hpp>

#include "grounds/unreached.hpp"
#include "java/assertions.hpp"

namespace heapsum::check {

class Ledger {
 public:
  /// Of the paths that end in an error at a site, the first are kept: a witness of one may be easier to
  /// confirm than that of another. Of Java, as many again are kept that need a null argument, after the others.
  static constexpr std::size_t kPathsKept = 3;

  /// Paths with one origin have one defect.
  struct Origin {
    Site site;                    // where the path ends
    std::optional<Site> first{};  // where the exception was first thrown, if that is another
    std::set<syntax::ExprId>
        calls{};  // of the user's, which led there: the one into a library, or all
    auto operator<=>(const Origin&) const = default;
  };
  /// The label of a failure depends on all calls that lead to it.
  enum class Calls : std::uint8_t { into_libraries, all };

  /// `java` is null for Javalite.
  Ledger(task::Desk& desk, report::NamedPlaces& places, const programs::Target& target, Calls calls)
      : program_(places.program()),
        target_(target),
        desk_(desk),
        places_(places),
        calls_(calls),
        assertions_(program_) {}

  /// Returns the origin of a failing path that is now the first of those with that origin.
  std::optional<Origin> see(const semantics::Config& ended);
  /// What a state that is about to be joined has done.
  void look_at(const semantics::History& history);

  [[nodiscard]] const std::set<Site>& looked_at() const { return looked_at_; }
  [[nodiscard]] const Assertions& assertions() const { return assertions_; }
  [[nodiscard]] const TakenBranches& taken() const { return taken_; }
  [[nodiscard]] const std::map<Origin, std::vector<semantics::Config>>& failures() const {
    return failures_;
  }
  /// Paths that were cut in a recursion, by the call; some of each.
  [[nodiscard]] const std::map<syntax::ExprId, std::vector<semantics::Config>>& deep() const {
    return deep_;
  }
  /// Paths that were cut in a loop of the user's Java code, by its jump; some of each.
  [[nodiscard]] const std::map<syntax::ExprId, std::vector<semantics::Config>>& loops() const {
    return loops_;
  }
  /// Counts the paths that returned or failed, and those of them that returned a constant false.
  [[nodiscard]] std::uint64_t ended() const { return ended_; }
  [[nodiscard]] std::uint64_t returned_false() const { return returned_false_; }
  /// Where paths end at what is not supported.
  [[nodiscard]] const std::set<syntax::ExprId>& unsupported() const { return unsupported_; }
  /// No input satisfies what is assumed: paths were seen, and all are excluded.
  [[nodiscard]] bool is_vacuous() const { return paths_ > 0 && paths_ == excluded_; }
  [[nodiscard]] std::uint64_t paths() const { return paths_; }
  /// A path ends where an exception is thrown again, and its first throw is not known.
  [[nodiscard]] bool has_lost_origin() const { return has_lost_origin_; }

 private:
  /// Returns nothing if enough paths like this one were seen.
  std::optional<Origin> origin_of(const Site& site, const semantics::Config& failed);
  std::optional<Origin> by_concrete_run(const Site& site, const semantics::Config& failed);
  bool may_throw_again(syntax::ExprId at);

  [[nodiscard]] bool needs_null(const semantics::Config& failed) const;
  void keep_deep(const semantics::Config& cut);
  /// Returns whether the path is now the first.
  bool keep(std::vector<semantics::Config>& kept, const semantics::Config& failed) const;

  const syntax::Program& program_;
  const programs::Target& target_;
  task::Desk& desk_;
  report::NamedPlaces& places_;
  const Calls calls_;
  Assertions assertions_;
  TakenBranches taken_{program_};
  /// Counts paths by their site, their last event in the user's code, the number of events after that, and a null argument.
  std::map<std::tuple<Site, std::optional<syntax::ExprId>, std::size_t, bool>, std::size_t> alike_;
  /// The same for paths that throw again, by what they have thrown on their way.
  std::map<std::tuple<Site, std::vector<syntax::ExprId>, bool>, std::size_t> rethrown_alike_;
  bool has_lost_origin_ = false;
  std::set<Site> looked_at_;
  semantics::History last_looked_at_;  // the next path mostly shares its beginning
  std::map<Origin, std::vector<semantics::Config>> failures_;
  std::set<syntax::ExprId> unsupported_;
  std::map<syntax::ExprId, std::vector<semantics::Config>> deep_, loops_;
  std::uint64_t paths_ = 0, excluded_ = 0, ended_ = 0, returned_false_ = 0;
};

}  // namespace heapsum::check
