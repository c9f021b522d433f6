// SPDX-License-Identifier: Apache-2.0
// Sorts the failures of Java methods into bugs, rejected arguments, null arguments and unreached states (docs/scan.md).
#pragma once

#include <functional>
#include <memory>
#include <string>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/callers/refusals.hpp>
#include <heapsum/classfile/class_path.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::blame {

/// Several threads may use it at once.
class Labeller {
 public:
  /// Returns the path of a class's source. The file need not exist.
  using Sources = std::function<std::string(const std::string& internal_name)>;

  /// `classes` must outlive it.
  Labeller(classfile::ClassPath& classes, Sources sources, std::string encoding);
  /// The project must outlive it.
  explicit Labeller(const programs::Project& project);
  Labeller(const Labeller&) = delete;
  Labeller& operator=(const Labeller&) = delete;
  ~Labeller();

  /// Sets the label of a defect that has a cause. One that would be a bug if calls led to it is an unreached state.
  void label(report::Defect& defect) const;
  [[nodiscard]] callers::Throw::By thrower_of(const report::Cause& cause) const;
  /// Returns the field whose value made the operation fail, as "p/C.next"; empty unless there is just one.
  [[nodiscard]] std::string field_behind(const report::Cause& cause) const;
  /// Returns the parameters of the outermost call that the failing operand may come from.
  [[nodiscard]] analysis::Parameters parameters_behind(const report::Cause& cause) const;
  /// `throws` or `@throws` names the exception.
  [[nodiscard]] bool is_documented(const report::Cause& cause) const;
  /// An iterator in a plain loop rejects its data, by a documented throw of its own.
  [[nodiscard]] bool rejects_data(const report::Cause& cause) const;
  [[nodiscard]] bool has_source(const report::Cause::Frame& frame) const;
  /// An annotation or comment silences the line of the defect, or of a call that leads there.
  [[nodiscard]] bool is_suppressed(const report::Cause& cause) const;
  /// Returns null if the class or the method is not found.
  [[nodiscard]] const classfile::Method* method_of(const report::Cause::Frame& frame) const;
  [[nodiscard]] classfile::ClassPath& classes() const;

 private:
  class Code;
  class Rules;

  std::unique_ptr<Code> code_;
};

}  // namespace heapsum::blame
