// SPDX-License-Identifier: Apache-2.0
#include "groups.hpp"

#include <algorithm>
#include <array>
#include <sstream>
#include <string_view>
#include <utility>

namespace heapsum::options {

namespace {

struct OptionList {
  std::string_view key;
  const char* names;  // separated by spaces
};

/// By command. A command without a row has few options, and lists them all together.
constexpr auto kUsualOptions = std::to_array<OptionList>({
    {"run",
     "--entry --assume-method --mode --k --unwind --timeout --path --quiet --format --output"},
    {"diff", "--entry --left --right --k --unwind --accept --certify --sample --random --format"},
    {"lower",
     "--entry --class-path --jdk --assume-method --unknown --implementation --elements "
     "--raw-library --list-unsupported --output"},
    {"compare", "--entry --modes --column --k --unwind --scope --repeat --timeout --plot --format"},
    {"check",
     "--entry --inputs --keeps --class-path --assume-method --k --accept --fail-on --timeout "
     "--report"},
    {"scan",
     "--class-path --include --exclude --show --fail-on --baseline --write-baseline --timeout "
     "--report --output"},
    {"equiv",
     "--git --inputs --entry --class-path --assume-method --compare --accept "
     "--tests "
     "--timeout --report"},
    {"testgen",
     "--entry --class --class-path --assume-method --k --cover --defects --junit --timeout "
     "--output"},
    {"enumerate",
     "--assume-method --class-path --scope --range --max-array-length --count --structures "
     "--timeout --format --output"},
    {"sample",
     "--entry --assume-method --class-path --scope --range --profile --count --seed --format "
     "--output"},
    {"prob",
     "--entry --assume-method --scope --range --profile --places --paths --tree --format --output"},
    {"view",
     "--output --entry --class --class-path --assume-method --mode --k --unwind --scope --timeout"},
    {"effects",
     "--entry --class-path --assume-method --mode --k --unwind --timeout --path --format --output"},
    {"contract",
     "--entry --class --class-path --assume-method --invariants --k --unwind --scope --timeout "
     "--output"},
});

/// By title.
constexpr auto kTopics = std::to_array<OptionList>({
    {"Program and assumptions",
     "--entry --class --class-path --jdk --encoding --assume-method --assume-tree --invariant "
     "--keeps --contents "
     "--find-invariants "
     "--region --no-symbolic-null --no-symbolic-alias --unknown --implementation --raw-library "
     "--elements --inputs --heap --include --exclude --class-path-file"},
    {"Contracts", "--contracts --by-contract --modular --nullable-by-default --oracle"},
    {"Bounds and limits",
     "--k --unwind --scope --max-array-length --max-string-length --bounds --accept --timeout "
     "--max-work --max-memory --max-paths --max-steps --effort"},
    {"Limits on a path, as in Artemis",
     "--call-depth --branch-bound --branch-bound-mode --max-pc --profile"},
    {"Exploration",
     "--mode --merge --induction --property --calls --search --jobs --checkpoint --resume"},
    {"Output",
     "--format --report --output --dot --paths --where --brief --witness --cases --sort --digits "
     "--stats --trace --verbose --quiet --progress --color"},
});

/// Moves the named flags out of the list, in the order of the names.
std::vector<Flag> take_named(std::vector<Flag>& flags, const char* names) {
  std::vector<Flag> taken;
  std::istringstream in(names);
  for (std::string name; in >> name;) {
    const auto at =
        std::ranges::find_if(flags, [&](const Flag& f) { return f.names.back() == name; });
    if (at == flags.end()) continue;
    taken.push_back(std::move(*at));
    flags.erase(at);
  }
  return taken;
}

}  // namespace

std::vector<Group> grouped(const std::string& command, std::vector<Flag> flags) {
  const auto* const usual = std::ranges::find(kUsualOptions, command, &OptionList::key);
  if (usual == kUsualOptions.end()) return {{"Options", std::move(flags)}};
  std::vector<Group> groups{{"Options", take_named(flags, usual->names)}};
  for (const OptionList& topic : kTopics)
    groups.push_back({std::string(topic.key), take_named(flags, topic.names)});
  groups.push_back({"Other options", std::move(flags)});
  std::erase_if(groups, [](const Group& group) { return group.flags.empty(); });
  return groups;
}

}  // namespace heapsum::options
