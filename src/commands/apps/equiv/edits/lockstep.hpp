// SPDX-License-Identifier: Apache-2.0
// Proves that two bodies perform the same operations on the same values in the same order, by a bisimulation of their cursors.
//
// The proof needs no bounds, models or facts about inputs. It says nothing about the methods that both bodies call.
#pragma once

#include "java/version.hpp"

namespace heapsum::equiv {

bool runs_in_lockstep(const ClassFiles& files, const MemberName& method);

/// Only one version has the method, and no call of the other version can select it. So only edited code calls it.
bool is_one_sided_helper(const ClassFiles& files, const MemberName& method);

}  // namespace heapsum::equiv
