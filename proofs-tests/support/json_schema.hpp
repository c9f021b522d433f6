// SPDX-License-Identifier: Apache-2.0
// A JSON schema of ours, from docs/, and what a document has wrong by it. The schemas let a later release add keys; here a
// key that they do not name is wrong, so that all of our output is documented.
#pragma once

#include <stdexcept>
#include <string>
#include <utility>

#include <nlohmann/json.hpp>

#include "tool_run.hpp"

namespace heapsum::testing {

class JsonSchema {
 public:
  explicit JsonSchema(std::string name) : name_(std::move(name)) {}
  /// What is wrong with a document; empty: nothing.
  std::string complaint(const nlohmann::json& document) {
    const ScratchFile file(document.dump(), ".json");
    const ToolRun run =
        shell("python3 proofs-tests/support/validate.py docs/" + name_ + " " + file.name());
    if (run.exit_code != 0) throw std::runtime_error("the validator failed: " + run.err);
    return run.out;
  }

 private:
  std::string name_;
};

}  // namespace heapsum::testing
