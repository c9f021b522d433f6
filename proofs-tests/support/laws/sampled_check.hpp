// SPDX-License-Identifier: Apache-2.0
// rc::check for a costly property: its number of cases follows samples.hpp, and their sizes cover the usual range.
#pragma once

#include <iostream>

#include <rapidcheck.h>

#include "../samples.hpp"

namespace heapsum::testing {

template <typename Property>
bool sampled_check(const Property& property) {
  rc::detail::TestParams params = rc::detail::configuration().testParams;
  params.maxSuccess = sampled(params.maxSuccess);
  const auto result = rc::detail::checkTestable(property, rc::detail::TestMetadata{}, params);
  rc::detail::printResultMessage(result, std::cerr);
  std::cerr << '\n';
  return result.template is<rc::detail::SuccessResult>();
}

}  // namespace heapsum::testing
