// SPDX-License-Identifier: Apache-2.0
// A source language other than Javalite. The core reads its programs through this interface, and knows nothing else of it.
#pragma once

#include <memory>
#include <string>

#include <heapsum/programs/input_files.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

class Language {
 public:
  Language() = default;
  Language(const Language&) = delete;
  Language& operator=(const Language&) = delete;
  virtual ~Language() = default;

  /// True if the name may stand for code of this language, also for a folder or an archive of it.
  [[nodiscard]] virtual bool may_name(const std::string& program) const = 0;
  /// As programs::read.
  [[nodiscard]] virtual Result<Target, std::string> read(const Wanted& wanted,
                                                         double timeout_seconds,
                                                         const Probe& probe) const = 0;
  [[nodiscard]] virtual std::shared_ptr<const report::FrontEnd> front_end(
      const Target& target) const = 0;
  /// True if the contracts in the source are translated too.
  [[nodiscard]] virtual bool reads_contracts(const Wanted& wanted) const = 0;
  [[nodiscard]] virtual InputFiles input_files(const Wanted& wanted) const = 0;
  /// Describes the class library that the program is read with.
  [[nodiscard]] virtual std::string library_of(const Wanted& wanted) const = 0;
};

inline constexpr const char* kHintOfCoreBuild =
    "this build has only run, diff and compare, for Javalite; ./dev build makes the full one";

}  // namespace heapsum::programs
