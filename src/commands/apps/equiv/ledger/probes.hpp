// SPDX-License-Identifier: Apache-2.0
// Probes on changed Java code. A probe is a branch on `true`, so a path that runs it has it in its history.
#pragma once

#include <map>
#include <string>

#include <heapsum/classfile/class_file.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

/// A method of a merged class that differs between the versions.
struct ChangedMethod {
  std::string name;  // for people
  const classfile::ClassFile& file;
  const classfile::Method& method;
  syntax::MethodId lowered;
};

/// Puts probes on the method's entry, on the blocks from its first difference to its last, and on the blocks that these
/// branch to. Returns the probes.
std::map<syntax::ExprId, ChangedBlock> add_probes(syntax::Program& program,
                                                  const ChangedMethod& changed);

}  // namespace heapsum::equiv
