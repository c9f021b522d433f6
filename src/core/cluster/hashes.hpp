// SPDX-License-Identifier: Apache-2.0
// Checksums against damage, and digests that identify content.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <heapsum/cluster/digest.hpp>

namespace heapsum::cluster {

std::uint32_t checksum_of(std::string_view bytes);

/// Returns four bytes, the lowest first.
std::string word_bytes(std::uint32_t word);
/// Requires four bytes.
std::uint32_t word_in(std::string_view bytes);

}  // namespace heapsum::cluster
