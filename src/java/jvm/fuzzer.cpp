// SPDX-License-Identifier: Apache-2.0
// The requests to helper/fuzzing/Fuzzer.java.
#include <heapsum/java/literal.hpp>
#include <heapsum/jvm/fuzzer.hpp>
#include <heapsum/jvm/java.hpp>

#include <algorithm>
#include <charconv>
#include <sstream>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "fuzzer_replies.hpp"
#include "session.hpp"

namespace heapsum::jvm {

namespace {

constexpr std::chrono::milliseconds kLongestCampaign{120'000}, kForLateReply{200};

std::string word_of(const std::vector<char16_t>& units) {
  std::string word = "x";
  for (const char16_t unit : units) word += fmt::format("{:04x}", unsigned{unit});
  return word;
}

std::string value_lines(const Draws& draws) {
  std::string lines;
  for (const auto& [slot, draw] : draws)
    lines += fmt::format("value {} {} {}\n", slot, draw.bits, word_of(draw.units));
  return lines;
}

/// A small heap is soon exhausted. The probes and the generator run often, so they are compiled earlier than a replay's code. Real
/// identity hash codes depend on what the JVM did before.
std::vector<std::string> fuzzer_options(Fuzzer::Surroundings surroundings) {
  std::vector<std::string> all{"-Xmx192m", "-XX:CompileThresholdScaling=2"};
  if (surroundings == Fuzzer::Surroundings::fixed)
    all.insert(all.end(), {"-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2"});
  else
    all.insert(all.end(), {"-Dheapsum.varied=true", "-Dline.separator=\r\n", "-Duser.language=de",
                           "-Duser.timezone=Pacific/Marquesas", "-Dfile.encoding=ISO-8859-1",
                           // Compiled code would keep the order that these classes had at first.
                           "-XX:CompileCommand=quiet",
                           "-XX:CompileCommand=exclude,java/util/ImmutableCollections$Set*.*",
                           "-XX:CompileCommand=exclude,java/util/ImmutableCollections$Map*.*"});
  all.emplace_back("Fuzzer");
  return all;
}

std::optional<TestRun> only_run(Fuzzed result) {
  if (result.tests.empty() || result.end != Fuzzed::End::done || result.is_refused) return {};
  return std::move(result.tests[0]);
}

Fuzzed without_reply(const Ending& end) {
  using enum Ending::Kind;
  if (end.kind == absent) return {Fuzzed::End::unavailable, "there is no JVM: " + end.why};
  if (end.kind == no_cage)
    return {Fuzzed::End::no_sandbox,
            "there is no sandbox: " + end.why + " (--replay trusted runs without one)"};
  if (end.kind == ended) return {Fuzzed::End::exited};
  return {end.kind == timed_out ? Fuzzed::End::stuck : Fuzzed::End::late};
}

std::string lines_by_type(std::string_view word,
                          const std::map<std::string, std::set<std::string>>& all) {
  std::string lines;
  for (const auto& [type, names] : all) {
    lines += fmt::format("{} {}", word, hexadecimal(type, "%"));
    for (const std::string& name : names) lines += " " + hexadecimal(name, "%");
    lines += '\n';
  }
  return lines;
}

std::string lines_of(const callers::IteratorTable& table) {
  std::string lines;
  for (const auto& [member, kind] : table.kinds)
    lines += fmt::format("iterator {} {} {}\n", hexadecimal(member, "%"), kind,
                         table.ending.contains(kind));
  for (const std::vector<int>& row : table.rows)
    lines += fmt::format("transitions {}\n", fmt::join(row, " "));
  return lines;
}

}  // namespace

Fuzzer::Fuzzer(std::string home, Trust trust, Surroundings surroundings)
    : session_(
          std::make_unique<HelperSession>(std::move(home), trust, fuzzer_options(surroundings))) {}

Fuzzer::~Fuzzer() = default;

void Fuzzer::reset(const std::string& class_path, const std::string& measured) {
  measured_ = measured;
  class_path_ = class_path;
  session_->use(class_path);
  is_reset_ = true;
}

void Fuzzer::start_ahead() { session_->start_ahead(); }

Fuzzed Fuzzer::search(const DriverClasses& driver, const Campaign& campaign,
                      const cage::Patience& patience) {
  std::string lines = fmt::format("spare {}\nsamples {}\n", campaign.spare, campaign.samples);
  for (const std::int64_t number : campaign.numbers) lines += fmt::format("number {}\n", number);
  if (campaign.has_alternatives) lines += "alternatives\n";
  for (const std::vector<char16_t>& text : campaign.strings)
    lines += "string " + word_of(text) + "\n";
  return ask(driver,
             lines + fmt::format("search {} {} {} {} {}", driver.begin()->first,
                                 hexadecimal(campaign.method, "%"), campaign.seed, campaign.work,
                                 campaign.is_tame),
             patience);
}

std::optional<FailedRun> Fuzzer::shrink(const DriverClasses& driver, const Draws& draws,
                                        const std::vector<std::size_t>& positive,
                                        const cage::Patience& patience) {
  std::string lines = value_lines(draws) + "shrink " + driver.begin()->first;
  for (const std::size_t slot : positive) lines += fmt::format(" {}", slot);
  Fuzzed result = ask(driver, lines, patience);
  if (result.failures.empty()) return {};
  return std::move(result.failures[0]);
}

std::vector<FailedRun> Fuzzer::with_ordinary_values(const DriverClasses& driver, const Draws& draws,
                                                    const cage::Patience& patience) {
  return ask(driver, value_lines(draws) + "ordinary " + driver.begin()->first, patience).failures;
}

Fuzzed Fuzzer::offer(const DriverClasses& driver, const std::string& method, const Draws& draws,
                     const cage::Patience& patience) {
  return ask(driver,
             fmt::format("{}offer {} {}", value_lines(draws), driver.begin()->first,
                         hexadecimal(method, "%")),
             patience);
}

std::optional<TestRun> Fuzzer::repeat(const DriverClasses& driver, const std::string& method,
                                      const cage::Patience& patience) {
  return only_run(ask(driver,
                      fmt::format("repeat {} {}", driver.begin()->first, hexadecimal(method, "%")),
                      patience));
}

std::vector<TestRun> Fuzzer::resample(const DriverClasses& driver,
                                      const std::vector<TestRun>& samples,
                                      const cage::Patience& patience) {
  std::string lines;
  for (const TestRun& run : samples) lines += "sample\n" + value_lines(run.draws);
  return ask(driver, lines + "resample " + driver.begin()->first, patience).samples;
}

std::set<std::string> Fuzzer::shown_branches(const DriverClasses& driver,
                                             const cage::Patience& patience) {
  Fuzzed result = ask(driver, "negate " + driver.begin()->first, patience);
  if (result.tests.empty() || result.end != Fuzzed::End::done) return {};
  return std::move(result.tests[0].goals);
}

Fuzzed Fuzzer::walk(const WalkWish& wish, const cage::Patience& patience) {
  constexpr std::array kAims{"differences", "other-results", "tests", "failures",
                             "law",         "checks",        "keeps", "-"};
  const std::string both =
      class_path_ + (wish.other_class_path.empty() ? "" : ":") + wish.other_class_path;
  const std::vector<std::string> parts = parts_of(both);
  std::string lines = fmt::format("parts {}", parts_of(class_path_).size());
  for (const std::string& part : parts_of(wish.other_class_path))
    lines += fmt::format(" {}", std::ranges::find(parts, part) - parts.begin());
  lines += wish.has_null ? "\nnull\n" : "\n";
  lines += fmt::format("turn {}\n", wish.turn);
  if (wish.is_careful) lines += "careful\n";
  if (wish.is_careless) lines += "careless\n";
  for (const auto& [name, distance] : wish.distances)
    if (wish.aim != WalkWish::Aim::as_before)
      lines += fmt::format("distance {} {}\n", hexadecimal(name, "%"), distance);
  const WalkRestrictions& only = wish.restrictions;
  if (only.compares_only_results) lines += "results\n";
  for (const auto& [word, names] : {std::pair("name", &wish.names),
                                    {"watched", &wish.watched},
                                    {"excluded", &wish.excluded},
                                    {"invariant", &wish.invariants},
                                    {"replacing", &wish.iterators.replacing},
                                    {"ignored", &only.ignored},
                                    {"assumed", &only.assumed},
                                    {"unknown", &only.unknown},
                                    {"static", &only.statics}})
    for (const std::string& name : *names)
      lines += fmt::format("{} {}\n", word, hexadecimal(name, "%"));
  if (wish.aim != WalkWish::Aim::as_before)
    lines += lines_by_type("members", wish.members) + lines_by_type("producers", wish.producers) +
             lines_of(wish.iterators);
  for (const std::int64_t number : wish.numbers) lines += fmt::format("number {}\n", number);
  for (const std::vector<char16_t>& text : wish.strings) lines += "string " + word_of(text) + "\n";
  session_->use(both);
  Fuzzed result = ask({},
                      fmt::format("{}walk {} {} {}", lines, hexadecimal(wish.of, "%"),
                                  kAims.at(static_cast<std::size_t>(wish.aim)), wish.work),
                      patience);
  session_->use(class_path_);
  std::erase_if(result.walks, [](const Walk& one) { return one.focus >= one.calls.size(); });
  return result;
}

std::optional<TestRun> Fuzzer::repeat_walk(const std::string& code,
                                           const cage::Patience& patience) {
  return only_run(ask({}, "rewalk " + hexadecimal(code, "%"), patience));
}

std::optional<std::set<std::string>> goals_of(Machine& java, const std::string& call,
                                              const classfile::ClassFile& measured,
                                              const cage::Patience& patience) {
  constexpr std::chrono::seconds kForCall{2};
  const Ending end =
      java.run(fmt::format("measure {}\n{}", measured.name, call), kForCall, patience);
  if (end.kind != Ending::Kind::returned && end.kind != Ending::Kind::threw) return {};
  std::set<std::string> goals;
  for (const auto& [branch, nothing] : end.state) {
    goals.insert(branch);
    if (end.kind == Ending::Kind::returned) goals.insert("returns " + branch);
  }
  const auto frame =
      std::ranges::find(end.frames, measured.source_file.value_or(""), &SourceFrame::file);
  if (frame != end.frames.end())
    goals.insert(fmt::format("throws {} {}", end.exception, frame->line));
  return goals;
}

Fuzzed Fuzzer::ask(const DriverClasses& driver, const std::string& request,
                   const cage::Patience& patience) {
  std::string lines = std::exchange(is_reset_, false) ? "reset\n" : "";
  lines += fmt::format("order {}\n", order_);
  if (!measured_.empty()) lines += lines_by_type("measure", {{measured_, also_measured_}});
  for (const auto& [name, bytes] : driver)
    lines += fmt::format("class {} {}\n", name, hexadecimal(bytes, ""));
  const auto left =
      std::chrono::duration_cast<std::chrono::milliseconds>(patience.end() - cage::Clock::now());
  // A reply that misses the deadline is lost, and that of walks holds the work of many seconds.
  const auto margin =
      driver.empty() ? std::clamp(left / 10, kForLateReply, 5 * kForLateReply) : kForLateReply;
  const auto reply =
      session_->ask(lines + request, std::min(left - margin, kLongestCampaign), patience);
  Fuzzed result = reply ? read_fuzzed(reply.value().text) : without_reply(reply.error());
  if (!reply)
    note_unanswered(RunKind::seeded_calls, reply.error());
  else if (result.end == Fuzzed::End::blocked)
    note_cut(RunKind::seeded_calls, TimeLimit::waiting);
  else if (result.end == Fuzzed::End::late)
    note_cut(RunKind::seeded_calls,
             left - margin < kLongestCampaign ? TimeLimit::timeout : TimeLimit::campaign);
  result.is_refused = reply && !reply.value().refused.empty();
  if (result.end == Fuzzed::End::stuck) session_->end();
  return result;
}

}  // namespace heapsum::jvm
