// SPDX-License-Identifier: Apache-2.0
// SHA-256 of a sequence of strings. Different sequences differ also where their concatenations are equal.
#pragma once

#include <cstddef>
#include <memory>
#include <string>
#include <string_view>

#include <openssl/evp.h>

namespace heapsum::jvm {

class Digest {
 public:
  static constexpr std::size_t kDigits = 64;

  Digest();
  Digest& add(std::string_view bytes);
  /// Ends the sequence and returns kDigits hexadecimal digits; an empty string if the library failed.
  [[nodiscard]] std::string finish();

 private:
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context_;
  bool is_good_;
};

}  // namespace heapsum::jvm
