// SPDX-License-Identifier: Apache-2.0
// What --help and -h print: a page in lines that fit a terminal.
#pragma once

#include <string>

#include "page.hpp"

namespace heapsum::options {

std::string help(const Page& page);
/// Returns the usual options and two examples, in at most 24 lines.
std::string short_help(const Page& page);

}  // namespace heapsum::options
