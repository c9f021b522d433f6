// SPDX-License-Identifier: Apache-2.0
// Plain data as bytes, for messages and checkpoints: two archives for cereal, and a rule for all aggregates.
//
//   const std::string bytes = cluster::encoded(value);
//   const auto again = cluster::decoded<Value>(bytes);
//
// Fields have no names, so only the same build can read the bytes. Decoding checks each length against the bytes that are left,
// and throws cereal::Exception.
#pragma once

#include <bit>
#include <concepts>
#include <cstdint>
#include <string>
#include <string_view>
#include <type_traits>

#include <boost/preprocessor/repetition/enum_params.hpp>
#include <boost/preprocessor/repetition/repeat_from_to.hpp>
#include <cereal/cereal.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/optional.hpp>
#include <cereal/types/set.hpp>
#include <cereal/types/tuple.hpp>
#include <cereal/types/utility.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>

#include <heapsum/base/id.hpp>

namespace heapsum::cluster {

class Encoder : public cereal::OutputArchive<Encoder, cereal::AllowEmptyClassElision> {
 public:
  /// `hidden` is cut out of every string.
  explicit Encoder(std::string_view hidden = {}) : OutputArchive(this), hidden_(hidden) {}

  void number(std::uint64_t value);
  void string(std::string_view text);
  std::string take() { return std::move(bytes_); }

 private:
  std::string_view hidden_;
  std::string bytes_{};
};

class Decoder : public cereal::InputArchive<Decoder, cereal::AllowEmptyClassElision> {
 public:
  explicit Decoder(std::string_view bytes) : InputArchive(this), bytes_(bytes) {}

  std::uint64_t number();
  /// Reads the number of elements that follow, each of at least a byte.
  std::size_t length();
  std::string_view string();
  void expect_end() const;

 private:
  std::string_view bytes_;
};

template <typename A>
concept Archive = std::same_as<A, Encoder> || std::same_as<A, Decoder>;

template <std::integral T>
void save(Encoder& to, const T& value) {
  to.number(static_cast<std::uint64_t>(value));
}
template <std::integral T>
void load(Decoder& from, T& value) {
  const std::uint64_t read = from.number();
  value = static_cast<T>(read);
  if (static_cast<std::uint64_t>(value) != read) throw cereal::Exception("a number is too large");
}
template <std::same_as<double> T>
void save(Encoder& to, const T& value) {
  to.number(std::bit_cast<std::uint64_t>(value));
}
template <std::same_as<double> T>
void load(Decoder& from, T& value) {
  value = std::bit_cast<double>(from.number());
}
template <std::same_as<std::string> T>
void save(Encoder& to, const T& text) {
  to.string(text);
}
template <std::same_as<std::string> T>
void load(Decoder& from, T& text) {
  text = from.string();
}
template <typename T>
void save(Encoder& to, const cereal::SizeTag<T>& tag) {
  to.number(tag.size);
}
template <typename T>
void load(Decoder& from, cereal::SizeTag<T>& tag) {
  tag.size = from.length();
}
template <Archive A, typename T>
void serialize(A& archive, cereal::NameValuePair<T>& pair) {
  archive(pair.value);
}
template <Archive A, typename Tag>
void serialize(A& archive, Id<Tag>& id) {
  archive(id.value);
}

struct AnyField {
  template <typename T>
  operator T() const;
};

template <typename T, typename... Fields>
constexpr std::size_t count_fields() {
  if constexpr (requires { T{Fields{}..., AnyField{}}; })
    return count_fields<T, Fields..., AnyField>();
  else
    return sizeof...(Fields);
}

/// Covers every field, so that a new one cannot be forgotten.
template <Archive A, typename T>
requires std::is_aggregate_v<T>
void serialize([[maybe_unused]] A& archive, [[maybe_unused]] T& value) {
  constexpr std::size_t kFields = count_fields<T>();
  static_assert(kFields < 32);
#define HS_WITH_FIELDS(z, n, unused)            \
  if constexpr (kFields == (n)) {               \
    auto& [BOOST_PP_ENUM_PARAMS(n, f)] = value; \
    archive(BOOST_PP_ENUM_PARAMS(n, f));        \
  }
  BOOST_PP_REPEAT_FROM_TO(1, 32, HS_WITH_FIELDS, ~)
#undef HS_WITH_FIELDS
}

}  // namespace heapsum::cluster

CEREAL_SETUP_ARCHIVE_TRAITS(heapsum::cluster::Decoder, heapsum::cluster::Encoder)

namespace heapsum::cluster {

template <typename T>
std::string encoded(const T& value, std::string_view hidden = {}) {
  Encoder encoder(hidden);
  encoder(value);
  return encoder.take();
}

template <typename T>
T decoded(std::string_view bytes) {
  T value{};
  Decoder decoder(bytes);
  decoder(value);
  decoder.expect_end();
  return value;
}

}  // namespace heapsum::cluster
