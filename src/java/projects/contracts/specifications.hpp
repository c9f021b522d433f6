// SPDX-License-Identifier: Apache-2.0
// Contracts of classes without source: p/C.jml beside the class path is about the class p.C (docs/reference/jml.md).
#pragma once

#include <string>
#include <vector>

#include "contracts.hpp"

namespace heapsum::programs {

/// The files about the program's own classes and about the classes that these name. Each of their classes is written below `folder`
/// with its contracts in it; those of the runtime below classfile::kRuntimePatch there. Errors are ready to print.
Result<std::vector<Contracted>, std::string> specifications(const Wanted& wanted,
                                                            const std::vector<std::string>& own,
                                                            classfile::ClassPath& classes,
                                                            const std::string& class_path,
                                                            const std::string& folder);

/// The methods, "p.C.m", that are invariants of what the entry is given, as far as the file says them. The entry is of another file.
std::vector<std::string> invariants_of_arguments(const Contracted& specification,
                                                 const classfile::Method& entry,
                                                 classfile::ClassPath& classes);

}  // namespace heapsum::programs
