// SPDX-License-Identifier: Apache-2.0
#include "table/rows.hpp"

#include <algorithm>

namespace heapsum::solver::table {
namespace {

std::size_t words_for(std::size_t rows) { return (rows + kWordBits - 1) / kWordBits; }

bool are_of_one_group(const Split& a, const Split& b) {
  return a.parent / kWordBits == b.parent / kWordBits && a.unknown == b.unknown &&
         (a.kind == Split::Kind::comparison) == (b.kind == Split::Kind::comparison);
}

}  // namespace

std::size_t Rows::first_split(Unknown u) const {
  const std::uint32_t after = after_first_split_.get(u.code());
  return after == 0 ? splits_.size() : after - 1;
}

const Split* Rows::last_split_on(Row row, Unknown u, std::size_t since) const {
  for (since = std::max(since, first_split(u)); row != 0 && rows_[row].split >= since;
       row = origin(row).parent)
    if (origin(row).kind != Split::Kind::comparison && origin(row).unknown == u)
      return &origin(row);
  return nullptr;
}

std::size_t Rows::live_count() const {
  std::size_t count = 0;
  for (std::uint32_t w = first_word(); w < end_word(); ++w)
    count += static_cast<std::size_t>(std::popcount(live_[w]));
  return count;
}

Row Rows::split(Split how) {
  how.first = static_cast<Row>(rows_.size());
  const auto index = static_cast<std::uint32_t>(splits_.size());
  if (how.kind != Split::Kind::comparison && first_split(how.unknown) == index)
    after_first_split_.set(how.unknown.code(), index + 1);
  splits_.push_back(how);
  if (!group_ || !are_of_one_group(splits_[*group_], how)) group_ = index;
  ++splits_[*group_].group_size;
  splits_[*group_].group_parents |= bit_of(how.parent);
  rows_[how.parent].first_child = how.first;
  const Data data{index, constraint(how.parent)};
  drop(how.parent);
  for (Row child = how.first; child < how.first + how.count; ++child) {
    rows_.push_back(data);
    if (child % kWordBits == 0) live_.push_back(0);
    live_.back() |= bit_of(child);
  }
  skip_dead_words();
  return how.first;
}

void Rows::skip_dead_words() {
  while (first_word_ < end_word() && live_[first_word_] == 0) ++first_word_;
}

Rows::Mark Rows::mark() {
  const Mark now{rows_.size(), splits_.size(), saved_.size(), first_word_};
  saved_.insert(saved_.end(), live_.begin() + first_word_, live_.end());
  return now;
}

void Rows::undo(const Mark& to) {
  for (; splits_.size() > to.splits; splits_.pop_back()) {
    const std::uint32_t code = splits_.back().unknown.code();
    if (after_first_split_.get(code) == splits_.size()) after_first_split_.set(code, 0);
  }
  rows_.resize(to.rows);
  live_.resize(words_for(to.rows));
  first_word_ = to.first_word;
  saved_.resize(to.saved + live_.size() - first_word_);
  for (std::uint32_t w = first_word(); w < end_word(); ++w)
    live_[w] = saved_[to.saved + w - first_word_];
}

}  // namespace heapsum::solver::table
