// SPDX-License-Identifier: Apache-2.0
// Intrinsics that cut and join arrays of characters. A result has room for all that its operands may hold, so no bound cuts it.
#include <algorithm>
#include <utility>
#include <vector>

#include "intrinsics/sequence.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::intrinsics {

namespace {

using Elements = std::vector<NumberTerm>;

// A call that needs more cases, over all elements of its result, runs its body.
constexpr std::int64_t kMostCopyCases = kMostElements;

/// An index, with the values that it may have.
struct Offset {
  NumberTerm term;
  std::int64_t least, greatest;

  [[nodiscard]] std::int64_t cases(std::int64_t size) const {
    return std::min(greatest, size) - least + 1;
  }
};

Offset offset_in(const Call& call, const Sequence& in, NumberTerm t) {
  const auto [least, greatest] = bounded_range(call, t);
  const std::int64_t last =
      std::max<std::int64_t>(in.is_open() ? greatest : std::min(greatest, in.size()), 0);
  return {t, std::clamp<std::int64_t>(least, 0, last), last};
}

/// in[from + i]
NumberTerm shifted(const Call& call, const Sequence& in, const Offset& from, std::int64_t i) {
  guard::Terms& terms = call.s.terms;
  std::int64_t last = std::min(from.greatest, in.size() - i - (in.is_open() ? 0 : 1));
  NumberTerm all = in[last + i];
  while (last-- > from.least) {
    const NumberTerm one = in[last + i];
    all = terms.if_then_else(terms.equal(from.term, NumberTerm::literal(last)), one, all);
  }
  return all;
}

/// Returns a term that equals the length, and from which bounded_range can tell that it is small.
NumberTerm clamped(const Call& call, NumberTerm length, std::int64_t size) {
  constexpr std::int64_t kSlack = 2;
  guard::Terms& terms = call.s.terms;
  const auto [least, greatest] = bounded_range(call, length);
  const NumberTerm zero{}, top = NumberTerm::literal(size);
  if (least < -kLongestSymbolic)
    length = terms.if_then_else(terms.less(length, zero), zero, length);
  return greatest > size + kSlack ? terms.if_then_else(terms.less(length, top), length, top)
                                  : length;
}

Reference allocated(const Call& call, NumberTerm length, const Elements& elements,
                    std::size_t room) {
  Object array{.of = call.method.result.resolved.of};
  array.fields.assign(room + 1, NumberTerm{});
  array.fields[syntax::kLength.index()] = length;
  std::ranges::copy(elements, array.fields.contents().begin() + 1);
  return Reference(call.c.heap.add_made(std::move(array)));
}

/// The head up to an index, followed by the tail.
class Splice {
 public:
  Splice(const Call& call, const Sequence& head, NumberTerm at, const Sequence& tail)
      : call_(call),
        terms_(call.s.terms),
        head_(head),
        tail_(tail),
        at_(offset_in(call, head, at)),
        size_(std::min(at_.greatest, head.size()) + tail.size()) {}

  /// Returns nothing if the result is too large. A path on which the length overflows has run out of memory, and is left out.
  [[nodiscard]] std::optional<NumberTerm> length() const {
    if (size_ > kMostElements || at_.cases(size_) * tail_.size() > kMostCopyCases) return {};
    const NumberTerm sum = terms_.add(at_.term, tail_.length());
    if (!head_.is_open() && !tail_.is_open()) return clamped(call_, sum, size_);
    const Formula is_length = terms_.less_equal(NumberTerm{}, sum);
    const guard::Verdict verdict = call_.s.ask(call_.c, is_length);
    if (!verdict.may_hold()) return {};
    call_.c.path = call_.c.path.with_fact(is_length, verdict.model);
    return sum;
  }

  [[nodiscard]] std::size_t size() const { return static_cast<std::size_t>(size_); }
  /// The number of elements that are certainly those of the head.
  [[nodiscard]] std::size_t kept() const { return static_cast<std::size_t>(at_.least); }

  [[nodiscard]] Elements elements_from(std::size_t first) const {
    Elements all;
    for (auto i = static_cast<std::int64_t>(first); i < size_; ++i) all.push_back(element(i));
    return all;
  }

 private:
  [[nodiscard]] NumberTerm element(std::int64_t i) const {
    NumberTerm all = i < at_.greatest ? head_[i] : tail_[i - at_.greatest];
    const std::int64_t first =
        tail_.is_open() ? at_.least : std::max(at_.least, i - tail_.size() + 1);
    for (std::int64_t at = std::min(i, at_.greatest - 1); at >= first; --at) {
      const NumberTerm one = tail_[i - at];
      all = terms_.if_then_else(terms_.equal(at_.term, NumberTerm::literal(at)), one, all);
    }
    return all;
  }

  const Call& call_;
  guard::Terms& terms_;
  const Sequence &head_, &tail_;
  Offset at_;
  std::int64_t size_;
};

}  // namespace

Returned element(const Call& call) {
  const Sequence in(call, 0);
  return shifted(call, in, offset_in(call, in, call.number(1)), 0);
}

Returned slice(const Call& call) {
  const Sequence in(call, 0);
  const Offset from = offset_in(call, in, call.number(1));
  const NumberTerm length = call.number(2);
  const std::int64_t size = std::clamp<std::int64_t>(bounded_range(call, length).greatest, 0,
                                                     in.size() - (in.is_open() ? 0 : from.least));
  const bool is_outside = length.is_literal() && length.value() != size && !in.is_open();
  if (is_outside || from.cases(in.size()) * size > kMostCopyCases) return {};
  Elements all;
  for (std::int64_t i = 0; i < size; ++i) all.push_back(shifted(call, in, from, i));
  return allocated(call, in.is_open() ? length : clamped(call, length, size), all, all.size());
}

Returned joined(const Call& call) {
  const Sequence head(call, 0), tail(call, 1);
  const Splice splice(call, head, head.length(), tail);
  const auto length = splice.length();
  if (!length) return {};
  return allocated(call, *length, splice.elements_from(0), splice.size());
}

/// The caller gives the head up, so its spare room may take the result: appending takes constant amortised time.
Returned with_tail(const Call& call) {
  constexpr std::size_t kLeastRoom = 32;
  const Sequence head(call, 0), tail(call, 2);
  const Splice splice(call, head, call.number(1), tail);
  const auto length = splice.length();
  if (!length) return {};
  if (head.is_open() || tail.is_open())
    return allocated(call, *length, splice.elements_from(0), splice.size());
  Reference old = call.reference(0);
  Heap& heap = call.c.heap;
  const bool is_in_trace =
      call.c.is_deferred() && deferred::Store(call.s, call.c).has_term(old.location());
  if (!old.is_certain() || old.location().is_input() || is_in_trace ||
      most_elements(heap[old.location()]) < splice.size())
    return allocated(call, *length, splice.elements_from(0),
                     std::max(2 * splice.size(), kLeastRoom));
  std::size_t index = splice.kept();
  for (const NumberTerm one : splice.elements_from(index))
    heap.put(old.location(), syntax::element_slot(index++), one);
  heap.put(old.location(), syntax::kLength, *length);
  return old;
}

}  // namespace heapsum::semantics::intrinsics
