// SPDX-License-Identifier: Apache-2.0
#include "grounds/grounds.hpp"

namespace heapsum::report {

nlohmann::json to_json(const StateSearch& s) {
  nlohmann::json result = {{"class", s.of},
                           {"nodes", s.nodes},
                           {"states", s.states},
                           {"left_out", s.left_out},
                           {"sentence", s.sentence}};
  if (s.unmet) result["unmet_rule"] = static_cast<int>(*s.unmet) + 1;
  if (s.covered)
    result["covered"] = {{"members", s.covered->members},
                         {"of", s.covered->of},
                         {"nodes", s.covered->nodes},
                         {"sentence", s.covered->sentence}};
  if (!s.to_exclude.empty()) result["to_exclude"] = s.to_exclude;
  if (s.is_out_of_scope) result["out_of_scope"] = true;
  return result;
}

}  // namespace heapsum::report
