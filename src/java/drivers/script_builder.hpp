// SPDX-License-Identifier: Apache-2.0
// Adds statements and slots to a script, and takes back what an option added if that option fails.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "script.hpp"

namespace heapsum::drivers {

class ScriptBuilder {
 public:
  /// Adds the statements of one option. Returns false if the option is not possible.
  using Option = std::function<bool()>;

  /// Returns a parameter that no earlier statement of this path uses, as long as the JVM has room for more.
  Expression parameter(const std::string& descriptor);
  std::size_t add_slot(Slot slot);
  [[nodiscard]] Expression use(std::size_t slot) const;
  void add(Statement::Kind kind, Expression value, std::size_t slot = 0, Role role = Role::setup);
  void repeat(Expression call);
  /// Runs the option. Its parameters belong to the prefix.
  bool in_prefix(const Option& option);
  /// Adds a choice among the first `most` possible options, and returns false if there is none.
  bool choose(const std::vector<Option>& options, std::size_t most);
  /// The script is so long that choices should stay narrow.
  [[nodiscard]] bool is_crowded() const;

  /// Returns the position of the next statement. The earlier ones do not crowd those from there on.
  std::size_t begin_part();
  /// Repeats the statements between two such positions, with the same parameters.
  void add_again(std::size_t begin, std::size_t end);
  /// The statements so far become the setup.
  void end_setup();
  Script take(std::optional<std::size_t> receiver);

 private:
  std::size_t parameter_slot(const std::string& type);

  Script script_{};
  Block block_{};
  bool is_in_prefix_ = false;
  std::size_t statements_ = 0, parameter_words_ = 0;
  std::map<std::string, std::vector<std::size_t>> parameters_{};  // by type
  std::map<std::string, std::size_t> used_{};                     // of these, on this path
};

}  // namespace heapsum::drivers
