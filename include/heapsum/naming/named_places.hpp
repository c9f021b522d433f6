// SPDX-License-Identifier: Apache-2.0
// The source locations of a program, for the commands that know both Java and Javalite.
#pragma once

#include <optional>
#include <set>
#include <string>

#include <heapsum/naming/java_view.hpp>
#include <heapsum/report/describe.hpp>

namespace heapsum::report {

/// Describes an expression of a program of any language, by the spelling of its names.
PlaceInSource describe(const syntax::Program& program, syntax::ExprId where);

class NamedPlaces : public DescribedPlaces {
 public:
  /// The program and its names must outlive them. `libraries`: as JavaView takes them.
  NamedPlaces(const syntax::Program& program, const std::optional<lower::JavaNames>& names,
              std::set<std::string> libraries = {});

  /// Returns null for a program of Javalite.
  [[nodiscard]] const JavaView* java() const { return java_; }

 private:
  const JavaView* java_ = nullptr;
};

}  // namespace heapsum::report
