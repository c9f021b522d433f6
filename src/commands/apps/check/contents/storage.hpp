// SPDX-License-Identifier: Apache-2.0
// Decides where a class keeps its entries, and whether its nodes or cells are plainly what callers take for its contents.
//
// A statement about nodes is true whatever this decides. But it would mislead if a node could be a tombstone, stand for several
// copies or have further data, or if the receiver kept an entry of its own.
#pragma once

#include <heapsum/contents/question.hpp>

#include "members.hpp"

namespace heapsum::check {

struct EntryStorage {
  DataField key{};
  std::optional<DataField> value{};
  std::set<DataField> derived{};
  std::set<DataField>
      changing{};  // the key and the value, if they are in cells or a method overwrites them
  bool is_value_compared_with_null = false;
  std::string why_not_plain{};  // empty: they are

  /// The call may write an entry, or what the invariant reads, in an object that exists already.
  [[nodiscard]] bool is_changed_by(const DataFlows& flows) const;
};

/// Returns nothing if the class is no container, since it stores no element in a node or in an array.
std::optional<EntryStorage> storage_of(const std::vector<ClassMember>& members);

/// Declares the fields of an entry that the program lacks. A method that forgets to copy a value has no such field.
std::optional<contents::Entries> entries_in(programs::Target& target, const EntryStorage& storage);

/// The same for `changing`. The field of an array stands for its cells.
std::set<syntax::FieldOf> changing_entries_in(programs::Target& target,
                                              const EntryStorage& storage);

}  // namespace heapsum::check
