// SPDX-License-Identifier: Apache-2.0
// The most convincing failure at each source location, as a scan finds them.
#pragma once

#include <map>
#include <set>
#include <string>
#include <tuple>

#include <heapsum/blame/labels.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/findings/scan.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::scan {

/// File, line, kind of failure and expression. A failure that only a JVM has run has no expression.
using Location = std::tuple<std::string, std::uint32_t, std::string, std::string>;

/// A failure of calls has the traits of their values, and one on a symbolic input has none.
struct Failed {
  report::Defect defect{};
  std::optional<drivers::InputTraits> traits{};
  jvm::Draws draws{};  // on which a fuzzer reproduces it
  bool needs_particular_values = false;
  std::string subject{};            // as in jvm::FailedRun
  std::vector<std::string> test{};  // the statements of its JUnit test, if people see others
};

/// The place of a finding among those of its label.
enum class Rank : std::uint8_t { by_input, late };

/// Several threads may call the const methods at once, while no thread adds.
class Collection {
 public:
  explicit Collection(const programs::Project& project);

  [[nodiscard]] std::set<Location> bugs() const;
  [[nodiscard]] bool has_bug(const Location& at) const;

  /// Returns the finding as it is kept; null if the defect is not the project's, or its location has a better one.
  const report::Defect* add(Failed failed, const programs::Entry& entry,
                            Rank rank = Rank::by_input);
  void add_unconfirmed(report::Defect defect);
  /// Returns the location if the defect would be a bug once calls lead to it.
  [[nodiscard]] std::optional<Location> suspect(report::Defect defect) const;

  void move_into(report::ScanFindings& found, const std::set<std::string>& baseline) &&;
  /// Sets `fingerprint` and `is_known` of labelled defects, which are in the order of their source locations.
  void mark_known(const std::vector<report::Defect*>& defects,
                  const std::set<std::string>& baseline) const;

  /// Labels the defect and gives it the project's path.
  [[nodiscard]] std::optional<Location> place(report::Defect& defect) const;
  [[nodiscard]] bool is_bug(Failed failed) const;
  [[nodiscard]] bool has_source(const report::Defect& placed) const;
  [[nodiscard]] classfile::ClassPath& classes() const { return project_.class_path(); }
  [[nodiscard]] const blame::Labeller& labeller() const { return labeller_; }

 private:
  /// Labels it by its input too.
  [[nodiscard]] std::optional<Location> place(Failed& failed) const;
  void join_duplicates();
  [[nodiscard]] std::string method_key(const report::Defect& defect) const;
  [[nodiscard]] std::string group_of(const report::Defect& defect) const;

  const programs::Project& project_;
  blame::Labeller labeller_;
  std::map<Location, report::ScanFinding> findings_{};
  std::set<Location> suppressed_{}, unconfirmed_{};
};

}  // namespace heapsum::scan
