// SPDX-License-Identifier: Apache-2.0
// A command: its place in the parser, its options, and the functions that run it. Only the program that lists a command
// needs to know the type of its options.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <type_traits>
#include <utility>
#include <vector>

#include <heapsum/cli/cli.hpp>
#include <heapsum/cluster/job.hpp>

#include <heapsum/cli/interrupt.hpp>
#include <heapsum/cli/supervisor/last_reports.hpp>

namespace heapsum::cli {

/// What the options of a command say about its run.
struct Demands {
  const task::Budget* budget = nullptr;  // null if the command explores nothing
  std::vector<std::string> files{};      // that it is to write
  bool watches = false;
};

class Command {
 public:
  Command() = default;
  Command(const Command&) = delete;
  Command& operator=(const Command&) = delete;
  virtual ~Command() = default;

  /// The parser fills in the command's options through it.
  [[nodiscard]] virtual options::Offer offer() = 0;
  virtual void set_color(options::When color) = 0;
  [[nodiscard]] virtual Demands demands() const = 0;
  /// Returns the programs that a command with units reads, the main one first. Other commands have none.
  [[nodiscard]] virtual std::vector<programs::Wanted> programs() const = 0;
  /// Returns the exit code. The job is null if the command needs none.
  virtual int run(cluster::Job* job) = 0;
  [[nodiscard]] virtual LastReports last_reports(const AbruptEnd& end) const = 0;
};

/// The functions of a command, as in Command. A command without `programs` is not divided into units.
template <typename Options>
struct Actions {
  int (*run)(Options&, cluster::Job*);
  std::vector<programs::Wanted> (*programs)(const Options&) = nullptr;
  LastReports (*last_reports)(const Options&, const AbruptEnd&) = nullptr;
};

template <typename Options>
class CommandOf final : public Command {
 public:
  using AddOptions = std::function<void(CLI::App&, Options&)>;

  CommandOf(const char* name, const char* text, AddOptions add_options, Actions<Options> actions)
      : name_(name), text_(text), add_options_(std::move(add_options)), actions_(actions) {}

  Options& given() { return given_; }

  [[nodiscard]] options::Offer offer() override {
    return {name_, text_, [this](CLI::App& command) { add_options_(command, given_); },
            actions_.programs != nullptr};
  }

  void set_color([[maybe_unused]] options::When color) override {
    if constexpr (requires { given_.color; }) given_.color = color;
  }

  [[nodiscard]] Demands demands() const override {
    Demands all{budget_in(given_)};
    if constexpr (requires { given_.output; }) all.files.push_back(given_.output);
    if constexpr (requires { given_.certificate; }) all.files.push_back(given_.certificate);
    if constexpr (requires { given_.plot; }) all.files.push_back(given_.plot);
    if constexpr (requires { given_.labels; }) all.files.push_back(given_.labels.new_baseline);
    if constexpr (requires { given_.reports; })
      for (const auto& report : given_.reports) all.files.push_back(report.file);
    if constexpr (requires { given_.watch; }) all.watches = given_.watch;
    return all;
  }

  [[nodiscard]] std::vector<programs::Wanted> programs() const override {
    if (actions_.programs == nullptr) return {};
    return actions_.programs(given_);
  }

  int run(cluster::Job* job) override {
    // An interrupt also ends javac and lowering.
    if constexpr (requires { given_.what.budget.cancel; })
      given_.what.budget.cancel = &interrupted();
    return actions_.run(given_, job);
  }

  [[nodiscard]] LastReports last_reports(const AbruptEnd& end) const override {
    if (actions_.last_reports == nullptr) return {};
    return actions_.last_reports(given_, end);
  }

 private:
  /// The commands that explore are those with settings for it, and these have a budget at some depth.
  template <typename Part>
  static const task::Budget* budget_in([[maybe_unused]] const Part& part) {
    if constexpr (requires { part.how; }) {
      return budget_in(part.how);
    } else if constexpr (requires { part.inputs.how; }) {
      return budget_in(part.inputs);
    } else if constexpr (requires { part.budget.max_work; }) {
      return &part.budget;
    } else {
      static_assert(std::is_same_v<Part, Options>, "settings without a budget");
      return nullptr;
    }
  }

  const char* name_;
  const char* text_;
  AddOptions add_options_;
  Actions<Options> actions_;
  Options given_{};
};

template <typename Options>
CommandPtr make_command(const char* name, const char* text,
                        typename CommandOf<Options>::AddOptions add_options,
                        Actions<Options> actions) {
  return std::make_shared<CommandOf<Options>>(name, text, std::move(add_options), actions);
}

/// Returns null if the command has other options.
template <typename Options>
Options* options_of(Command& command) {
  auto* typed = dynamic_cast<CommandOf<Options>*>(&command);
  return typed != nullptr ? &typed->given() : nullptr;
}

/// As Actions::programs, for a command that reads one program.
template <typename Options>
std::vector<programs::Wanted> its_program(const Options& given) {
  return {given.what};
}

}  // namespace heapsum::cli
