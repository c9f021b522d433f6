// SPDX-License-Identifier: Apache-2.0
// The flags that commands have in common. Each function adds some of them to a command, and says what they fill in.
// What is wrong is thrown as CLI::ValidationError.
#pragma once

#include <functional>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include <fmt/format.h>
#include <CLI/CLI.hpp>

#include <heapsum/options/commands.hpp>
#include <heapsum/options/numbers/values.hpp>

namespace heapsum::options {

/// Returns the keys, joined.
template <typename T>
std::string words_of(const std::map<std::string, T>& values, std::string_view separator) {
  std::string all;
  for (const auto& [word, unused] : values) all.append(all.empty() ? "" : separator).append(word);
  return all;
}

/// A flag that takes one of several words.
template <typename T>
CLI::Option* add_choice(CLI::App& app, const char* name, T& into,
                        const std::map<std::string, T>& values, const char* text) {
  return app
      .add_option_function<std::string>(
          name,
          [&into, &values, name](const std::string& given) {
            const auto at = values.find(given);
            if (at == values.end())
              throw CLI::ValidationError(
                  fmt::format("{}: '{}' is not one of {}", name, given, words_of(values, ", ")));
            into = at->second;
          },
          text)
      ->type_name(words_of(values, "|"));
}

/// A word that is one of these, where the type name says them already.
inline CLI::Validator one_of(std::initializer_list<const char*> words) {
  return CLI::IsMember(std::vector<std::string>(words.begin(), words.end())).description("");
}

inline const std::map<std::string, When> kWhen{
    {"auto", When::automatic}, {"always", When::always}, {"never", When::never}};
/// Threads.
inline constexpr Interval kJobs{1, 256};
/// The policies that --mode takes: all, or those that explore.
enum class Modes : std::uint8_t { all, symbolic };
/// "lazy, lazier, lazier#, summary"
std::string mode_words(Modes modes, std::string_view separator);

/// --entry and --assume-method.
void add_entry(CLI::App& command, programs::Wanted& into);
void add_encoding(CLI::App& command, programs::Wanted& into);
/// --region, of commands whose inputs no search makes.
void add_regions(CLI::App& command, programs::Wanted& into);
/// Returns the two sides of CLASS=NUMBER.
std::pair<std::string, std::string> split_scope(const std::string& given);
inline constexpr const char* kHelpOfK =
    "Reach input objects through at most N fields (default 3; no bound if --scope bounds every "
    "class and no input array can hold another array, as an Object[] can)\nnone: cover inputs of "
    "any depth whose run stays within --unwind";
/// Reads the value of --k. The error offers `words` beside a number.
std::uint32_t read_depth(const std::string& given, const std::string& words);
void add_k(CLI::App& command, task::Limits& into);
void add_accept(CLI::App& command, task::BoundKinds& into, const char* text,
                const std::vector<std::string>& known = {"k", "unwind", "arrays"});
/// The bounds that every command has, --timeout, --max-work and --max-memory.
void add_bounds(CLI::App& command, task::Settings& into);
/// Of these, --scope, --max-array-length; --timeout, --max-work, --max-memory.
void add_sizes(CLI::App& command, task::Limits& into);
void add_budget(CLI::App& command, task::Budget& into);
/// Refuses an option where it has no effect. `obstacle` says why, or nothing; it may look at
/// what options that are added to the command before this one have filled in.
void refuse_if(CLI::Option* option, const std::function<std::string()>& obstacle);
/// An option that takes a text; an empty one is refused.
CLI::Option* add_text(CLI::App& command, const std::string& names, std::string& into,
                      const std::string& text, const std::string& kind);
/// Which of many are written: none, all, or the first N.
void add_first(CLI::App& command, const char* name, std::optional<std::uint64_t>& into,
               const char* text);
/// Reads the words of such an option. `others` ends the list of values in the error message.
std::optional<std::uint64_t> read_first(const std::string& option,
                                        const std::vector<std::string>& words,
                                        std::string_view others = {});
void add_output(CLI::App& command, std::string& into);
void add_mode(CLI::App& command, task::Mode& into, Modes modes);
/// --invariant. check_invariant refuses what does not go with it, and makes of guard what it stands for.
void add_invariant(CLI::App& command, task::Settings& into);
void add_tree(CLI::App& command, programs::Wanted& into);
void check_invariant(const programs::Wanted& what, task::Settings& how);
/// --merge. check_merge refuses what does not go with it.
/// Also makes deferred sets the default.
void add_sets(CLI::App& command, task::Settings& into);
void add_merge(CLI::App& command, task::Settings& into);
void check_merge(const task::Settings& how);
void add_progress(CLI::App& command, When& into);

}  // namespace heapsum::options
