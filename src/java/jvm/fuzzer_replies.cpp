// SPDX-License-Identifier: Apache-2.0
#include "fuzzer_replies.hpp"

#include <charconv>
#include <sstream>

#include <heapsum/java/literal.hpp>

#include "answer.hpp"
#include "walk_code.hpp"

namespace heapsum::jvm {
namespace {

Draw read_draw(std::istream& words) {
  Draw draw;
  std::string units;
  words >> draw.bits >> units;
  for (std::size_t at = 1; at + 4 <= units.size(); at += 4) {
    std::uint16_t unit = 0;
    std::from_chars(&units[at], &units[at + 4], unit, 16);
    draw.units.push_back(unit);
  }
  return draw;
}

Draws read_draws(std::istream& words) {
  Draws all;
  std::size_t count = 0, slot = 0;
  for (words >> count; count > 0 && words >> slot; --count) all[slot] = read_draw(words);
  return all;
}

std::vector<FailedRun::Frame> read_stack(std::istream& words) {
  std::vector<FailedRun::Frame> all;
  std::size_t count = 0;
  words >> count;
  for (FailedRun::Frame f; count > 0 && words >> f.owner >> f.method >> f.line; --count)
    all.push_back(f);
  return all;
}

/// The word has one character in front, so that it is never empty.
std::string read_text(std::istream& words) {
  std::string word = "=";
  words >> word;
  return url_decoded(word.substr(1));
}

TestRun read_test(std::istream& words) {
  std::string word;
  words >> word;
  TestRun run{word == "-" ? "" : word, read_draws(words)};
  if (!run.exception.empty()) run.stack = read_stack(words);
  std::size_t count = 0;
  for (words >> count; count > 0 && words >> word; --count) run.goals.insert(url_decoded(word));
  for (words >> count; count > 0 && words >> word; --count)
    run.seen.push_back({word[0], read_draw(words)});
  words >> run.state_before >> run.state_after >> count;
  for (Reading r; count > 0 && words >> r.result >> word >> r.is_primitive >> r.seen.kind;
       --count) {
    r.expression = url_decoded(word);
    r.seen.value = read_draw(words);
    words >> r.uses_iterator;
    r.methods = read_text(words);
    run.readings.push_back(r);
  }
  return run;
}

FailedRun read_failure(std::istream& words) {
  std::string word;
  words >> word;
  const std::string message = java::escaped(read_draw(words).units, java::Style::report);
  const std::string subject = java::escaped(read_draw(words).units, java::Style::report);
  return {word == "-" ? "" : word, read_draws(words), read_stack(words), message, subject};
}

/// Replaces each "@n@".
std::string with_literals(const std::string& text, const std::vector<std::string>& literals) {
  std::istringstream parts(text);
  std::string all, part;
  while (std::getline(parts, part, '@')) {
    all += part;
    if (std::size_t n = 0; parts >> n && parts.ignore() && n < literals.size()) all += literals[n];
  }
  return all;
}

std::vector<Walk::Call> read_calls(std::istream& words) {
  std::vector<Walk::Call> calls;
  std::vector<std::string> literals;
  std::size_t count = 0;
  for (words >> count; count > 0 && words; --count)
    calls.push_back(
        {read_text(words), read_text(words), read_text(words), read_text(words), read_text(words)});
  words >> count;
  for (std::string kind; count > 0 && words >> kind; --count) {
    const Draw value = read_draw(words);
    const auto type = classfile::parse_field_descriptor(kind);
    literals.push_back(
        type ? java::literal(java::Primitive{type->kind, value.bits}, java::Style::test)
             : java::literal(value.units, java::Style::test));
  }
  for (Walk::Call& call : calls)
    for (std::string* text : {&call.statement, &call.expression})
      *text = with_literals(*text, literals);
  return calls;
}

Walk read_walk(std::istream& words) {
  Walk walk{read_text(words)};
  walk.as_data = calls_of_walk(walk.code, read_text(words));
  std::size_t count = 0;
  for (words >> walk.focus >> count; count > 0 && words; --count)
    walk.names.push_back(read_text(words));
  walk.calls = read_calls(words);
  walk.typed_calls = read_calls(words);
  if (words >> count && count <= static_cast<std::size_t>(Liberty::null))
    walk.liberty = static_cast<Liberty>(count);
  if (words >> count && count > 0) walk.failure = read_failure(words);
  return walk;
}

}  // namespace

Fuzzed read_fuzzed(const std::string& reply) {
  std::istringstream words(reply);
  std::string word;
  words >> word;
  if (word == "refused") return {Fuzzed::End::refused, reply.substr(reply.find(' ') + 1)};
  Fuzzed all;
  if (word == "late") all.end = Fuzzed::End::late;
  if (word == "blocked") all.end = Fuzzed::End::blocked;
  if (word == "exited") all.end = Fuzzed::End::exited;
  if (word == "stuck") all.end = Fuzzed::End::stuck;
  words >> all.is_built >> all.is_called >> all.is_saturated >> all.unreached;
  all.witness = read_draws(words);
  for (auto& [number, draw] : read_draws(words)) all.strings.push_back(std::move(draw.units));
  std::size_t tests = 0;
  for (words >> tests; tests > 0 && words; --tests) all.tests.push_back(read_test(words));
  for (words >> tests; tests > 0 && words; --tests) all.samples.push_back(read_test(words));
  for (words >> all.work >> tests; tests > 0 && words; --tests)
    all.walks.push_back(read_walk(words));
  while (words >> std::ws && !words.eof()) all.failures.push_back(read_failure(words));
  return all;
}

}  // namespace heapsum::jvm
