// SPDX-License-Identifier: Apache-2.0
// Adds statements and slots to a script, and takes back what an option added if that option fails.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "script.hpp"

namespace heapsum::programs {

class ScriptBuilder {
 public:
  /// Adds the statements of one option. Returns false if the option is not possible.
  using Option = std::function<bool()>;

  /// Returns the text of a parameter that no earlier statement of this path uses, as long as the JVM has room for more.
  std::string parameter(const std::string& type);
  std::size_t variable(Slot::Kind kind, const std::string& type);
  void add(Statement::Kind kind, std::string text, std::size_t slot = 0);
  void repeat(std::string text);
  /// Adds a choice among the first `most` possible options, and returns false if there is none.
  bool choose(const std::vector<Option>& options, std::size_t most);
  /// The script is so long that choices should stay narrow.
  [[nodiscard]] bool is_crowded() const;

  /// The statements so far become the setup.
  void end_setup();
  Script take(std::optional<std::size_t> receiver);

 private:
  std::size_t parameter_slot(const std::string& type);

  Script script_{};
  Block block_{};
  std::size_t statements_ = 0, parameter_words_ = 0;
  std::map<std::string, std::vector<std::size_t>> parameters_{};  // by type
  std::map<std::string, std::size_t> used_{};                     // of these, on this path
};

}  // namespace heapsum::programs
