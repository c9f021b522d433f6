// SPDX-License-Identifier: Apache-2.0
#include "variation.hpp"

#include <array>
#include <bit>
#include <limits>
#include <set>

#include <heapsum/projects/targets.hpp>

namespace heapsum::task {

using semantics::InputHeap;
using semantics::InputValue;
using semantics::ObjectIndex;

Variation::Variation(const Task& task)
    : task_(task), program_(task.program()), view_(program_, *java_of(task.target)) {
  std::set<std::int64_t> integers, decimals;
  for (std::size_t at = 0; at < program_.exprs.size(); ++at) {
    const auto* whole = std::get_if<syntax::Integer>(&program_.exprs[at].node);
    const auto* real = std::get_if<syntax::Decimal>(&program_.exprs[at].node);
    if ((whole == nullptr && real == nullptr) || !view_.is_users(syntax::ExprId(at))) continue;
    if (whole != nullptr)
      integers.insert(whole->value);
    else if (java::kind_of(program_.exprs[at].type.kind) == classfile::TypeKind::double_)
      decimals.insert(real->bits);
    else
      decimals.insert(std::bit_cast<std::int64_t>(
          double{std::bit_cast<float>(static_cast<std::uint32_t>(real->bits))}));
  }
  integers_.insert(integers_.end(), integers.begin(), integers.end());
  for (const std::int64_t bits : decimals) decimals_.push_back(std::bit_cast<double>(bits));
}

std::int64_t Variation::integer() {
  constexpr auto kBoundaries = std::to_array<std::int64_t>(
      {-1, 0, 127, 128, 65535, INT32_MIN, INT32_MAX, INT64_MIN, INT64_MAX});
  switch (below(5)) {
    case 0: return one_of(kBoundaries);
    case 1: {
      const auto constant = static_cast<std::uint64_t>(one_of(integers_));
      return static_cast<std::int64_t>(constant + random_() % 3 - 1);
    }
    case 2: return below(2000) - 500;
    default: return below(14) - 3;
  }
}

double Variation::decimal() {
  using Range = std::numeric_limits<double>;
  constexpr std::array kBoundaries{-0.0,
                                   -1.0,
                                   Range::max(),
                                   Range::denorm_min(),
                                   Range::infinity(),
                                   -Range::infinity(),
                                   Range::quiet_NaN()};
  switch (below(6)) {
    case 0: return one_of(kBoundaries);
    case 1: return one_of(decimals_);
    case 2: {
      const double one = one_of(decimals_);
      return (one + one_of(decimals_)) / 2;
    }
    default: return static_cast<double>(below(56) - 16) / 4;
  }
}

std::int64_t Variation::character() {
  constexpr std::string_view kCommon = "aabZ0019 -.,";
  const std::int64_t constant = one_of(integers_);
  return constant >= ' ' && constant <= '~' && below(2) == 0 ? constant
                                                             : std::int64_t{one_of(kCommon)};
}

void Variation::vary(InputValue& value, syntax::Type type) {
  using classfile::TypeKind;
  if (type.is_reference() || below(4) == 0) return;
  switch (java::kind_of(type.kind)) {
    case TypeKind::boolean: value = below(2) == 0; break;
    case TypeKind::char_: value = below(2) == 0 ? character() : integer() & 0xffff; break;
    case TypeKind::byte: value = std::int64_t{static_cast<std::int8_t>(integer())}; break;
    case TypeKind::short_: value = std::int64_t{static_cast<std::int16_t>(integer())}; break;
    case TypeKind::int_: value = std::int64_t{static_cast<std::int32_t>(integer())}; break;
    case TypeKind::long_: value = integer(); break;
    case TypeKind::float_:
      value = std::int64_t{std::bit_cast<std::uint32_t>(static_cast<float>(decimal()))};
      break;
    case TypeKind::double_: value = std::bit_cast<std::int64_t>(decimal()); break;
    case TypeKind::reference: break;
  }
}

bool Variation::is_kind(syntax::ClassId of, java::Layout::Kind kind) const {
  return view_.layout(of) != nullptr && view_.layout(of)->kind == kind;
}

bool Variation::holds_numbers(syntax::ClassId of) const {
  return syntax::is_array(program_, of) && !syntax::element_type(program_, of).is_reference();
}

void Variation::vary_array(InputHeap::Object& array) {
  const syntax::Type element = syntax::element_type(program_, array.of);
  if (array.fields.size() == 1) {
    const std::int64_t length =
        below(std::min(task_.bounds.longest(program_, array.of), task_.bounds.array_length) + 1);
    array.fields.resize(static_cast<std::size_t>(length) + 1, semantics::default_input(element));
    array.fields[0] = length;
  }
  for (std::size_t i = 1; i < array.fields.size(); ++i) vary(array.fields[i], element);
}

/// A string whose other fields have their defaults has a byte for each character.
void Variation::vary_string(std::size_t object, InputHeap& input) {
  const syntax::ClassId of = input.objects[object].of;
  const auto slot = view_.slot(of, view_.layout(of)->content);
  if (!slot || slot->index() >= input.objects[object].fields.size()) return;
  InputHeap::Object plain = semantics::default_object(program_, of);
  InputValue& content = plain.fields[slot->index()] = input.objects[object].fields[slot->index()];
  const auto* held = std::get_if<ObjectIndex>(&content);
  if (plain != input.objects[object] || (held != nullptr && below(3) == 0)) return;
  const syntax::ClassId bytes = syntax::field(program_, of, *slot).type.resolved.of;
  const std::int64_t length = below(task_.bounds.longest(program_, bytes) + 1);
  InputHeap::Object array{bytes, {length}};
  for (std::int64_t i = 0; i < length; ++i) array.fields.emplace_back(character());
  if (held != nullptr) return void(input.objects[held->index()] = std::move(array));
  input.objects[object].fields[slot->index()] = ObjectIndex(input.objects.size());
  input.objects.push_back(std::move(array));
}

/// The fields of the JDK's objects depend on each other.
void Variation::vary_fields(InputHeap::Object& object) {
  using Role = java::JavaField::Role;
  for (std::size_t f = 0; f < object.fields.size(); ++f) {
    const syntax::Field& declared = syntax::field(program_, object.of, syntax::FieldSlot(f));
    if (declared.is_gap() || declared.is_ghost) continue;
    const java::JavaField field = view_.field(object.of, syntax::FieldSlot(f));
    const bool is_free =
        field.role == Role::declared && object.of != program_.statics &&
        (!field.owner.starts_with("java/") || is_kind(object.of, java::Layout::Kind::box));
    if (is_free || field.role == Role::initial_value || view_.is_result_list(object.of))
      vary(object.fields[f], declared.type.resolved);
  }
}

InputHeap Variation::of(InputHeap input) {
  for (std::size_t n = 0; n < input.arguments.size(); ++n) {
    InputValue& argument = input.arguments[n];
    const syntax::Type type = program_[program_.entry].parameters[n].type.resolved;
    vary(argument, type);
    if (std::holds_alternative<semantics::NullValue>(argument) && task_.bounds.k > 0 &&
        task_.bounds.scope.empty() &&
        (holds_numbers(type.of) || is_kind(type.of, java::Layout::Kind::string))) {
      argument = ObjectIndex(input.objects.size());
      input.objects.push_back(semantics::default_object(program_, type.of));
    }
  }
  std::set<InputValue> parts;  // of the JDK's objects
  for (const InputHeap::Object& object : input.objects)
    if (view_.internal_name(object.of).starts_with("java/"))
      parts.insert(object.fields.begin(), object.fields.end());
  for (std::size_t n = 0, count = input.objects.size(); n < count; ++n) {
    const syntax::ClassId of = input.objects[n].of;
    if (is_kind(of, java::Layout::Kind::string))
      vary_string(n, input);
    else if (!syntax::has_length(program_, of))
      vary_fields(input.objects[n]);
    else if (holds_numbers(of) && !parts.contains(ObjectIndex(n)))
      vary_array(input.objects[n]);
  }
  return input;
}

}  // namespace heapsum::task
