// SPDX-License-Identifier: Apache-2.0
// The options of scan and check that choose findings: --show, --fail-on, --baseline and --write-baseline.
#pragma once

#include "shared.hpp"

namespace heapsum::options {

/// `usual` is the option word of the default labels.
void add_label_options(CLI::App& command, Labels& into, const std::string& usual);

}  // namespace heapsum::options
