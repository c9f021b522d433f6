// SPDX-License-Identifier: Apache-2.0
#include "../check.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kViewExamples = R"(Examples:
  heapsum view list.javalite -o list.html                  show the entry's paths and defects
  heapsum view Foo.java -o Foo.html                        show all methods of Foo
  heapsum view Foo.java --entry add --k 2 -o add.html      show one method

The page is one file. It opens from disk in any current browser and needs no network. It has the verdicts of check, and its options except for labels and baselines.

Exit codes: 0 written, whatever the verdict, 1 wrong usage, 2 the program cannot be read or has errors, 6 a bug in heapsum,
128+n stopped by signal n after writing what was found (Ctrl-C: 130).)";

}  // namespace

void add_view(CLI::App& view, View& into, CheckFlags& flags) {
  view.footer(kViewExamples);
  flags.format = ReportKind::html;
  add_checking(view, into, flags);
}

}  // namespace heapsum::options
