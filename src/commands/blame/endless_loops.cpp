// SPDX-License-Identifier: Apache-2.0
#include "endless_loops.hpp"

#include <algorithm>
#include <string>

#include <heapsum/analysis/loops.hpp>

namespace heapsum::blame {

namespace {

std::string_view reason_of(analysis::OpenEnd end) {
  using enum analysis::OpenEnd;
  switch (end) {
    case written_as_endless: return "a loop that is written as endless";
    case reads_volatile: return "a loop that reads a volatile field";
    case reads_clock: return "a loop that reads a clock";
    case reads_input: return "a loop that reads input";
    case asks_callback: return "a loop that a callback can end";
    case waits: return "a loop that waits for another thread";
    case exits_jvm: break;
  }
  return "a loop that ends the JVM";
}

bool has_line(const analysis::Loop& loop, std::uint32_t line) {
  const classfile::Code& code = *loop.in.method->code;
  return std::ranges::any_of(loop.body, [&](std::size_t at) {
    return code.line_of(code.instructions[at].pc).value_or(0) == line;
  });
}

}  // namespace

/// A sampled stack may end in an inner loop that is not to blame. So the loops around it count, up to one with an idle iteration.
std::string_view excuse_of_endless_run(classfile::ClassPath& classes,
                                       const std::vector<CodeLine>& lines, bool is_in_callee) {
  std::vector<std::string> own;
  own.reserve(lines.size());
  for (const CodeLine& at : lines) own.emplace_back(at.file->name);
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  analysis::CallGraph code(hierarchy, own);
  bool has_loop = false, are_counted = !is_in_callee;
  for (const CodeLine& at : lines)
    for (const auto& loop :
         loops_of(code, {&hierarchy.find(std::string(at.file->name)), at.method})) {
      if (!has_line(loop, at.line)) continue;
      has_loop |= &at == &lines.front();
      if (is_counted(code, loop)) continue;
      if (const auto end = open_end_of(code, loop)) return reason_of(*end);
      if (progress_unless_idle(code, loop)) return {};
      are_counted = false;
    }
  return has_loop && are_counted ? "a long loop that counts to a limit" : "";
}

}  // namespace heapsum::blame
