// SPDX-License-Identifier: Apache-2.0
#include "stack.hpp"

#include <algorithm>
#include <cstdint>

namespace heapsum::check {

namespace {

using semantics::InputHeap;

bool is_small(const semantics::InputValue& v, std::int64_t limit) {
  const auto* n = std::get_if<std::int64_t>(&v);
  return n == nullptr || (*n <= limit && *n >= -limit);
}

bool is_whole_number(syntax::Type type) {
  using Kind = syntax::Type::Kind;
  return type.kind == Kind::integer || type.kind == Kind::long_integer;
}

}  // namespace

bool has_small_arguments(const InputHeap& input, std::int64_t limit) {
  return std::ranges::all_of(input.arguments, [&](const auto& v) { return is_small(v, limit); });
}

std::vector<InputHeap> small_ones(const syntax::Program& program, const InputHeap& like,
                                  std::int64_t limit) {
  InputHeap small = like;
  const auto make_small = [&](semantics::InputValue& v) {
    if (!is_small(v, limit)) v = std::get<std::int64_t>(v) < 0 ? -limit : limit;
  };
  const auto& parameters = program[program.entry].parameters;
  for (std::size_t i = 0; i < small.arguments.size(); ++i)
    if (is_whole_number(parameters[i].type.resolved)) make_small(small.arguments[i]);
  std::vector<InputHeap> all{small};
  for (std::size_t i = 0; i < small.arguments.size(); ++i) {
    if (!is_whole_number(parameters[i].type.resolved)) continue;
    for (const std::int64_t n : {-1, 0, 1}) {
      all.push_back(small);
      all.back().arguments[i] = n;
    }
  }
  return all;
}

}  // namespace heapsum::check
