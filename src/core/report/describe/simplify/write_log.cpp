// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/write_log.hpp"

#include <algorithm>

namespace heapsum::report {

[[gnu::flatten]] WriteLog::Field WriteLog::field_of(NameId place) const {
  const Field* field = fields_.find(names_[place].key.detail);
  return field != nullptr ? *field : Field{};
}

guard::Formula WriteLog::hits(std::uint32_t w, NameId place) {
  const Name::Key a = names_[(*this)[w].place].key, b = names_[place].key;
  guard::Terms& terms = names_.terms();
  guard::Formula is_index = guard::yes();
  if (a.index != b.index) {
    is_index = terms.equal(a.index, b.index);
    if (const auto known = ranges_.value(is_index)) is_index = guard::constant(*known);
    if (is_index.is_false() || ranges_.value(terms.less(a.index, b.index)) == true ||
        ranges_.value(terms.less(b.index, a.index)) == true)
      return guard::no();
  }
  return terms.both(is_index, names_.equation(names_.simplest(a.base), names_.simplest(b.base)));
}

WriteLog::Found WriteLog::find(NameId place, std::uint32_t last, const Place& known) {
  constexpr std::size_t kMostSkipped = 64;  // so that the work is linear in the path
  std::uint32_t w = last;
  for (std::size_t skipped = 0; w > known.as_of; w = (*this)[w].before) {
    if ((*this)[w].is_hidden) continue;
    const guard::Formula hit = hits(w, place);
    if (hit.is_true()) return {(*this)[w].value};
    if (hit.is_false() && ++skipped <= kMostSkipped) continue;
    // A later fact about the two holders would make this simpler.
    names_.same(names_.simplest(names_[(*this)[w].place].key.base),
                names_.simplest(names_[place].key.base));
    return {.after = w};
  }
  return {known.content};
}

guard::Content WriteLog::at_start(NameId place, const guard::Content* traced) {
  return names_.is_allocated(names_[place].key.base) ? names_.default_of(place)
                                                     : names_.value(place, traced);
}

guard::Content WriteLog::read(NameId place, std::uint32_t last, Moment moment,
                              const guard::Content* traced) {
  // Most fields are never written.
  if (moment == Moment::present && this->last(place) == 0) return at_start(place, traced);
  auto [content, after] = find(place, last, moment == Moment::present ? places_[place] : Place{});
  if (after > 0) {
    const NameId late = names_.like(names_[place], names_[place].key.base, after);
    note_reader(late);
    content = names_.value(late, traced);
  }
  if (!content) content = at_start(place, traced);
  if (moment == Moment::present) places_.set(place, {content, size(), places_[place].written});
  return *content;
}

void WriteLog::note_reader(NameId read) {
  Field field = field_of(read);
  const std::uint32_t after = names_[read].key.after;
  field.only_reader = field.read < after ? read : NameTable::kNull;
  field.read_before = std::exchange(field.read, std::max(field.read, after));
  fields_.set(names_[read].key.detail, field);
}

void WriteLog::forget(NameId read) {
  if (const Field field = field_of(read); field.only_reader == read)
    fields_.set(names_[read].key.detail, {field.last, field.read_before});
}

bool WriteLog::holds(NameId place, const guard::Content& value, const Place& known) {
  const auto [content, after] = find(place, last(place), known);
  if (content) return names_.simplest(*content) == value;
  const bool has_name = names_[place].value || names_.is_allocated(names_[place].key.base);
  return after == 0 && has_name && names_.simplest(at_start(place)) == value;
}

void WriteLog::write(NameId place, const guard::Content& value, std::size_t events,
                     guard::TermId holder) {
  const Place known = places_[place];
  if (holds(place, value, known)) return;
  Field field = field_of(place);
  if (known.written > field.read) {
    writes_.edit(known.written - 1).is_hidden = true;
    while (field.last > 0 && (*this)[field.last].is_hidden) field.last = (*this)[field.last].before;
    fields_.set(names_[place].key.detail, field);
    places_.set(place, {value, size()});
    // The write may restore what the hidden one has overwritten.
    if (holds(place, value, {})) return;
    writes_.edit(known.written - 1).hidden_by = size() + 1;
  }
  writes_.push_back({place, value, field.last, events, false, 0, holder});
  field.last = size();
  fields_.set(names_[place].key.detail, field);
  places_.set(place, {value, size(), size()});
}

}  // namespace heapsum::report
