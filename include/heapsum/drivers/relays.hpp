// SPDX-License-Identifier: Apache-2.0
// A relay is a generated method that gets a function or a stream from the program, and uses it through its interface. Its
// parameters are all operands of both calls, so a check of the relay covers each such use.
#pragma once

#include <optional>
#include <string>

#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

/// Returns the bytes of a class whose only method is the relay. There is none unless the producer yields a comparator, a function
/// of java.util.function, a stream, or a collection that may keep a comparator.
std::optional<std::string> relay_class(Api& api, const Producer& producer, const std::string& name);

}  // namespace heapsum::drivers
