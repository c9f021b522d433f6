// SPDX-License-Identifier: Apache-2.0
#include "digest.hpp"

#include <array>
#include <cstdint>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::jvm {

Digest::Digest()
    : context_(EVP_MD_CTX_new(), &EVP_MD_CTX_free),
      is_good_(context_ && EVP_DigestInit_ex(context_.get(), EVP_sha256(), nullptr) == 1) {}

Digest& Digest::add(std::string_view bytes) {
  const std::uint64_t size = bytes.size();
  is_good_ = is_good_ && EVP_DigestUpdate(context_.get(), &size, sizeof size) == 1 &&
             EVP_DigestUpdate(context_.get(), bytes.data(), bytes.size()) == 1;
  return *this;
}

std::string Digest::finish() {
  std::array<unsigned char, kDigits / 2> bytes{};
  if (!is_good_ || EVP_DigestFinal_ex(context_.get(), bytes.data(), nullptr) != 1) return {};
  return fmt::format("{:02x}", fmt::join(bytes, ""));
}

}  // namespace heapsum::jvm
