// SPDX-License-Identifier: Apache-2.0
// The command line as data, a struct a command: what is run (programs::Wanted), how (the settings of the task or
// application), and what is shown. Options are read here and nowhere else. A struct has what its command uses, so
// that no command can offer an option and ignore it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <heapsum/apps/compare/compare.hpp>
#include <heapsum/apps/diff/diff.hpp>
#include <heapsum/options/output.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/task/exploration.hpp>
#include <heapsum/task/settings.hpp>

namespace heapsum::options {

enum class Format : std::uint8_t { text, json, dot, html, smt2 };

struct Run {
  programs::Wanted what{};
  task::Settings how{};
  std::string heap{};             // concrete mode: a file with a heap literal
  bool list_unsupported = false;  // instead of running it
  task::Wish wish{};
  Format format = Format::text;
  std::string output{};                   // empty: standard output
  std::vector<Report<Format>> reports{};  // further copies, each in a file
  bool stats = false, trace = false, verbose = false;
  bool is_brief = false;  // of JSON
  When progress = When::automatic, color = When::automatic;
  [[nodiscard]] bool is_quiet() const { return wish.first == 0; }
};

/// A Java program to be printed as Javalite.
struct Lower {
  programs::Wanted what{};
  std::string output{};
  bool list_unsupported = false;  // instead of the program
};

struct Diff {
  programs::Wanted what{};
  diff::Settings how{};
  diff::Series series{};         // instead of `what`, if it has a count
  Format format = Format::text;  // or json
  std::string output{};
  std::vector<Report<Format>> reports{};
  bool quiet = false;
  When progress = When::automatic;
  std::string certificate{};  // a file
};

enum class TableFormat : std::uint8_t { text, csv, json, html, markdown, latex };

struct Compare {
  programs::Wanted what{};
  compare::Settings how{};
  TableFormat format = TableFormat::text;
  std::string output{}, plot{};  // plot: an SVG file; empty: none
  std::vector<Report<TableFormat>> reports{};
  bool quiet = false, stats = false;
  When progress = When::automatic;
};

/// Texts that are made of the options themselves: manual pages, completion.
struct Texts {
  struct Text {
    std::string name, text;
  };
  std::vector<Text> all{};
  std::string output{};  // a file; empty: standard output
  std::string folder{};  // a file each, by name; empty: `output`
};

/// Nothing to run: help or the version was shown, or a mistake was.
struct Ended {
  bool is_mistake;
};

/// The options of the commands whose work is divided into units.
struct Job {
  std::string checkpoint{};  // a file; empty: none
  bool resumes = false;
  bool stats = false;
  std::string identity{};  // the options on which the results of units depend
};

}  // namespace heapsum::options
