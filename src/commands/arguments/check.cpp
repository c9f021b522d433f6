// SPDX-License-Identifier: Apache-2.0
#include "check.hpp"

#include <algorithm>
#include <array>
#include <map>

#include <fmt/ranges.h>

#include <heapsum/options/inputs/contracts.hpp>
#include <heapsum/options/limits.hpp>
#include <heapsum/options/reports.hpp>
#include "inputs/project.hpp"
#include "labels.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kCheckExamples = R"(Examples:
  heapsum check List.java --inputs built                      can any sequence of public calls fail?
  heapsum check List.java --keeps                             does each method keep repOK true?
  heapsum check list.javalite                                 check the methods of the entry's class
  heapsum check list.javalite --class Node -v                 check Node, and list every property
  heapsum check shop --exclude generated                      check a folder, jar or built project
  heapsum check list.javalite --bounds auto --timeout 20      raise the bounds for 20 seconds
  heapsum check list.javalite --accept k,unwind               exit 0 if safe within these bounds
  heapsum check list.javalite --report sarif=list.sarif --report junit-xml=list.xml --dot pictures

Exit codes: 0 safe, or safe within the bounds that --accept names, 10 a counterexample was found and reproduced, 5 inconclusive
(a bound or limit cut the search short, a solver query was undecided, code is unsupported, or a defect could not be reproduced; the
output lists the reasons), 1 wrong usage, 2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, bool> kBounds{{"auto", true}, {"fixed", false}};

const std::map<std::string, ReportKind> kKinds{{"text", ReportKind::text},
                                               {"json", ReportKind::json},
                                               {"sarif", ReportKind::sarif},
                                               {"junit-xml", ReportKind::junit_xml},
                                               {"html", ReportKind::html}};

/// The main report goes to standard output or to -o. -q drops it if it is text that no option asked for.
std::vector<ReportWish> wishes(const CLI::App& check, const CheckFlags& flags) {
  std::vector<ReportWish> all = flags.reports;
  const auto given = take_main_format(
      all, check.count("--format") > 0 ? std::optional(flags.format) : std::nullopt);
  if (given || !flags.quiet || flags.format != ReportKind::text)
    all.insert(all.begin(), {given.value_or(flags.format), flags.output});
  else if (!flags.output.empty())
    refuse_as_needless("--output", "with -q there is nothing to write to it");
  return all;
}

void read_k(const std::string& given, check::Settings& into) {
  into.raised.heaps = given == "auto";
  if (into.raised.heaps) return;
  into.how.limits.k = read_depth(given, "auto, none");
}

/// --k auto counts as a bound that is not given.
void raise_others(const CLI::App& check, check::Settings& into) {
  const bool is_k_automatic = into.raised.heaps;
  into.raised = bounds_not_given(check);
  into.raised.heaps |= is_k_automatic;
}

/// The user has said nothing of merging, and nothing that --merge would refuse.
bool leaves_merging_open(const CLI::App& check, const task::Settings& how) {
  return how.mode.policy == semantics::PolicyName::summary &&
         how.invariant != task::Invariant::search && how.invariant != task::Invariant::unfold &&
         !how.limits.branch_bound && !how.limits.max_pc &&
         check.count("--merge") + check.count("--by-contract") + check.count("--modular") == 0;
}

/// A search for invariants checks many times, and has no time for more.
bool says_nothing_of_bounds(const CLI::App& check) {
  return std::ranges::none_of(
      std::array{"--bounds", "--k", "--scope", "--unwind", "--max-array-length",
                 "--max-string-length", "--find-invariants"},
      [&](const char* name) { return check.count(name) > 0; });
}

constexpr std::array kLabelOptions{"--show", "--fail-on", "--baseline", "--write-baseline"};

void settle_labels(const CLI::App& check, Check& into) {
  Labels& labels = into.labels;
  labels.is_show_given = check.count("--show") > 0;
  if (check.count("--fail-on") > 0)
    labels.shown.insert(labels.failing.begin(), labels.failing.end());
  if (std::ranges::any_of(kLabelOptions, [&](const char* name) { return check.count(name) > 0; }))
    into.how.failing = labels.failing;
}

void settle_keeping(const CLI::App& check, Check& into) {
  const CLI::Option* fail_on = check.get_option_no_throw("--fail-on");
  into.how.excuses_refusals = fail_on == nullptr || fail_on->count() == 0;
  into.what.keeps->may_excuse_errors = into.how.failing || !into.how.ignored.empty();
  const programs::JavaOptions& java = programs::java_options(std::as_const(into.what));
  into.how.is_selection = into.what.keeps->is_selection =
      !into.what.entry.empty() || !java.include.empty() || !java.exclude.empty() ||
      (!into.of_class.empty() && programs::may_be_java(into.what.program));
  const auto is_given = [&](const char* name) { return check.count(name) > 0; };
  into.how.admits_walks = std::ranges::none_of(
      std::array{"--region", "--implementation", "--no-symbolic-null", "--no-symbolic-alias",
                 "--by-contract", "--modular", "--unknown"},
      is_given);
  if (!is_given("--elements") && programs::may_be_java(into.what.program))
    use_lawful_elements(check, into.what);
  if (std::ranges::any_of(std::array{"--invariant", "--k", "--unwind"}, is_given)) return;
  into.how.raises_for_keeps = into.how.is_raising_brief;
  // The other options would not go with unfolding.
  task::Settings& how = into.how.how;
  how.is_strategy_free = how.merge == explore::Merge::none && how.limits.scope.empty() &&
                         into.what.regions.empty() && how.limits.symbolic_null &&
                         how.limits.symbolic_alias;
  if (how.is_strategy_free) how.invariant = task::Invariant::unfold;
}

void settle_built_inputs(const CLI::App& check, Check& into) {
  const auto refuse = [](bool is_given, const char* other) {
    if (is_given)
      throw CLI::ValidationError(fmt::format("--inputs built and {} exclude each other", other));
  };
  refuse(into.find_invariants, "--find-invariants");
  refuse(into.checks_laws, "--property laws");
  refuse(check.count("--elements") > 0 && !java_options(into.what).has_lawful_elements,
         "--elements any");
  refuse(check.count("--fail-on") > 0 &&
             std::ranges::any_of(into.labels.failing,
                                 [](report::Label l) { return l != report::Label::bug; }),
         "--fail-on with a label other than bug");
  check::use_built_inputs(into.what, into.how);
}

void read_rounds(const std::string& given, check::Settings& into) {
  constexpr Interval kRounds{0, 8};
  into.rounds.reset();
  if (given != "off")
    into.rounds = static_cast<std::uint32_t>(read_whole("--induction", given, kRounds, "off or "));
}

using Kind = semantics::OutcomeKind;
const std::map<std::string, std::vector<Kind>> kProperties{
    {"assertion", {Kind::assertion_failure}},
    {"bounds", {Kind::index_out_of_bounds, Kind::negative_size}},
    {"cast", {Kind::class_cast, Kind::array_store}},
    {"contract", {Kind::precondition, Kind::postcondition, Kind::invariant, Kind::frame}},
    {"division", {Kind::division_by_zero}},
    {"exception", {Kind::exception}},
    {"laws", {}},
    {"null", {Kind::null_dereference}}};

void read_properties(const std::vector<std::string>& words, check::Settings& into) {
  for (const std::string& word : words)
    if (!kProperties.contains(word))
      throw CLI::ValidationError(
          fmt::format("--property: '{}' is not one of {}", word, words_of(kProperties, ", ")));
  for (const auto& [word, kinds] : kProperties)
    if (std::ranges::count(words, word) == 0) into.ignored.insert(kinds.begin(), kinds.end());
}

void add_property(CLI::App& check, Check& into) {
  check
      .add_option_function<std::vector<std::string>>(
          "--property",
          [&into, &check](const std::vector<std::string>& words) {
            read_properties(words, into.how);
            into.checks_laws = std::ranges::count(words, "laws") > 0;
            if (into.checks_laws && (words.size() > 1 || check.get_name() != "check"))
              throw CLI::ValidationError(
                  "--property laws: it is only for check, and for no other kind at once");
          },
          fmt::format(
              "Look only for these kinds of defect: {} (default: all but laws). A failure of "
              "another kind ends its path\nlaws: decide the laws of equals, order and aliasing of "
              "Java classes instead",
              words_of(kProperties, ", ")))
      ->type_name("KIND,...")
      ->delimiter(',')
      ->allow_extra_args(false);
}

void add_bounds_of_check(CLI::App& check, check::Settings& into, CheckFlags& flags) {
  add_bounds(check, into.how);
  check
      .add_option_function<std::string>(
          "--k", [&into](const std::string& given) { read_k(given, into); },
          std::string(kHelpOfK) + "\nauto: raise N until no path is cut or a limit is reached")
      ->type_name("N|none|auto");
  add_choice(
      check, "--bounds", flags.are_raised, kBounds,
      "Choose whether bounds are raised (default: for Java without any given bound, auto for about "
      "a second per method)\nauto: raise --k, --unwind and --max-array-length, unless they are "
      "given, until no path is cut or a limit is reached; after a defect, for about a second "
      "more\nfixed: raise none");
  check
      .add_option_function<std::string>(
          "--induction", [&into](const std::string& given) { read_rounds(given, into); },
          "Try to prove a method beyond the bounds, by induction on loops and calls. The inductive "
          "step assumes up to N iterations without a failure (default 2)")
      ->type_name("N|off");
  check
      .add_option_function<std::string>(
          "--calls",
          [&into](const std::string& given) {
            constexpr Interval kCalls{0, 4};
            into.calls = static_cast<std::size_t>(read_whole("--calls", given, kCalls));
          },
          "For each defect in a Java instance method, search for a constructor followed by up to N "
          "calls that reach it. This replaces the brief search by the passes of scan")
      ->type_name("N");
  add_accept(check, into.accepted,
             "Report a method as safe within bounds, with exit code 0, if only these bounds cut "
             "its paths; k includes --scope. With --fail-on bug, calls excuses the failures of "
             "objects that no calls build with up to 5 nodes. With --keeps, sharing passes a "
             "method of which only the rule of ownership is open",
             {"k", "unwind", "arrays", "calls", "sharing"});
}

}  // namespace

void add_checking(CLI::App& check, Check& into, CheckFlags& flags) {
  const bool is_view = flags.format == ReportKind::html;
  const std::string usual = is_view ? "html" : "text";
  into.what.purpose = programs::Purpose::judge;
  java_options(into.what).all_classes = true;
  java_options(into.what).jml = jml::Null::by_annotation;
  add_program(check, into.what);
  add_project(check, into.what);
  add_regions(check, into.what);
  add_methods(check, into.how.how, into.of_class, "Check",
              is_view ? "the entry alone; for Java, every class of the file"
                      : "the entry's class; for Java, every class of the file");
  add_merge(check, into.how.how);
  add_invariant(check, into.how.how);
  add_tree(check, into.what);
  check.add_flag_callback(
      "--keeps", [&into] { into.what.keeps.emplace(); },
      "Check that each method keeps the class's checker true, wherever a caller gets an object "
      "back. The checker has @CheckRep or a name such as repOK, unless --assume-method names it");
  check.add_flag_callback(
      "--contents",
      [&into] {
        into.what.keeps.emplace();
        into.how.requires_contents = true;
      },
      "Like --keeps, but pass only if each method of a container is proved to be the operation "
      "that its interface or its name suggests");
  add_contracts(check, into.what);
  add_bounds_of_check(check, into.how, flags);
  add_property(check, into);
  add_choice(check, "--format", flags.format, kKinds,
             fmt::format("Write the result in this format (default {})", usual).c_str());
  add_report(
      check, kKinds,
      [&flags](std::vector<ReportWish> reports) { flags.reports = std::move(reports); }, usual);
  add_replay(check, into.how.trust, into.what, "counterexamples");
  add_second_opinion(check, into.how.has_second_opinion);
  add_nullable(check, into.what);
  only_for_java(
      check.add_flag(
          "--find-invariants", into.find_invariants,
          "Infer class invariants of a Java source first, such as size <= items.length. Methods "
          "assume those that every constructor establishes and every method preserves"),
      into.what);
  add_output(check, flags.output);
  watch_extension(check, kKinds, is_view ? DefaultFormat::html : DefaultFormat::text);
  add_text(check, "--dot", into.pictures, "Draw each counterexample, as DIR/defect-1.dot and so on",
           "DIR");
  check.add_flag("--trace", into.show_trace, "Show the decisions of the path to each defect");
  check.add_flag("--watch", into.watch, "Check again whenever the program changes, until Ctrl-C");
  check.add_flag("-q,--quiet", flags.quiet, kPrintsNoText);
  add_progress(check, into.progress);
  check.add_flag("-v,--verbose", into.verbose, "List every property, also those that pass");
  add_limits(check, into.how.how.limits);
  check.final_callback([&check, &into, &flags] {
    check_methods(check, into.how.how, into.what.entry, into.of_class);
    // --keeps finds its invariant later.
    programs::Wanted with_invariant = into.what;
    if (into.what.keeps) with_invariant.assumed.emplace_back();
    check_invariant(with_invariant, into.how.how);
    if (into.what.keeps && (into.how.has_built_inputs || into.find_invariants))
      throw CLI::ValidationError(
          "--keeps cannot be combined with --inputs built or --find-invariants, which assert "
          "invariants themselves");
    check_merge(into.how.how);
    check_contracts(into.what, into.how.how);
    into.how.is_raising_brief = says_nothing_of_bounds(check);
    if (flags.are_raised || into.how.is_raising_brief) raise_others(check, into.how);
    into.how.may_merge = leaves_merging_open(check, into.how.how);
    // --keeps assumes a checker even if none is named, and seeded calls do not test it.
    into.how.admits_all_calls = admits_all_calls(check) && !into.what.keeps;
    if (check.get_option_no_throw("--fail-on") != nullptr) settle_labels(check, into);
    if (into.what.keeps) settle_keeping(check, into);
    if (into.how.has_built_inputs) settle_built_inputs(check, into);
    if (into.checks_laws && (!programs::may_be_java(into.what.program) || into.find_invariants))
      throw CLI::ValidationError(
          "--property laws: it needs a Java program, and takes no --find-invariants");
    into.reports = wishes(check, flags);
    if (into.watch && into.what.program == "-")
      throw CLI::ValidationError("--watch: standard input cannot be watched");
  });
}

void add_check(CLI::App& check, Check& into, CheckFlags& flags) {
  check.footer(kCheckExamples);
  add_checking(check, into, flags);
  static const std::map<std::string, bool> kInputs{{"any", false}, {"built", true}};
  add_choice(
      check, "--inputs", into.how.has_built_inputs, kInputs,
      "Choose the objects that a Java method gets (default any)\nany: every object of its types, "
      "also a malformed one\nbuilt: those that sequences of public calls build. It is for classes "
      "that store elements and do not look into them. Only bugs count, "
      "elements are lawful, and the method of --assume-method must hold after every call");
  add_label_options(check, into.labels, "all");
  for (const char* name : kLabelOptions) only_for_java(check.get_option(name), into.what);
}

}  // namespace heapsum::options
