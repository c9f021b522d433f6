// SPDX-License-Identifier: Apache-2.0
// All that a caller can use if it starts with one class, and goes on with the objects that its calls take and return.
#pragma once

#include <cstddef>
#include <map>
#include <set>
#include <string>

#include <heapsum/callers/api.hpp>

namespace heapsum::callers {

/// Of the program, nearest to the class first.
inline constexpr std::size_t kMostTypes = 256;

/// A member is "p/C.m(I)V" or "p/C.field", where p/C is the type through which the caller uses it.
struct Members {
  /// By each type that the caller can name: the members of its objects. The class itself also has its constructors and static members.
  std::map<std::string, std::set<std::string>> of_types{};
  /// By type: the constructors, static methods and static fields that yield it, from any file. The class itself may need
  /// instance methods of other classes.
  std::map<std::string, std::set<std::string>> producers{};
  bool is_cut = false;  // there are more than kMostTypes types
};

/// The caller is in the package of the class. It calls no helper of the public methods, whose preconditions it does not know.
Members members_around(Api& api, const std::string& of_class);

}  // namespace heapsum::callers
