// SPDX-License-Identifier: Apache-2.0
// Follows a container of the input forwards, with its declared type, to the elements that the code takes from it.
#pragma once

#include "stored.hpp"
#include "views.hpp"

namespace heapsum::assumptions {

/// False if the readers do with the field's unmodelled objects only what a usual collection does in the same way.
bool may_notice_unmodelled(OwnCode& code, Escape& escape, const FieldPlace& field,
                           const Stored& stored, const Readers& readers);

/// Calls of the JDK whose receiver is a usual container of this type.
struct ContainerCalls {
  GenericType type;
  std::vector<At> all{};
};

/// The same for the unmodelled elements of a container, and what the readers do with the results of these calls.
bool may_notice_elements(OwnCode& code, Escape& escape, const ContainerCalls& calls,
                         const Stored& stored, const Readers& readers);

/// Returns the type of the element or view that a call on a container gives; nothing for any other call.
std::optional<GenericType> taken_type(const GenericType& from, const classfile::MethodRef& ref);

/// Returns the instructions that read an element as the caller has passed it, each with the class that the signature gives it.
/// Raw types leave no trace in bytecode, so there are none if the method may store an element.
std::map<classfile::Pc, std::string> declared_reads(OwnCode& code, const OwnMethod& entry);

}  // namespace heapsum::assumptions
