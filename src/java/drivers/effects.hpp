// SPDX-License-Identifier: Apache-2.0
// An estimate of the fields that a method reads and changes. It only chooses the calls that a driver tries, so it need not be
// exact.
#pragma once

#include <map>
#include <set>
#include <string_view>

#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

struct FieldUse {
  std::set<std::string_view> reads{}, writes{};  // by name
  bool calls_abstract = false;                   // so it may read any field
  bool expects_cycles = false;                   // it keeps track of what it has visited
  bool changes_container = false;                // an array or an object of the JDK
};

class FieldUses {
 public:
  explicit FieldUses(Api& api) : api_(api) {}

  /// Includes the methods that it calls, the nearest first and up to a limit.
  const FieldUse& of(const classfile::ClassFile& c, const classfile::Method& m);

 private:
  Api& api_;
  std::map<const classfile::Method*, FieldUse> known_{};
};

}  // namespace heapsum::drivers
