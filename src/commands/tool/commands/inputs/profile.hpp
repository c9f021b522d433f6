// SPDX-License-Identifier: Apache-2.0
// The file of --profile.
#pragma once

#include <string>

#include <heapsum/apps/prob/prob.hpp>

namespace heapsum::cli {

/// What the file says of inputs, into the settings; nothing where no file is named. Empty: it is there; else the error, ready to
/// print.
std::string add_profile(const std::string& file, const std::string& encoding, prob::Settings& to);

}  // namespace heapsum::cli
