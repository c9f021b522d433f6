// SPDX-License-Identifier: Apache-2.0
// The command lines of the commands beyond the core as data, with a struct for each, as in heapsum/options/options.hpp.
#pragma once

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/apps/check/check.hpp>
#include <heapsum/apps/effects/effects.hpp>
#include <heapsum/apps/enumerate/enumerate.hpp>
#include <heapsum/apps/prob/prob.hpp>
#include <heapsum/apps/prob/sample.hpp>
#include <heapsum/apps/scan/scan.hpp>
#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/arguments/equiv.hpp>
#include <heapsum/options/options.hpp>
#include <heapsum/projects/java_options.hpp>

namespace heapsum::options {

struct Effects {
  programs::Wanted what{};
  effects::Settings how{};
  Format format = Format::text;  // json or dot
  std::string output{};
  std::vector<Report<Format>> reports{};
  bool quiet = false;
  When progress = When::automatic;
};

/// What was found of a method, or of those of a class, as contracts.
struct Contract {
  programs::Wanted what{};
  task::Settings how{};
  std::string of_class{};   // all its methods; empty: the entry, or those of the program's class
  bool invariants = false;  // of the class, and no contracts
  std::string output{};
  When progress = When::automatic;
};

enum class ReportKind : std::uint8_t { text, json, sarif, junit_xml, html };

using ReportWish = Report<ReportKind>;

/// The findings that are listed, and those that fail a build.
struct Labels {
  std::set<report::Label> shown{report::Label::bug}, failing{report::Label::bug};
  std::string baseline{}, new_baseline{};  // files; empty: none
  bool is_show_given = false;
};

struct Check {
  programs::Wanted what{};
  check::Settings how{};
  std::string of_class{};  // all its methods; empty: those of the entry's class
  std::vector<ReportWish> reports{};
  std::string pictures{};   // a directory; empty: none
  bool show_trace = false;  // the decisions on the way to each defect
  bool verbose = false;
  bool watch = false;            // and again whenever the program changes
  bool find_invariants = false;  // of the classes of the source, which methods then assume
  bool checks_laws = false;      // in place of the methods
  Labels labels{};
  When progress = When::automatic, color = When::automatic;
};

enum class ScanFormat : std::uint8_t { text, json, sarif };

struct Scan {
  programs::Wanted what{};
  scan::Settings how{};
  Labels labels{};
  std::string tests{};  // a folder; empty: none
  scan::JUnit junit = scan::JUnit::four;
  ScanFormat format = ScanFormat::text;
  std::string output{};  // always standard output: -o names the folder of tests
  std::vector<Report<ScanFormat>> reports{};
  bool quiet = false, verbose = false;
  When progress = When::automatic, color = When::automatic;
};

struct Testgen {
  programs::Wanted what{};
  testgen::Settings how{};
  std::string of_class{};
  bool quiet = false;
  When progress = When::automatic;
};

/// How inputs are written: as heaps, or as tests that make them.
enum class InputFormat : std::uint8_t { text, json, dot, junit_four, junit_five };
inline bool is_tests(InputFormat format) { return format >= InputFormat::junit_four; }

struct Enumerate {
  programs::Wanted what{};  // assumed: the invariant
  enumerate::Settings how{};
  InputFormat format = InputFormat::text;
  bool count = false;                    // and nothing else
  std::string output{};                  // as of samples
  jvm::Trust trust = jvm::Trust::caged;  // in a Java program whose tests are run
  When progress = When::automatic;
};

enum class ProbFormat : std::uint8_t { text, json, svg, html };

struct Prob {
  programs::Wanted what{};
  prob::Settings how{};
  std::optional<report::Rational> null{}, fresh{};  // of references that are read
  bool is_thesis = false;                           // --compat
  std::string profile{};                            // a file; empty: none
  ProbFormat format = ProbFormat::text;
  bool tree = false;                      // paths as a tree
  std::optional<std::uint64_t> rows{};    // of the paths that are shown, those that text lists
  std::optional<std::uint32_t> digits{};  // of decimals; unset: the usual number
  std::string output{};
  std::vector<Report<ProbFormat>> reports{};
  bool quiet = false;  // the main result lists no paths, if it is text
  When progress = When::automatic;
};

struct Sample {
  programs::Wanted what{};
  prob::SampleSettings how{};
  std::string profile{};  // a file; empty: none
  InputFormat format = InputFormat::text;
  std::string
      output{};  // a file, of tests a folder; empty: standard output, of tests the usual one
  jvm::Trust trust = jvm::Trust::caged;  // in a Java program whose tests are run
  When progress = When::automatic;
};

/// A check whose main report is a page, and whose pages show the paths too.
struct View : Check {};

/// A class to look at.
struct Show {
  std::string subject{};     // a .class file, or a name to look for
  std::string class_path{};  // as java takes it; empty: the working directory
  std::string jdk{};  // a Java runtime's directory; empty: JAVA_HOME, or that of the java on PATH
  std::string output{};
  [[nodiscard]] bool is_file() const { return subject == "-" || subject.ends_with(".class"); }
};

/// heapsum.Any, to be compiled against.
struct JavaLibrary {
  std::string folder{};
  std::string jdk{};  // as of Show
  bool quiet = false;
};

/// Class files with their contracts in them.
struct Weave {
  programs::Wanted what{};
  std::string folder = "heapsum-tests/woven";
  bool quiet = false;
};

}  // namespace heapsum::options
