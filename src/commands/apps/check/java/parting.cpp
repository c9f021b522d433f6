// SPDX-License-Identifier: Apache-2.0
#include "parting.hpp"

#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/explore/concrete.hpp>

namespace heapsum::check {

std::string parting(const syntax::Program& program, const jvm::Ending& end,
                    const semantics::InputHeap& input) {
  constexpr std::uint64_t kStepsFollowed = 1'000'000;
  if (end.lines.empty()) return {};
  std::set<std::pair<std::string, int>> lines;
  for (const syntax::ExprId at : explore::evaluated(program, input, kStepsFollowed)) {
    const std::uint32_t begin = program[at].where.begin;
    lines.emplace(program.source.file_at(begin),
                  static_cast<int>(program.source.place(begin).line));
  }
  const auto at = jvm::parting(end, [&](const jvm::SourceFrame& f) {
    return lines.contains({f.file, f.line});
  });
  if (!at || at->before.line < 1) return {};
  return fmt::format("; it leaves the path after {}:{} and goes on at {}:{}", at->before.file,
                     at->before.line, at->at.file, at->at.line);
}

}  // namespace heapsum::check
