// SPDX-License-Identifier: Apache-2.0
// The commands of the core, for a program to list.
#include <heapsum/cli/command.hpp>

#include "../supervisor/failing_paths.hpp"
#include "../texts.hpp"
#include "compare.hpp"
#include "diff.hpp"
#include "run.hpp"

namespace heapsum::cli {

namespace {

CommandPtr text_command(const char* name, const char* text,
                        void (*add_options)(CLI::App&, options::Texts&)) {
  return make_command<options::Texts>(
      name, text, add_options, {[](options::Texts& o, cluster::Job*) { return run_texts(o); }});
}

}  // namespace

CommandPtr run_command(options::AddSource add_source) {
  return make_command<options::Run>(
      "run", "Explore a program and show its paths, with their conditions and results",
      [add_source](CLI::App& app, options::Run& o) { add_run(app, o, add_source); },
      {[](options::Run& o, cluster::Job* job) { return run(o, job); }, its_program, last_reports});
}

CommandPtr diff_command(options::AddSource add_source) {
  return make_command<options::Diff>(
      "diff", "Check step by step that two policies agree on a program",
      [add_source](CLI::App& app, options::Diff& o) { add_diff(app, o, add_source); },
      {[](options::Diff& o, cluster::Job*) { return run_diff(o); }});
}

CommandPtr compare_command(options::AddSource add_source) {
  return make_command<options::Compare>(
      "compare", "Compare the path counts and costs of policies at several bounds",
      [add_source](CLI::App& app, options::Compare& o) { add_compare(app, o, add_source); },
      {[](options::Compare& o, cluster::Job* job) { return run_compare(o, job); }, programs_of});
}

CommandPtr completion_command() {
  return text_command("completion", "Print a completion script for a shell",
                      options::add_completion);
}

CommandPtr man_command() { return text_command("man", "Print manual pages", options::add_man); }

CommandPtr help_command() {
  return text_command("help", "Print the help of a command", options::add_help);
}

}  // namespace heapsum::cli
