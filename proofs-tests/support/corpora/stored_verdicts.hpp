// SPDX-License-Identifier: Apache-2.0
// The stored verdicts of the Java corpora: proofs-tests/java/CORPUS/verdicts.tsv has a row for each method.
// `./dev test --accept` rewrites the rows, and the figures in the docs are computed from them.
#pragma once

#include <string>

#include <nlohmann/json.hpp>

namespace heapsum::testing {

/// Expects that a JSON report of `check` has exactly the stored rows of `file`, a source of a corpus relative to the root.
/// With HEAPSUM_ACCEPT in the environment, it stores the report's rows instead.
void expect_stored_verdicts(const std::string& file, const nlohmann::json& report);

}  // namespace heapsum::testing
