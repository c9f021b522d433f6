// SPDX-License-Identifier: Apache-2.0
// Where the values come from that one call stores, compares and returns. The analysis ignores the order of statements, and which
// object holds a field. Fields have their names in the source, so that the flows of different programs can be compared.
#pragma once

#include <compare>
#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>

#include <heapsum/programs/target.hpp>
#include <heapsum/syntax/fields.hpp>

namespace heapsum::check {

/// A field of the user's code, or the cells of the array in such a field.
struct DataField {
  enum class Of : std::uint8_t { receiver, cells, other };  // static fields count as the receiver's
  Of of = Of::other;
  std::string owner{}, name{};
  /// The highest of the user's classes above its owner, and above its type. Two fields of one node have the same `family`.
  std::string family{}, family_of_type{};
  bool is_floating = false;

  [[nodiscard]] bool is_link() const { return family == family_of_type; }
  bool operator==(const DataField& other) const { return std::is_eq(*this <=> other); }
  std::strong_ordering operator<=>(const DataField& other) const {
    return std::forward_as_tuple(of == Of::cells, owner, name) <=>
           std::forward_as_tuple(other.of == Of::cells, other.owner, other.name);
  }
};

struct DataSource {
  /// `other` is the receiver, or what comes out of a library or of an array that no field holds.
  enum class Kind : std::uint8_t { parameter, field, null, constant, allocation, other };
  Kind kind;
  std::size_t parameter = 0;  // the first is 0
  DataField field{};
  auto operator<=>(const DataSource&) const = default;
};
using DataSources = std::set<DataSource>;

struct DataFlows {
  std::map<DataField, DataSources> stored{};
  std::map<DataField, DataSources> stored_in_old{};  // in objects that the call may not have made
  std::map<DataSource, DataSources> compared{};
  DataSources result{};
  DataSources lengths{};  // of new arrays
  bool may_throw = false;
  std::set<DataField> checked{};  // the invariant reads these
};

/// Requires: the method has the parameters of the user's method, as an entry does.
DataFlows flows_of(const programs::Target& target, syntax::MethodId method);

/// Returns nothing for a field that the user's source lacks.
std::optional<DataField> data_field(const programs::Target& target, const syntax::FieldOf& f);

}  // namespace heapsum::check
