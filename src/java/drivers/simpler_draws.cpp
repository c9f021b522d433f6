// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/simpler_draws.hpp>

#include <algorithm>
#include <bit>
#include <map>

#include "script.hpp"

namespace heapsum::drivers {

namespace {

std::vector<jvm::Draw> shorter_strings(const std::vector<char16_t>& text) {
  if (text.empty()) return {};
  const auto middle = text.begin() + std::ssize(text) / 2;
  return {{0, {u'a'}},
          {0, {text.begin(), middle}},
          {0, {middle, text.end()}},
          {0, {text.begin() + 1, text.end()}},
          {0, {text.begin(), text.end() - 1}}};
}

/// The first option of a choice leaves its call out. A choice is a byte.
std::vector<jvm::Draw> simpler_values(const std::string& descriptor, const jvm::Draw& draw) {
  switch (descriptor[0]) {
    case 'L': return shorter_strings(draw.units);
    case 'Z': return {};
    case 'C': return {{'a'}};
    case 'F': return {{std::bit_cast<std::int32_t>(1.0F)}, {std::bit_cast<std::int32_t>(2.0F)}};
    case 'D': return {{std::bit_cast<std::int64_t>(1.0)}, {std::bit_cast<std::int64_t>(2.0)}};
    default: return {{1}, {2}, {0}, {-1}, {9}, {draw.bits / 1000}, {draw.bits / 10}};
  }
}

bool counts_repeats(const Block& block, std::size_t slot, const jvm::Draws& draws) {
  return std::ranges::any_of(block, [&](const Statement& s) {
    if (s.kind == Statement::Kind::choice)
      return counts_repeats(chosen_option(s, draws), slot, draws);
    return s.kind == Statement::Kind::repetition && s.slot == slot;
  });
}

std::size_t java_length(const Driver& driver, const jvm::Draws& draws) {
  std::size_t length = 0;
  for (const JavaStatement& s : driver.statements(draws))
    if (s.role != Role::observer) length += s.text.size();
  return length;
}

}  // namespace

std::vector<Redraw> simpler_draws(const Driver& driver, const jvm::Draws& draws) {
  const std::size_t length = java_length(driver, draws);
  std::multimap<std::size_t, Redraw> by_length;
  for (const auto& [slot, draw] : draws) {
    if (counts_repeats(driver.script->setup, slot, draws)) {
      for (std::int64_t n = 1; n < std::min<std::int64_t>(draw.bits, kMostRepeats); ++n)
        by_length.emplace(length, Redraw(slot, {n}));
      continue;
    }
    for (const jvm::Draw& simpler : simpler_values(driver.script->slots[slot].descriptor, draw)) {
      jvm::Draws changed = draws;
      changed[slot] = simpler;
      if (const std::size_t now = java_length(driver, changed); now < length)
        by_length.emplace(now, Redraw(slot, simpler));
    }
  }
  std::vector<Redraw> all;
  all.reserve(by_length.size());
  for (auto& [now, redraw] : by_length) all.push_back(std::move(redraw));
  return all;
}

}  // namespace heapsum::drivers
