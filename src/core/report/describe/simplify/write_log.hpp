// SPDX-License-Identifier: Apache-2.0
// The writes that a printed path shows, and reads behind them. A read skips the writes that the stated tests show to miss, and
// takes the value of one that they show to hit. A write is left out if it changes nothing, or if a later one hides it.
#pragma once

#include <optional>
#include <vector>

#include "describe/ranges.hpp"
#include "describe/simplify/names.hpp"

namespace heapsum::report {

class WriteLog {
 public:
  struct Write {
    NameId place = 0;  // the field at the start
    guard::Content value{};
    std::uint32_t before = 0;  // the write to the same field of any object
    std::size_t events = 0;    // so many came before it
    bool is_hidden = false;
    std::uint32_t hidden_by = 0;              // 0 also if the later write restored the old content
    guard::TermId holder = guard::kNullTerm;  // the reference through which the program wrote
  };
  /// A read is of the present state, unless it is conditional or serves the picture of the heap.
  enum class Moment : std::uint8_t { present, other };

  WriteLog(NameTable& names, const Ranges& ranges, Journal& journal)
      : names_(names), ranges_(ranges), writes_(journal), fields_(journal), places_(journal) {}

  /// Writes are numbered from 1.
  [[nodiscard]] const Write& operator[](std::uint32_t w) const { return writes_[w - 1]; }
  [[nodiscard]] std::uint32_t size() const { return static_cast<std::uint32_t>(writes_.size()); }

  /// Returns the last write to the field, of any object.
  [[nodiscard]] std::uint32_t last(NameId place) const { return field_of(place).last; }
  void write(NameId place, const guard::Content& value, std::size_t events, guard::TermId holder);
  /// Adds a write that no read is behind.
  void append(NameId place, const guard::Content& value) {
    writes_.push_back({place, value, 0, SIZE_MAX});
  }
  /// The writes after `last` are known to miss the place.
  guard::Content read(NameId place, std::uint32_t last, Moment moment,
                      const guard::Content* traced);
  /// The path will not show this read behind a write, so later writes may hide the ones before it.
  void forget(NameId read);
  /// Returns the condition that the write is to the place.
  guard::Formula hits(std::uint32_t w, NameId place);
  guard::Content at_start(NameId place, const guard::Content* traced = nullptr);

 private:
  struct Field {
    std::uint32_t last = 0;
    std::uint32_t read = 0;  // the last write that a name has behind its `@`
    NameId only_reader =
        NameTable::kNull;           // the newest such name, if no other is behind that write
    std::uint32_t read_before = 0;  // by the others
  };
  struct Place {
    std::optional<guard::Content> content{};
    std::uint32_t as_of = 0;  // it had that content after so many writes
    std::uint32_t written = 0;
  };
  /// The content, or else the write after which it has a name; 0 is the start.
  struct Found {
    std::optional<guard::Content> content{};
    std::uint32_t after = 0;
  };

  Found find(NameId place, std::uint32_t last, const Place& known);
  void note_reader(NameId read);
  bool holds(NameId place, const guard::Content& value, const Place& known);
  [[nodiscard]] Field field_of(NameId place) const;

  NameTable& names_;
  const Ranges& ranges_;
  JournaledVector<Write> writes_;
  JournaledMap<std::uint32_t, Field> fields_;
  JournaledTable<Place> places_;  // by name
};

}  // namespace heapsum::report
