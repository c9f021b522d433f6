// SPDX-License-Identifier: Apache-2.0
// The bodies of all methods that are requested: of bytecode, which is verified first, or of a model.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "initialisers/resumption.hpp"
#include "world/world.hpp"

namespace heapsum::lower {

/// left_out: what there is no time to lower.
enum class Bodies : std::uint8_t { own, left_out };

struct Wish {
  bool keeps_output;
  Bodies bodies;
  std::function<bool(const Job&)> is_deferred{};  // asked before any bytecode is lowered
  std::function<void(const Job&)> on_job{};
  bool compares_versions = false;      // the program is for `equiv`
  std::function<void()> after_jobs{};  // called once; it may request more
  bool has_few_input_classes = false;  // --max-work does not allow all of them
};

/// Until none is left, or it is late. What is wrong with the bytecode of one of them, for people.
std::optional<std::string> lower_all(World& world, const Wish& wish);
/// The same for one of them.
std::optional<std::string> lower_job(World& world, const Job& job, const Wish& wish,
                                     Resumption& resumption);
/// The same for one whose body is its bytecode (lowered_bodies.cpp).
std::optional<std::string> lower_body(World& world, const Job& job, Resumption& resumption);

}  // namespace heapsum::lower
