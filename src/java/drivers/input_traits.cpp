// SPDX-License-Identifier: Apache-2.0
// Measures how the calls of one run differ from those that people write.
#include <algorithm>
#include <bit>
#include <cmath>

#include <heapsum/classfile/bytecode.hpp>

#include "script.hpp"

namespace heapsum::drivers {

namespace {

/// Returns the number that a value is, or the longest that a string contains.
double number_in(const jvm::Draw& draw, const std::string& descriptor) {
  if (descriptor == "C") return 0;
  if (descriptor == "D") return std::bit_cast<double>(draw.bits);
  if (descriptor == "F") return std::bit_cast<float>(static_cast<std::uint32_t>(draw.bits));
  auto largest = static_cast<double>(draw.bits);
  double digits = 0;
  for (const char16_t unit : draw.units) {
    digits = unit >= '0' && unit <= '9' ? 10 * digits + (unit - '0') : 0;
    largest = std::max(largest, digits);
  }
  return largest;
}

void add_traits(const Script& script, const Block& block, const jvm::Draws& draws,
                InputTraits& all) {
  constexpr double kHuge = 1e18;
  for (const Statement& s : block) {
    if (s.kind == Statement::Kind::choice) add_traits(script, chosen_option(s, draws), draws, all);
    for (const Operation& o : s.value.code) {
      if (o.kind == Operation::Kind::new_array) ++all.arrays;
      all.has_lambda_result |=
          o.kind == Operation::Kind::lambda && !o.member.descriptor.ends_with(")V");
      all.has_index_lambda |=
          o.kind == Operation::Kind::lambda && o.member.descriptor.ends_with(")I");
      if (o.kind != Operation::Kind::slot) continue;
      const Slot& slot = script.slots[o.number];
      const double n = number_in(draw_of(draws, o.number), slot.descriptor);
      all.has_negative |= n < 0 && slot.descriptor != "B";
      all.has_huge |= std::abs(n) > kLargestSize && slot.descriptor.size() == 1;
      all.has_alias |= s.kind == Statement::Kind::condition && slot.kind == Slot::Kind::expression;
      all.largest =
          std::max(all.largest, static_cast<std::uint64_t>(std::fmin(std::abs(n), kHuge)));
    }
  }
}

bool takes_slice(const std::vector<classfile::FieldType>& parameters) {
  const auto ints = std::ranges::count(parameters, classfile::FieldType{});
  return std::ranges::any_of(parameters, [&](const classfile::FieldType& type) {
    return type.is_array() ? ints > 0 : type.class_name == classfile::kString && ints > 1;
  });
}

void add_setup_traits(const Script& script, const Block& block, const jvm::Draws& draws,
                      InputTraits& all) {
  for (const Statement& s : block) {
    if (s.kind == Statement::Kind::choice)
      add_setup_traits(script, chosen_option(s, draws), draws, all);
    if (s.value.code.empty()) continue;
    const Operation& call = s.value.code.back();
    if (!classfile::is_call(call.opcode) || classfile::is_of_the_runtime(call.member.owner))
      continue;
    const auto parameters = classfile::parse_method_descriptor(call.member.descriptor)->parameters;
    all.has_slice |= takes_slice(parameters);
    if (s.kind != Statement::Kind::assignment ||
        !is_within(call.opcode, classfile::Opcode::invokespecial, classfile::Opcode::invokestatic))
      continue;
    for (const Operation& o : s.value.code) {
      if (o.kind != Operation::Kind::slot) continue;
      const std::string& type = script.slots[o.number].descriptor;
      if (type.find_first_of("IJFD") != 0 ||
          std::ranges::count(parameters, type, classfile::descriptor_of) == 0)
        continue;
      all.settings.push_back(o.number);
      all.has_nonpositive_setting |= !(number_in(draw_of(draws, o.number), type) > 0);
    }
  }
}

}  // namespace

InputTraits Driver::traits(const jvm::Draws& draws) const {
  InputTraits all;
  add_traits(*script, script->setup, draws, all);
  add_setup_traits(*script, script->setup, draws, all);
  add_traits(*script, script->last, draws, all);
  return all;
}

}  // namespace heapsum::drivers
