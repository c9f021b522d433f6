// SPDX-License-Identifier: Apache-2.0
// What is wrong with a command line, in words that say what was meant.
#pragma once

#include <string>
#include <vector>

namespace CLI {
class App;
class ParseError;
}  // namespace CLI

namespace heapsum::options {

/// `given`: the words after the program, in their order. The parser found out that they are wrong, and how.
std::string mistake_in(const CLI::App& app, const std::vector<std::string>& given,
                       const CLI::ParseError& wrong);

/// Says that `word` is not a command of `app`, and suggests one.
std::string unknown_command(const CLI::App& app, const std::string& word);

/// Tells the user on standard error that an option may not do what was meant. The command goes on.
void warn(const std::string& option, const std::string& why);
/// Throws the CLI::ValidationError for an option that would have no effect.
[[noreturn]] void refuse_as_needless(const std::string& option, const std::string& why);
/// Returns the value, and throws a CLI::ValidationError if it is empty.
const std::string& nonempty(const std::string& option, const std::string& value);

}  // namespace heapsum::options
