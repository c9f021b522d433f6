// SPDX-License-Identifier: Apache-2.0
// Finds the parameters that become the length of a new array. A caller who passes a negative or huge one has found no bug.
#pragma once

#include <map>
#include <set>
#include <utility>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

class SizeParameters {
 public:
  explicit SizeParameters(Api& api) : api_(api) {}

  /// Follows a parameter through arithmetic with constants, the fields of its class, and `calls` nested calls.
  analysis::Parameters of(const classfile::ClassFile& c, const classfile::Method& m,
                          unsigned calls = 3);

 private:
  std::vector<analysis::ValueOrigin> passed_sizes(
      const classfile::MethodRef& callee, const std::vector<analysis::ValueOrigin>& arguments,
      unsigned calls);
  const std::set<std::string_view>& fields_of(const classfile::ClassFile& c);

  Api& api_;
  std::map<std::pair<const classfile::Method*, unsigned>, analysis::Parameters> known_{};
  std::map<const classfile::ClassFile*, std::set<std::string_view>> fields_{};
};

}  // namespace heapsum::drivers
