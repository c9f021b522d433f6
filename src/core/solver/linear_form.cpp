// SPDX-License-Identifier: Apache-2.0
#include "linear_form.hpp"

#include <algorithm>
#include <span>

namespace heapsum::solver {
namespace {

using guard::NumberKind;
using guard::NumberTerm;

/// Computes without sign, where overflow is defined.
class Collector {
 public:
  Collector(const guard::Terms& terms, NumberTerm like) : terms_(terms), is_wide_(like.is_wide()) {}

  void add(NumberTerm root, std::uint64_t times) {
    constexpr int kMostNodes = 64;
    std::vector<Multiple> open{{root, times}};
    for (int nodes = 0; !open.empty(); ++nodes) {
      const Multiple next = open.back();
      open.pop_back();
      if (next.term.is_literal()) {
        constant_ += next.factor * static_cast<std::uint64_t>(next.term.value());
      } else if (nodes >= kMostNodes || !take_apart(next, open)) {
        collect(next);
      }
    }
  }

  [[nodiscard]] std::optional<LinearForm> form() const {
    if (!has_cancelled_) return std::nullopt;
    LinearForm made{with_sign(constant_)};
    for (const auto& [term, factor] : summands_) {
      if (with_sign(factor) > 0) made.plus.push_back({term, with_sign(factor)});
      if (with_sign(factor) < 0) made.minus.push_back({term, with_sign(-factor)});
    }
    return made;
  }

 private:
  struct Multiple {
    NumberTerm term;
    std::uint64_t factor;
  };

  bool take_apart(Multiple whole, std::vector<Multiple>& open) const {
    const guard::NumberNode& n = terms_.node(whole.term);
    if (n.kind == NumberKind::multiply && n.left.is_literal()) {
      open.push_back({n.right, whole.factor * static_cast<std::uint64_t>(n.left.value())});
      return true;
    }
    if (n.kind != NumberKind::add && n.kind != NumberKind::subtract) return false;
    open.push_back({n.right, n.kind == NumberKind::add ? whole.factor : -whole.factor});
    open.push_back({n.left, whole.factor});
    return true;
  }

  void collect(Multiple one) {
    const auto known = std::ranges::find(summands_, one.term, &Multiple::term);
    if (known == summands_.end()) return summands_.push_back(one);
    has_cancelled_ |= (with_sign(known->factor) < 0) != (with_sign(one.factor) < 0);
    known->factor += one.factor;
  }

  [[nodiscard]] std::int64_t with_sign(std::uint64_t n) const {
    return is_wide_ ? static_cast<std::int64_t>(n) : static_cast<std::int32_t>(n);
  }

  const guard::Terms& terms_;
  bool is_wide_, has_cancelled_ = false;
  std::uint64_t constant_ = 0;
  std::vector<Multiple> summands_;
};

bool is_sum(const guard::Terms& terms, NumberTerm t) {
  if (t.is_literal() || t.is_float()) return false;
  return terms.node(t).kind == NumberKind::add || terms.node(t).kind == NumberKind::subtract;
}

NumberTerm sum_of(guard::Terms& terms, std::span<const LinearForm::Summand> summands,
                  NumberTerm constant) {
  NumberTerm sum = literal_like(constant, 0);
  for (const auto& [term, factor] : summands)
    sum = terms.add(sum, terms.multiply(literal_like(constant, factor), term));
  return terms.add(constant, sum);
}

}  // namespace

std::optional<LinearForm> cancelled(const guard::Terms& terms, NumberTerm a, NumberTerm b) {
  if (!is_sum(terms, a) && !is_sum(terms, b)) return std::nullopt;
  Collector all(terms, a);
  all.add(a, 1);
  all.add(b, ~std::uint64_t{0});
  return all.form();
}

NumberTerm normalized(guard::Terms& terms, NumberTerm t) {
  const std::optional<LinearForm> form = cancelled(terms, t);
  if (!form) return t;
  const NumberTerm plus = sum_of(terms, form->plus, literal_like(t, form->constant));
  return terms.subtract(plus, sum_of(terms, form->minus, literal_like(t, 0)));
}

guard::Formula normalized_equation(guard::Terms& terms, NumberTerm a, NumberTerm b) {
  const std::optional<LinearForm> form = cancelled(terms, a, b);
  if (!form) return terms.equal(a, b);
  const NumberTerm plus = sum_of(terms, form->plus, literal_like(a, form->constant));
  return terms.equal(plus, sum_of(terms, form->minus, literal_like(a, 0)));
}

}  // namespace heapsum::solver
