// SPDX-License-Identifier: Apache-2.0
// A number takes seven bits a byte, the lowest first. The highest bit of a byte says that another follows.
#include <heapsum/cluster/codec.hpp>

namespace heapsum::cluster {

void Encoder::number(std::uint64_t value) {
  for (; value >= 0x80; value >>= 7U) bytes_ += static_cast<char>(value | 0x80U);
  bytes_ += static_cast<char>(value);
}

void Encoder::string(std::string_view text) {
  std::string shorter;
  for (std::size_t at = 0; !hidden_.empty() && (at = text.find(hidden_)) != std::string_view::npos;
       text.remove_prefix(at + hidden_.size()))
    shorter += text.substr(0, at);
  number(shorter.size() + text.size());
  bytes_.append(shorter).append(text);
}

std::uint64_t Decoder::number() {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64 && !bytes_.empty(); shift += 7) {
    const auto byte = static_cast<unsigned char>(bytes_.front());
    bytes_.remove_prefix(1);
    value |= std::uint64_t{byte & 0x7FU} << shift;
    if (byte < 0x80) return value;
  }
  throw cereal::Exception("a number does not end");
}

std::size_t Decoder::length() {
  const std::uint64_t count = number();
  if (count > bytes_.size()) throw cereal::Exception("a length exceeds the data");
  return count;
}

std::string_view Decoder::string() {
  const std::size_t size = length();
  const std::string_view text = bytes_.substr(0, size);
  bytes_.remove_prefix(size);
  return text;
}

void Decoder::expect_end() const {
  if (!bytes_.empty()) throw cereal::Exception("there are bytes after the data");
}

}  // namespace heapsum::cluster
