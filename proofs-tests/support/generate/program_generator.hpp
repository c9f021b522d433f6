// SPDX-License-Identifier: Apache-2.0
// The product's random programs, as a RapidCheck generator.
#pragma once

#include <rapidcheck.h>

#include <heapsum/generate/programs.hpp>

namespace heapsum::testing {

using generate::Choices;
using generate::heap_vocabulary;
using generate::make_program;
using generate::Vocabulary;

rc::Gen<syntax::Program> programs(const Vocabulary& vocabulary = {});

}  // namespace heapsum::testing
