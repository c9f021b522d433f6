// SPDX-License-Identifier: Apache-2.0
// A defect as a part of a JSON document.
#pragma once

#include <nlohmann/json.hpp>

#include <heapsum/findings/check.hpp>

namespace heapsum::report {

nlohmann::json to_json(const Defect& d);

}  // namespace heapsum::report
