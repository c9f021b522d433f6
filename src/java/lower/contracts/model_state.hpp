// SPDX-License-Identifier: Apache-2.0
// A frame is about the state that a Java program can observe. The JDK has fields that are only caches, and some models keep
// state in ghost fields. models/texts/state.txt declares both.
#pragma once

#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

/// Makes each cache a ghost field, and lets each write of ghost state change a field that frames see.
void show_state_to_frames(const JavaNames& names, syntax::Program& program);

}  // namespace heapsum::lower
