// SPDX-License-Identifier: Apache-2.0
#include "initialisers.hpp"

#include <algorithm>
#include <span>

#include <heapsum/lower/generated_names.hpp>

namespace heapsum::prover {

void EarlyInitialisers::add(Start start) {
  if (!is_final && seen.insert(start.name).second) starts.push_back(std::move(start));
}

void InitialiserWatch::begin() {
  begun_ = m_.now();
  has_passed_ = true;
  m_.on_access = [this](Memory::Access access, ColumnId column, Value object) {
    note(access, column, object);
  };
}

bool InitialiserWatch::end() {
  m_.on_access = nullptr;
  ended_ = m_.now();
  if (has_passed_) writes_ = m_.effects.written.size();
  return has_passed_;
}

void InitialiserWatch::note_begun(const std::string& of) {
  if (std::ranges::count(running_, of) > 0 && running_.back() != of) has_passed_ = false;
}

void InitialiserWatch::note(Memory::Access access, ColumnId column, Value object) {
  if (const auto name = statics_.find(column); name != statics_.end()) {
    const std::string holder = name->second.substr(0, name->second.find('.'));
    if (lower::holds_bookkeeping(holder) ||
        (!running_.empty() && lower::holds_statics_of(holder, running_.back())))
      return;
  } else if (m_.objects.is_older(object.term, begun_ + 1) == kFalse) {
    return;
  }
  if (access == Memory::Access::write)
    has_passed_ = false;
  else
    read_[column] = m_.objects.joined(read_[column], object.kinds);
}

bool InitialiserWatch::is_contradicted() const {
  const std::span later =
      std::span(m_.effects.written).subspan(std::min(writes_, m_.effects.written.size()));
  return std::ranges::any_of(later, [&](const Effects::Written& w) {
    const auto read = read_.find(w.column);
    return read != read_.end() && m_.objects.common(read->second, w.object.kinds) != Kinds{} &&
           m_.objects.is_older(w.object.term, ended_ + 1) != kFalse;
  });
}

}  // namespace heapsum::prover
