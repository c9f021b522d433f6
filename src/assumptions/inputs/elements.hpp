// SPDX-License-Identifier: Apache-2.0
// Follows a container of the input forwards, with its declared type, to the elements that the code takes from it.
#pragma once

#include "stored.hpp"

namespace heapsum::assumptions {

/// False if the readers do with the field's unmodelled objects only what a usual collection does in the same way.
bool may_notice_unmodelled(OwnCode& code, Escape& escape, const FieldPlace& field,
                           const Stored& stored, const std::set<const classfile::Method*>& readers);

/// Returns the instructions that read an element as the caller has passed it, each with the class that the signature gives it.
/// Raw types leave no trace in bytecode, so there are none if the method may store an element.
std::map<classfile::Pc, std::string> declared_reads(OwnCode& code, const OwnMethod& entry);

}  // namespace heapsum::assumptions
