// SPDX-License-Identifier: Apache-2.0
// The reader: text → one tree of words and bracketed lists, without any idea of their meaning.
// ( ) and [ ] are read alike, but a closing bracket must be of the kind of its opening one.
// Total on every byte string, and without recursion.
#pragma once

#include <string_view>
#include <vector>

#include <heapsum/base/id.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/base/source.hpp>

namespace heapsum::syntax {

/// Brackets may be nested this deep, so that later passes may recurse over what was read.
constexpr std::size_t kMaxNesting = 1000;

using DatumId = Id<struct DatumTag>;

/// A word (strings are words, with their quotes), or a list with its items chained by `next`. The other kinds are
/// Racket's prefixes, with one item each: ,x  ,@x  'x or `x  and #'x, #(x) and the like.
struct Datum {
  enum class Kind : std::uint8_t { word, list, unquote, splice, quote, hash };
  static constexpr std::uint32_t kNone = 0xffffffff;

  Span where;
  Kind kind = Kind::word;
  std::uint32_t first = kNone;
  std::uint32_t next = kNone;
};

struct DatumTree {
  std::vector<Datum> data;  // the root is the first

  [[nodiscard]] const Datum& operator[](DatumId id) const { return data[id.index()]; }
  [[nodiscard]] std::vector<DatumId> items(DatumId list) const;
};

Result<DatumTree, Diagnostic> read(const Source& source);
/// The brackets and words of a Javalite text.
struct Tokens {
  std::vector<Span> spans;
  bool is_complete = false;  // otherwise they end at a string or comment that is never closed
};
Tokens tokens_of(const Source& source);
/// Reads one of the source's files as Racket. The root is the list of its forms.
Result<DatumTree, Diagnostic> read_racket(const Source& source, std::size_t file);

}  // namespace heapsum::syntax
