// SPDX-License-Identifier: Apache-2.0
// Asks the provers what one method of a container does to its entries.
#pragma once

#include <heapsum/task/task.hpp>

#include "storage.hpp"

namespace heapsum::check {

struct ContainerClass {
  std::vector<ClassMember> members{};
  std::optional<EntryStorage> storage{};
};

/// Requires: the method has a role, and the entries of its class are plain.
contents::Answer answer_for(const ClassMember& member, const ContainerClass& of,
                            const task::Settings& settings, task::Deadline end);

}  // namespace heapsum::check
