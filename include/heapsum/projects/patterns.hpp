// SPDX-License-Identifier: Apache-2.0
// Finds the patterns of --include and --exclude that match nothing, and suggests what was meant.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::programs {

class Selection;

/// The classes among which patterns choose, by internal name.
struct PatternScope {
  classfile::ClassPath& classes;
  std::vector<std::string> names;
};

/// Returns an error, ready to print, for the first pattern that matches no class and no member that one declares; or an empty
/// string. `may_match_unread` gets the selection of one pattern.
std::string unmatched_inclusion(const std::vector<std::string>& patterns, const PatternScope& scope,
                                const std::function<bool(const Selection&)>& may_match_unread);

/// Returns a warning, ready to print, for each pattern that matches no class and no member that one declares or inherits.
std::string unmatched_exclusions(const std::vector<std::string>& patterns,
                                 const std::vector<PatternScope>& scopes);

}  // namespace heapsum::programs
