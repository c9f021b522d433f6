// SPDX-License-Identifier: Apache-2.0
#include "labels.hpp"

#include <map>
#include <set>

namespace heapsum::options {

namespace {

using report::Label;

const std::map<std::string, std::set<Label>> kLabels{
    {"all",
     {Label::bug, Label::broken_law, Label::rejected_argument, Label::null_argument,
      Label::unreached_state}},
    {"bug", {Label::bug}},
    {"law", {Label::broken_law}},
    {"none", {}},
    {"null", {Label::null_argument}},
    {"rejected", {Label::rejected_argument}},
    {"state", {Label::unreached_state}}};

void add_labels(CLI::App& command, const char* name, std::set<Label>& into,
                const std::string& text) {
  const auto read = [&into, name](const std::vector<std::string>& words) {
    into.clear();
    for (const std::string& word : words) {
      const auto at = kLabels.find(word);
      if (at == kLabels.end())
        throw CLI::ValidationError(
            fmt::format("{}: '{}' is not one of {}", name, word, words_of(kLabels, ", ")));
      into.insert(at->second.begin(), at->second.end());
    }
  };
  command.add_option_function<std::vector<std::string>>(name, read, text)
      ->type_name("LABEL,...")
      ->delimiter(',')
      ->allow_extra_args(false);
}

}  // namespace

void add_label_options(CLI::App& command, Labels& into, const std::string& usual) {
  into.shown = into.failing = kLabels.at(usual);
  into.shown.insert(Label::broken_law);
  add_labels(
      command, "--show", into.shown,
      fmt::format("List the findings with these labels: bug, law, rejected, null, state, all or "
                  "none (default {}), and those of --fail-on",
                  usual == "all" ? usual : usual + ",law"));
  add_labels(
      command, "--fail-on", into.failing,
      fmt::format("Exit with 10 if a new finding has one of these labels (default {})", usual));
  add_text(command, "--baseline", into.baseline, "Leave out the findings that FILE records",
           "FILE");
  add_text(command, "--write-baseline", into.new_baseline,
           "Record the listed findings in FILE, and do not fail on them", "FILE");
}

}  // namespace heapsum::options
