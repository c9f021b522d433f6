// SPDX-License-Identifier: Apache-2.0
// The requests to helper/fuzzing/Fuzzer.java, and its replies.
#include <heapsum/jvm/fuzzer.hpp>

#include <algorithm>
#include <charconv>
#include <sstream>
#include <utility>

#include <fmt/format.h>

#include "session.hpp"

namespace heapsum::jvm {

namespace {

constexpr std::chrono::milliseconds kLongestCampaign{120'000}, kForLateReply{200};

std::string word_of(const std::vector<char16_t>& units) {
  std::string word = "x";
  for (const char16_t unit : units) word += fmt::format("{:04x}", unsigned{unit});
  return word;
}

Draws read_draws(std::istream& words) {
  Draws all;
  std::size_t count = 0, slot = 0;
  std::string units;
  for (words >> count; count > 0 && words >> slot && words >> all[slot].bits >> units; --count)
    for (std::size_t at = 1; at + 4 <= units.size(); at += 4) {
      std::uint16_t unit = 0;
      std::from_chars(&units[at], &units[at + 4], unit, 16);
      all[slot].units.push_back(unit);
    }
  return all;
}

Fuzzed read_fuzzed(const std::string& reply) {
  std::istringstream words(reply);
  std::string word;
  words >> word;
  if (word == "refused") return {Fuzzed::End::refused, reply.substr(reply.find(' ') + 1)};
  Fuzzed all;
  if (word == "late") all.end = Fuzzed::End::late;
  if (word == "blocked") all.end = Fuzzed::End::blocked;
  if (word == "stuck") all.end = Fuzzed::End::stuck;
  words >> all.is_built >> all.is_called >> all.is_saturated >> all.unreached;
  all.witness = read_draws(words);
  for (auto& [number, draw] : read_draws(words)) all.strings.push_back(std::move(draw.units));
  while (words >> word) {
    FailedRun run{word == "-" ? "" : word, read_draws(words)};
    std::size_t count = 0;
    words >> count;
    for (FailedRun::Frame f; count > 0 && words >> f.owner >> f.method >> f.line; --count)
      run.stack.push_back(f);
    all.failures.push_back(std::move(run));
  }
  return all;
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

}  // namespace

// A small heap is soon exhausted. All identity hash codes are equal, since they would depend on what the JVM did before.
// A driver runs too seldom for reflection to generate a class for it.
Fuzzer::Fuzzer(std::string home, Trust trust)
    : session_(std::make_unique<HelperSession>(
          std::move(home), trust,
          std::vector<std::string>{"-Xmx192m", "-XX:+UnlockExperimentalVMOptions", "-XX:hashCode=2",
                                   "-Dsun.reflect.inflationThreshold=2000", "Fuzzer"})) {}

Fuzzer::~Fuzzer() = default;

void Fuzzer::reset(const std::string& class_path) {
  session_->use(class_path);
  is_reset_ = true;
}

Fuzzed Fuzzer::search(const DriverClasses& driver, const Campaign& campaign,
                      const cage::Patience& patience) {
  std::string lines;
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
  std::string lines;
  for (const auto& [slot, draw] : draws)
    lines += fmt::format("value {} {} {}\n", slot, draw.bits, word_of(draw.units));
  lines += "shrink " + driver.begin()->first;
  for (const std::size_t slot : positive) lines += fmt::format(" {}", slot);
  Fuzzed result = ask(driver, lines, patience);
  if (result.failures.empty()) return {};
  return std::move(result.failures[0]);
}

Fuzzed Fuzzer::ask(const DriverClasses& driver, const std::string& request,
                   const cage::Patience& patience) {
  std::string lines = std::exchange(is_reset_, false) ? "reset\n" : "";
  for (const auto& [name, bytes] : driver)
    lines += fmt::format("class {} {}\n", name, hexadecimal(bytes, ""));
  const auto left =
      std::chrono::duration_cast<std::chrono::milliseconds>(patience.latest - cage::Clock::now());
  const auto reply =
      session_->ask(lines + request, std::min(left - kForLateReply, kLongestCampaign), patience);
  Fuzzed result = reply ? read_fuzzed(reply.value().text) : without_reply(reply.error());
  if (result.end == Fuzzed::End::stuck) session_->end();
  return result;
}

}  // namespace heapsum::jvm
