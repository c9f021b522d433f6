// SPDX-License-Identifier: Apache-2.0
// The outputs that are not plain reports, each with the sign by which a later run knows it. Every release has written that sign.
#pragma once

#include <heapsum/base/replacing.hpp>

namespace heapsum::cli {

OutputKind baseline_output();
OutputKind certificate_output();
/// The Javalite of `lower`.
OutputKind lowered_output();
/// The JML of `contract`.
OutputKind contract_output();
/// The program on which `diff --random` has found a disagreement.
OutputKind disagreement_output();

}  // namespace heapsum::cli
