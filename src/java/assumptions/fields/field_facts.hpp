// SPDX-License-Identifier: Apache-2.0
// Facts about a private or final field that follow from its assignments: nullness, classes, lengths and separation.
#pragma once

#include <heapsum/assumptions/facts.hpp>

#include "escape/escape.hpp"

namespace heapsum::assumptions {

FieldFacts field_facts(OwnCode& code, Escape& escape, const FieldPlace& field,
                       const std::set<SiteId>& unmodelled);

/// The field is not null once its constructor or its class's initialiser has returned.
bool is_never_null(OwnCode& code, const FieldPlace& field);
Lambda described(const OwnLambda& lambda);

}  // namespace heapsum::assumptions
