// SPDX-License-Identifier: Apache-2.0
#include "script_builder.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace heapsum::drivers {

namespace {

constexpr std::size_t kMostParameterWords = 230;  // a method has at most 255
constexpr std::size_t kCrowded = 400;             // statements
// A selector is a byte, which tells it from the numbers of the input.
constexpr const char* kSelector = "selector";

}  // namespace

std::size_t ScriptBuilder::parameter_slot(const std::string& type) {
  const std::string descriptor = type == kSelector ? "B" : type;
  if (is_in_prefix_) return add_slot({Slot::Kind::prefix_parameter, descriptor});
  std::vector<std::size_t>& all = parameters_[type];
  const std::size_t n = used_[type]++;
  if (n >= all.size() && (all.empty() || parameter_words_ < kMostParameterWords)) {
    all.push_back(add_slot({Slot::Kind::parameter, descriptor}));
    parameter_words_ += type == "J" || type == "D" ? 2U : 1U;
  }
  return all[n % all.size()];
}

Expression ScriptBuilder::parameter(const std::string& descriptor) {
  return use(parameter_slot(descriptor));
}

std::size_t ScriptBuilder::add_slot(Slot slot) {
  script_.slots.push_back(std::move(slot));
  return script_.slots.size() - 1;
}

Expression ScriptBuilder::use(std::size_t slot) const {
  return {Script::use(slot),
          script_.slots[slot].descriptor,
          {{.kind = Operation::Kind::slot, .number = slot}}};
}

void ScriptBuilder::add(Statement::Kind kind, Expression value, std::size_t slot, Role role) {
  block_.push_back({kind, std::move(value), slot, {}, role});
  ++statements_;
}

void ScriptBuilder::repeat(Expression call) {
  add(Statement::Kind::repetition, std::move(call), parameter_slot(kSelector));
}

bool ScriptBuilder::in_prefix(const Option& option) {
  const bool was_in_prefix = std::exchange(is_in_prefix_, true);
  const bool is_possible = option();
  is_in_prefix_ = was_in_prefix;
  return is_possible;
}

bool ScriptBuilder::is_crowded() const { return statements_ > kCrowded; }

/// Only one option runs, so the options share their parameters.
bool ScriptBuilder::choose(const std::vector<Option>& options, std::size_t most) {
  Block before = std::exchange(block_, {});
  const auto used_before = used_;
  auto used_after = used_;
  std::vector<Block> blocks;
  for (const Option& option : options) {
    if (blocks.size() >= (is_crowded() ? std::min<std::size_t>(most, 2) : most)) break;
    used_ = used_before;
    const bool is_possible = option();
    Block block = std::exchange(block_, {});
    if (!is_possible) continue;
    blocks.push_back(std::move(block));
    for (const auto& [type, n] : used_) used_after[type] = std::max(used_after[type], n);
  }
  block_ = std::move(before);
  used_ = std::move(used_after);
  if (blocks.empty()) return false;
  if (blocks.size() == 1)
    std::ranges::move(blocks[0], std::back_inserter(block_));
  else
    block_.push_back({Statement::Kind::choice, {}, parameter_slot(kSelector), std::move(blocks)});
  return true;
}

std::size_t ScriptBuilder::begin_part() {
  // Several parts have to fit into one method.
  statements_ = kCrowded / 2;
  return block_.size();
}

void ScriptBuilder::add_again(std::size_t begin, std::size_t end) {
  for (std::size_t n = begin; n < end; ++n) block_.push_back(block_[n]);
}

void ScriptBuilder::end_setup() {
  script_.setup = std::exchange(block_, {});
  statements_ = 0;
}

Script ScriptBuilder::take(std::optional<std::size_t> receiver) {
  script_.last = std::move(block_);
  script_.receiver = receiver;
  return std::move(script_);
}

}  // namespace heapsum::drivers
