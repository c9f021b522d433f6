// SPDX-License-Identifier: Apache-2.0
#include "hashes.hpp"

#include <new>

#include <openssl/evp.h>
#include <zlib.h>
#include <boost/endian/conversion.hpp>

namespace heapsum::cluster {

std::uint32_t checksum_of(std::string_view bytes) {
  return static_cast<std::uint32_t>(
      crc32_z(0, reinterpret_cast<const Bytef*>(bytes.data()), bytes.size()));
}

std::string digest_of(std::string_view bytes) {
  std::string digest(32, '\0');
  if (EVP_Digest(bytes.data(), bytes.size(), reinterpret_cast<unsigned char*>(digest.data()),
                 nullptr, EVP_sha256(), nullptr) != 1)
    throw std::bad_alloc();
  return digest;
}

std::string word_bytes(std::uint32_t word) {
  std::string bytes(4, '\0');
  boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(bytes.data()), word);
  return bytes;
}

std::uint32_t word_in(std::string_view bytes) {
  return boost::endian::load_little_u32(reinterpret_cast<const unsigned char*>(bytes.data()));
}

}  // namespace heapsum::cluster
