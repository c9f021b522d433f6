// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cluster/message.hpp>

#include <fmt/format.h>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/cluster/link.hpp>

#include "hashes.hpp"

namespace heapsum::cluster {

namespace {

constexpr std::size_t kMessageHead = 8;

std::string too_large(std::size_t bytes) {
  return fmt::format("has {} bytes, and the limit is {}", bytes, kMostMessageBytes);
}

}  // namespace

Result<std::string, std::string> bytes_of(const Message& message) {
  const std::string body = encoded(message);
  if (kMessageHead + body.size() > kMostMessageBytes) return Failure{too_large(body.size())};
  return word_bytes(kMessageVersion) + word_bytes(checksum_of(body)) + body;
}

Result<Message, std::string> message_in(std::string_view bytes) {
  if (bytes.size() > kMostMessageBytes) return Failure{too_large(bytes.size())};
  if (bytes.size() < kMessageHead) return Failure{std::string("is too short")};
  if (word_in(bytes) != kMessageVersion)
    return Failure{fmt::format("has version {}, and this heapsum reads version {}", word_in(bytes),
                               kMessageVersion)};
  const std::string_view body = bytes.substr(kMessageHead);
  if (word_in(bytes.substr(4)) != checksum_of(body))
    return Failure{std::string("has a wrong checksum")};
  try {
    return decoded<Message>(body);
  } catch (const cereal::Exception& wrong) {
    return Failure{fmt::format("is malformed: {}", wrong.what())};
  }
}

}  // namespace heapsum::cluster
