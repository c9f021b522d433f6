// SPDX-License-Identifier: Apache-2.0
// The Java methods behind those of a lowered program, and the classes whose models lose state.
#pragma once

#include <map>
#include <string>
#include <string_view>

#include <heapsum/lower/demand.hpp>

namespace heapsum::lower {

/// A Java method. Its lowered body is its bytecode or a model.
struct MethodOrigin {
  std::string owner, name, descriptor;
};

struct WithOrigins {
  Lowered lowered;
  std::map<syntax::MethodId, MethodOrigin> origins;
  Deferred deferred;
};

/// Does what `lower_on_demand` does, but defers only methods of the JDK. Requires `start.facts`.
Result<WithOrigins, std::string> lower_with_origins(classfile::ClassPath& classes,
                                                    const Start& start, const Demand& demand);

/// Returns the label of the lowered block that begins at the instruction.
std::string block_label(classfile::Pc pc);

/// A model constructs objects of the class, and does not declare that it keeps their state. Two of them may have equal
/// fields and still differ on a JVM.
bool model_loses_state(std::string_view internal_name);

/// The static field of this lowered name says whether the interrupt flag has changed.
bool is_interrupt_flag(std::string_view field);

}  // namespace heapsum::lower
