// SPDX-License-Identifier: Apache-2.0
#include "packed.hpp"

#include <openssl/evp.h>
#include <zlib.h>

#include <heapsum/base/check.hpp>
#include <heapsum/base/unicode.hpp>

namespace heapsum::report {

namespace {

constexpr int kEffort = 5;  // of 9: beyond, a page is hardly smaller

std::string deflated(std::string_view text) {
  uLongf size = compressBound(static_cast<uLong>(text.size()));
  std::string made(size, '\0');
  // A string's bytes are what zlib calls Bytef.
  const int status = compress2(reinterpret_cast<Bytef*>(made.data()), &size,
                               reinterpret_cast<const Bytef*>(text.data()),
                               static_cast<uLong>(text.size()), kEffort);
  HS_CHECK(status == Z_OK);
  made.resize(size);
  return made;
}

std::string base64(std::string_view bytes) {
  std::string text((bytes.size() + 2) / 3 * 4 + 1, '\0');  // with the zero that ends it
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(text.data()),
                  reinterpret_cast<const unsigned char*>(bytes.data()),
                  static_cast<int>(bytes.size()));
  text.pop_back();
  return text;
}

}  // namespace

std::string as_letters(const std::vector<std::size_t>& numbers) {
  constexpr std::size_t kFirst = 0x100, kHalves = 0xD800, kAfterHalves = 0xE000;
  std::string letters;
  for (const std::size_t number : numbers) {
    const std::size_t c = number + kFirst;
    append_utf8(static_cast<char32_t>(c < kHalves ? c : c + kAfterHalves - kHalves), letters);
  }
  return letters;
}

std::string packed(std::string_view text) { return base64(deflated(text)); }

}  // namespace heapsum::report
