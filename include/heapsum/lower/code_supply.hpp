// SPDX-License-Identifier: Apache-2.0
// The code of one task, lowered as far as its paths ask for it. This is the only loop that lowers on demand:
//
//   supply.serve(deadline, [&](const auto& code) { return Need{where the paths of `code` ended}; });
//
// The supply remembers what was needed, so a later search of the same task starts with that code.
#pragma once

#include <cstddef>
#include <functional>
#include <limits>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include <heapsum/base/result.hpp>
#include <heapsum/lower/demand.hpp>

namespace heapsum::lower {

/// What a search has found missing. The empty need ends the service.
struct Need {
  std::set<syntax::ExprId> ends{};  // of its paths; those that are no deferred bodies do not count
  bool is_all_code = false;
};

struct Growth {
  /// The most programs that one service searches.
  int most_programs = std::numeric_limits<int>::max();
  /// Beyond so many instructions, all code is lowered at once.
  std::size_t most_instructions = std::numeric_limits<std::size_t>::max();
};

/// `deferred_in(code)` must give the deferred methods of a `Code`.
template <typename Code, typename Error = std::string>
class CodeSupply {
 public:
  using Shared = std::shared_ptr<const Code>;
  using Made = Result<Shared, Error>;
  using Lowering = std::function<Made(const Demand&)>;

  struct Served {
    Made last;
    bool is_late = false;  // the time ran out while `last` was lowered, so it was not searched
  };

  /// `lowered` is the code of this demand, if the caller has it already.
  CodeSupply(Lowering lowering, Demand demand, Growth growth = {}, Shared lowered = {})
      : lowering_(std::move(lowering)),
        demand_(std::move(demand)),
        growth_(growth),
        kept_(std::move(lowered)) {}

  /// Lowers the code unless it is kept. Code that the deadline has cut short is not kept.
  Made code(Deadline deadline) {
    if (kept_) return kept_;
    demand_.budget.deadline = deadline;
    Made made = lowering_(demand_);
    if (made && !demand_.budget.is_expired()) kept_ = made.value();
    return made;
  }

  /// Calls `search` with the code, and with more code for as long as it needs some. The first call is made even if it is late.
  Served serve(Deadline deadline, const std::function<Need(const Shared&)>& search) {
    for (programs_ = 1;; ++programs_) {
      Made made = code(deadline);
      if (!made) return {std::move(made)};
      if (programs_ > 1 && !kept_) return {std::move(made), true};
      if (!grow(deferred_in(*made.value()), search(made.value()))) return {std::move(made)};
    }
  }

  /// During a search: whether its need would be met.
  [[nodiscard]] bool may_grow() const { return programs_ < growth_.most_programs; }
  [[nodiscard]] const Shared& kept() const { return kept_; }
  void drop() { kept_.reset(); }
  [[nodiscard]] const Extent& extent() const { return demand_.extent; }
  void set_extent(const Extent& extent) {
    if (std::exchange(demand_.extent, extent) != extent) drop();
  }

 private:
  bool grow(const Deferred& deferred, const Need& need) {
    Extent& extent = demand_.extent;
    if (!may_grow() || deferred.empty() || !extent.instructions) return false;
    if (!need.is_all_code && !extent.widen(deferred, need.ends)) return false;
    if (need.is_all_code || extent.instructions > growth_.most_instructions) extent = Extent::all();
    drop();
    return true;
  }

  Lowering lowering_;
  Demand demand_;
  Growth growth_;
  Shared kept_;
  int programs_ = 0;  // of the present service
};

}  // namespace heapsum::lower
