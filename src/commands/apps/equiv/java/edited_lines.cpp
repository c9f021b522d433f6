// SPDX-License-Identifier: Apache-2.0
#include "edited_lines.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::equiv {
namespace {

using LineCode = std::vector<std::int64_t>;
/// One more variable moves the later ones to other slots.
enum class Slots : std::uint8_t { ignored, compared };

/// Returns the opcodes and operands of each line, without the targets of its jumps.
std::map<std::uint32_t, LineCode> code_by_line(const std::optional<classfile::MethodPlace>& m,
                                               Slots slots, classfile::ConstantTable& constants) {
  std::map<std::uint32_t, LineCode> all;
  if (!m || !m->method->code) return all;
  for (const classfile::Instruction& i : m->method->code->instructions) {
    LineCode operands = operands_of(i);
    if (const auto* c = std::get_if<classfile::PoolOperand>(&i.operand))
      operands = {static_cast<std::int64_t>(constants.copy({*m->owner->file}, c->constant))};
    if (slots == Slots::ignored && (std::holds_alternative<classfile::Local>(i.operand) ||
                                    std::holds_alternative<classfile::Increment>(i.operand)))
      operands.erase(operands.begin());
    LineCode& line = all[m->method->code->line_of(i.pc).value_or(0)];
    line.push_back(static_cast<std::int64_t>(family(i.opcode)));
    line.insert(line.end(), operands.begin(), operands.end());
  }
  return all;
}

/// If the edit only deletes or moves lines, the first line that has another one in its place stands for it.
std::set<std::uint32_t> edited_lines(const MemberName& method, const ClassFiles& files) {
  classfile::ConstantTable constants;
  for (const Slots slots : {Slots::ignored, Slots::compared}) {
    const auto was = code_by_line(files.before->place_of(method), slots, constants);
    const auto now = code_by_line(files.after->place_of(method), slots, constants);
    std::multiset<LineCode> unmatched;
    for (const auto& [line, code] : was) unmatched.insert(code);
    std::set<std::uint32_t> all;
    for (const auto& [line, code] : now)
      if (unmatched.extract(code).empty()) all.insert(line);
    const auto code_of = [](const auto& line) -> const LineCode& { return line.second; };
    const auto first = std::ranges::mismatch(was, now, {}, code_of, code_of).in2;
    if (all.empty() && first != now.end()) all.insert(first->first);
    if (!all.empty()) return all;
  }
  return {};
}

}  // namespace

std::string coverage_of_edits(const std::set<MemberName>& edits, const ClassFiles& files,
                              const calls::Goals& taken) {
  constexpr std::size_t kMostLines = 8;
  std::map<std::pair<std::string_view, std::uint32_t>, bool> has_run;
  for (const MemberName& edit : edits) {
    const auto now = files.after->place_of(edit);
    if (!now || !now->method->code || now->method->flags.is_bridge()) continue;
    const std::set<std::uint32_t> ran = calls::lines_run(*now, taken);
    for (const std::uint32_t line : edited_lines(edit, files))
      if (line != 0)
        has_run[{now->owner->file->source_file.value_or(now->owner->name), line}] |=
            ran.contains(line);
  }
  std::vector<std::string> missed;
  for (const auto& [at, is_run] : has_run)
    if (!is_run) missed.push_back(fmt::format("{}:{}", at.first, at.second));
  if (missed.empty()) return has_run.empty() ? "" : "Calls on a JVM ran each edited line.";
  const std::size_t count = missed.size();
  missed.resize(std::min(count, kMostLines));
  return fmt::format("No call on a JVM was seen to run {} of {} edited lines: {}{}.", count,
                     has_run.size(), fmt::join(missed, ", "),
                     count > kMostLines ? " and others" : "");
}

}  // namespace heapsum::equiv
