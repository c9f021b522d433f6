// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/samples.hpp>

#include <algorithm>
#include <vector>

namespace heapsum::calls {

Numbers numbers_after(Numbers before, jvm::Fuzzed::End end) {
  using enum jvm::Fuzzed::End;
  if (end == stuck && before == Numbers::any) return Numbers::small;
  return end == stuck || end == blocked || end == exited ? Numbers::none : before;
}

drivers::DriverWish Samples::next(const programs::Entry& entry, const Round& round) {
  return {.owner = entry.owner,
          .method = entry.method,
          .calls = round.calls,
          .is_repeated = round.is_repeated,
          .seed = ++count,
          .values = drivers::Values::drawn};
}

drivers::DriverWish after_prefix(drivers::DriverWish drawn, const jvm::Fuzzed& fuzzed) {
  drawn.values = drivers::Values::after_prefix;
  drawn.given = fuzzed.witness;
  return drawn;
}

void StringCorpus::add(const jvm::Strings& found) {
  constexpr std::size_t kMostStrings = 1000;
  for (const std::vector<char16_t>& text : found) {
    std::erase(strings_, text);
    strings_.push_back(text);
  }
  if (strings_.size() > kMostStrings) strings_ = newest(kMostStrings);
}

jvm::Strings StringCorpus::newest(std::size_t most) const {
  return {strings_.end() - static_cast<std::ptrdiff_t>(std::min(strings_.size(), most)),
          strings_.end()};
}

}  // namespace heapsum::calls
