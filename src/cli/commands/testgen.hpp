// SPDX-License-Identifier: Apache-2.0
#pragma once

#include <heapsum/options/options.hpp>

namespace heapsum::cli {

int run_testgen(const options::Testgen& given);

/// heapsum weave: the classes that tests of contracts run. The exit code.
int run_weave(const options::Weave& options);

}  // namespace heapsum::cli
