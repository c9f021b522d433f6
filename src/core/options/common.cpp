// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/common.hpp>

#include <fmt/ranges.h>

namespace heapsum::options {

namespace {

constexpr std::uint32_t kMostArrayLength = 1000;

void read_mode(const std::string& name, task::Mode& into) {
  const auto policy = semantics::policy_named(name);
  if (!policy)
    throw CLI::ValidationError(
        fmt::format("--mode: '{}' is not one of {}", name, mode_words(Modes::all, ", ")));
  into = {*policy, name};
}

void read_scope(const std::vector<std::string>& all, task::Limits& into) {
  for (const std::string& given : all) {
    const auto [name, count] = split_scope(given);
    into.scope[name] = static_cast<std::uint32_t>(read_whole("--scope " + given, count, {}));
  }
}

/// Each has one word for itself.
const std::map<std::string, bool task::BoundKinds::*> kAcceptable{
    {"k", &task::BoundKinds::heaps},
    {"unwind", &task::BoundKinds::rounds},
    {"arrays", &task::BoundKinds::arrays},
    {"calls", &task::BoundKinds::calls},
    {"sharing", &task::BoundKinds::sharing}};

void read_accepted(const std::vector<std::string>& words, const std::vector<std::string>& known,
                   task::BoundKinds& into) {
  for (const std::string& word : words) {
    if (std::ranges::count(known, word) == 0)
      throw CLI::ValidationError(
          fmt::format("--accept: '{}' is not one of {}", word, fmt::join(known, ", ")));
    into.*kAcceptable.at(word) = true;
  }
}

bool has(Modes modes, const semantics::PolicyEntry& policy) {
  return modes == Modes::all || policy.name != semantics::PolicyName::concrete;
}

/// A line for each mode.
std::string meanings(Modes modes) {
  std::string lines;
  for (const semantics::PolicyEntry& policy : semantics::kPolicies)
    if (has(modes, policy)) lines += fmt::format("\n{}: {}", policy.word, policy.meaning);
  return lines;
}

}  // namespace

std::string mode_words(Modes modes, std::string_view separator) {
  std::vector<std::string_view> words;
  for (const semantics::PolicyEntry& policy : semantics::kPolicies)
    if (has(modes, policy)) words.push_back(policy.word);
  return fmt::format("{}", fmt::join(words, separator));
}

std::pair<std::string, std::string> split_scope(const std::string& given) {
  const std::size_t equals = given.find('=');
  if (equals == 0 || equals == std::string::npos)
    throw CLI::ValidationError(fmt::format("--scope: '{}' is not of the form CLASS=NUMBER", given));
  return {given.substr(0, equals), given.substr(equals + 1)};
}

std::uint32_t read_depth(const std::string& given, const std::string& words) {
  if (given == kNoBound) return semantics::kUnbounded;
  return static_cast<std::uint32_t>(read_whole("--k", given, {}, words + " or "));
}

void add_k(CLI::App& command, task::Limits& into) {
  command
      .add_option_function<std::string>(
          "--k", [&into](const std::string& given) { into.k = read_depth(given, "the word none"); },
          kHelpOfK)
      ->type_name("N|none");
}

void add_accept(CLI::App& command, task::BoundKinds& into, const char* text,
                const std::vector<std::string>& known) {
  command
      .add_option_function<std::vector<std::string>>(
          "--accept",
          [&into, known](const std::vector<std::string>& words) {
            read_accepted(words, known, into);
          },
          text)
      ->type_name(fmt::format("{}", fmt::join(known, ",")))
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_budget(CLI::App& command, task::Budget& into) {
  const CLI::Option* timeout =
      command
          .add_option_function<std::string>(
              "--timeout",
              [&into](const std::string& given) {
                into.timeout_seconds = read_seconds("--timeout", given);
              },
              "Stop after this many seconds; 0 means no limit (default 60; none with --max-work)")
          ->type_name("SECONDS");
  command
      .add_option_function<std::string>(
          "--max-work",
          [&into, timeout](const std::string& given) {
            into.max_work = read_whole("--max-work", given, {1, kGreatestCount});
            if (timeout->empty()) into.timeout_seconds = 0;
          },
          "Stop after N units of counted work, with the same result on every machine; a million "
          "units take about a second, and up to 20 with Java (default: no limit)")
      ->type_name("N");
  command
      .add_option_function<std::string>(
          "--max-memory",
          [&into](const std::string& given) {
            into.max_memory_bytes = read_memory("--max-memory", given);
          },
          "Stop when heapsum uses more memory than SIZE, such as 500M or 2G (default: three "
          "quarters of what is free when it starts)")
      ->type_name("SIZE");
}

void add_sizes(CLI::App& command, task::Limits& limits) {
  command
      .add_option_function<std::vector<std::string>>(
          "--scope", [&limits](const std::vector<std::string>& all) { read_scope(all, limits); },
          "Allow at most N input objects of class C; * stands for all other classes; may be "
          "repeated")
      ->type_name("C=N")
      ->allow_extra_args(false);
  add_whole(command, "--max-array-length", limits.max_array_length,
            "Allow at most N elements in an array of symbolic length (default 3)",
            {0, kMostArrayLength});
}

void add_bounds(CLI::App& command, task::Settings& into) {
  task::Limits& limits = into.limits;
  add_sizes(command, limits);
  add_whole(command, "--max-string-length", limits.max_string_length,
            "Allow at most N characters in a symbolic Java string. "
            "This also bounds byte and char arrays (default: --max-array-length)",
            {0, kMostArrayLength});
  add_whole(command, "--unwind", limits.unwind,
            "Allow at most N nested calls of a method and N iterations of a loop (default k+1)");
  add_budget(command, into.budget);
  command.add_flag_callback(
      "--no-symbolic-null", [&limits] { limits.symbolic_null = false; },
      "Assume that no symbolic reference is null");
  command.add_flag_callback(
      "--no-symbolic-alias", [&limits] { limits.symbolic_alias = false; },
      "Assume that no symbolic reference is an alias of another");
}

CLI::Option* add_text(CLI::App& command, const std::string& names, std::string& into,
                      const std::string& text, const std::string& kind) {
  const std::string name = names.substr(names.find("--"));
  return command
      .add_option_function<std::string>(
          names, [&into, name](const std::string& given) { into = nonempty(name, given); }, text)
      ->type_name(kind);
}

std::optional<std::uint64_t> read_first(const std::string& option,
                                        const std::vector<std::string>& words,
                                        std::string_view others) {
  if (words == std::vector<std::string>{"none"}) return 0;
  if (words == std::vector<std::string>{"all"}) return std::nullopt;
  if (words.size() == 2 && words[0] == "first")
    return read_whole(option + " first", words[1], {0, kGreatestCount});
  throw CLI::ValidationError(fmt::format("{}: '{}' is not one of none, all, first N{}", option,
                                         fmt::join(words, " "), others));
}

void add_first(CLI::App& command, const char* name, std::optional<std::uint64_t>& into,
               const char* text) {
  command
      .add_option_function<std::vector<std::string>>(
          name,
          [&into, option = std::string(name)](const std::vector<std::string>& words) {
            into = read_first(option, words);
          },
          text)
      ->type_name("none|all|first N")
      ->expected(1, 2);
}

void add_output(CLI::App& command, std::string& into) {
  add_text(command, "-o,--output", into, "Write the result to FILE instead of standard output",
           "FILE");
}

void add_mode(CLI::App& command, task::Mode& into, Modes modes) {
  command
      .add_option_function<std::string>(
          "--mode", [&into](const std::string& name) { read_mode(name, into); },
          "Choose the policy for symbolic references (default summary)" + meanings(modes))
      ->type_name(mode_words(modes, "|"));
}

void add_invariant(CLI::App& command, task::Settings& into) {
  using task::Invariant;
  static const std::map<std::string, Invariant> kInvariants{{"run", Invariant::run},
                                                            {"guard", Invariant::guard},
                                                            {"search", Invariant::search},
                                                            {"unfold", Invariant::unfold},
                                                            {"auto", Invariant::automatic}};
  add_choice(command, "--invariant", into.invariant, kInvariants,
             "Choose how the invariant of --assume-method is assumed (default run; --keeps "
             "chooses one)\nrun: explore "
             "each path through it\nguard: merge its paths into one state, as --merge calls "
             "does\nsearch: follow a path while some input that takes it satisfies the "
             "invariant\nunfold: evaluate a recursive invariant only where the method goes; --k "
             "then counts "
             "its levels\nauto: try run and search at small bounds, and take the cheaper one");
}

void add_tree(CLI::App& command, programs::Wanted& into) {
  command.add_flag("--assume-tree", into.assumes_tree,
                   "Also assume that no node is reached twice along the links that the invariant "
                   "of --assume-method descends. Parents, tails and arguments may still alias");
}

namespace {

void check_unfolding(const programs::Wanted& what, const task::Settings& how) {
  const auto refuse = [](bool is_given, const char* option, const char* why) {
    if (is_given)
      throw CLI::ValidationError(
          fmt::format("--invariant unfold cannot be combined with {}\n  hint: {}", option, why));
  };
  refuse(how.mode.policy != semantics::PolicyName::summary, "a lazy policy",
         "it needs --mode summary, and --invariant search suits the others");
  refuse(how.sets == task::Sets::listed, "--sets listed", "it needs deferred sets");
  refuse(how.merge != explore::Merge::none, "--merge",
         "it merges the invariant itself, and a path is one flow of the method");
  refuse(!how.limits.scope.empty(), "--scope",
         "the objects of a folded subtree are not counted; --k bounds its levels");
  constexpr const char* kAliases =
      "a folded subtree admits null and every alias that the invariant admits";
  refuse(!what.regions.empty(), "--region", kAliases);
  refuse(!how.limits.symbolic_null, "--no-symbolic-null", kAliases);
  refuse(!how.limits.symbolic_alias, "--no-symbolic-alias", kAliases);
}

}  // namespace

void check_invariant(const programs::Wanted& what, task::Settings& how) {
  using task::Invariant;
  if (what.assumes_tree && what.assumed.empty())
    throw CLI::ValidationError(
        "--assume-tree: no invariant is assumed\n  hint: --assume-method C.m names it");
  if (how.invariant == Invariant::run) return;
  const std::string flag = fmt::format("--invariant {}", task::word(how.invariant));
  if (what.assumed.empty())
    throw CLI::ValidationError(
        fmt::format("{}: no invariant is assumed\n  hint: --assume-method C.m names it", flag));
  if (how.mode.policy == semantics::PolicyName::concrete)
    throw CLI::ValidationError(fmt::format("{}: a concrete run has one input", flag));
  if (how.invariant == Invariant::unfold) check_unfolding(what, how);
  if (how.invariant == Invariant::search && !what.regions.empty())
    throw CLI::ValidationError(fmt::format("{} cannot be combined with --region", flag));
  if (how.invariant == Invariant::search && how.merge != explore::Merge::none)
    throw CLI::ValidationError(
        fmt::format("{} works on single paths, so it cannot be combined with --merge", flag));
  if (how.invariant == Invariant::guard && how.merge == explore::Merge::none)
    how.merge = explore::Merge::calls;
}

void add_sets(CLI::App& command, task::Settings& into) {
  static const std::map<std::string, task::Sets> kSets{{"deferred", task::Sets::deferred},
                                                       {"listed", task::Sets::listed}};
  add_choice(command, "--sets", into.sets, kSets,
             "Choose when a summary lists the aliases of a reference; the paths are the same "
             "(default deferred)\n"
             "deferred: when a decision depends on them\nlisted: at each access, as in the paper");
}

void add_merge(CLI::App& command, task::Settings& into) {
  static const std::map<std::string, explore::Merge> kMerges{{"none", explore::Merge::none},
                                                             {"calls", explore::Merge::calls},
                                                             {"all", explore::Merge::all}};
  add_choice(command, "--merge", into.merge, kMerges,
             "Merge states where their control flow joins (default none)\ncalls: only inside "
             "assumed methods\nall: everywhere");
}

void check_merge(const task::Settings& how) {
  if (how.merge != explore::Merge::none && how.mode.policy != semantics::PolicyName::summary)
    throw CLI::ValidationError(
        fmt::format("--merge: only --mode summary merges states, not {}", how.mode.name));
  if (how.merge != explore::Merge::none && (how.limits.branch_bound || how.limits.max_pc))
    throw CLI::ValidationError(
        "--merge: a merged state has no decisions of its own that --branch-bound or --max-pc "
        "could count");
}

void add_progress(CLI::App& command, When& into) {
  add_choice(command, "--progress", into, kWhen,
             "Show a progress line on standard error (default auto: on a terminal)");
}

}  // namespace heapsum::options
