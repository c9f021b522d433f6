// SPDX-License-Identifier: Apache-2.0
// Sums of integers as text: `x - 2` for `-1 + (-1 + x)`, and `x = 0` for `(-1 + x) = -1`.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/guard/literal_text.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

/// It begins with an operand that is added, and ends with the constant. Each operation but the last has brackets.
std::string Naming::show(Sum sum, bool nested, Budget& left) const {
  const auto literal = [&](std::int64_t n) {
    return guard::literal_text(guard::literal_of(sum.width, n));
  };
  std::vector<Sum::Part>& parts = sum.parts;
  if (parts.size() == 1 && parts[0].times == 1 && sum.constant == 0)
    return show(parts[0].term, nested, left);
  const auto added = std::ranges::find_if(parts, [](const auto& part) { return part.times > 0; });
  std::string text = added == parts.end() ? literal(std::exchange(sum.constant, 0)) : "";
  if (added != parts.end()) std::rotate(parts.begin(), added, added + 1);
  bool is_compound = false;
  const auto append = [&](const char* sign, const std::string& operand) {
    if (std::exchange(is_compound, !text.empty())) text = "(" + text + ")";
    text += is_compound ? sign + operand : operand;
  };
  --left.atoms;
  --left.depth;
  for (const auto& [term, times] : parts) {
    std::string operand = show(term, true, left);
    if (std::abs(times) != 1) operand = fmt::format("({} * {})", literal(std::abs(times)), operand);
    append(times > 0 ? " + " : " - ", operand);
  }
  ++left.depth;
  const bool is_subtracted = sum.constant < 0 && sum.constant != guard::range_of(sum.width).least;
  if (sum.constant != 0)
    append(is_subtracted ? " - " : " + ", literal(is_subtracted ? -sum.constant : sum.constant));
  return nested && is_compound ? "(" + text + ")" : text;
}

std::string Naming::show_equation(guard::Formula f, Budget& left) const {
  const guard::FormulaNode n = terms_.node(f);
  const char* sign = f.negated() ? " != " : " = ";
  // A literal reads better on the right.
  const auto [term, other] =
      n.left.is_literal() ? std::pair(n.right, n.left) : std::pair(n.left, n.right);
  auto sum =
      is_sum(terms_, term) || is_sum(terms_, other) ? sum_of(terms_, term, other) : std::nullopt;
  if (!sum || !(sum->is_shorter() || other.is_literal())) {
    if (other.is_literal())
      if (std::string own = values_->equation(term, other.value(), !f.negated()); !own.empty())
        return own;
    const std::string first = show(term, true, left);
    return first + sign + show(other, true, left);
  }
  if (sum->parts.empty()) return (sum->constant == 0) != f.negated() ? "true" : "false";
  if (sum->parts[0].times < 0) sum = sum->negated();
  Sum moved = sum->negated();
  std::erase_if(moved.parts, [](const Sum::Part& part) { return part.times < 0; });
  std::erase_if(sum->parts, [](const Sum::Part& part) { return part.times < 0; });
  sum->constant = 0;
  if (moved.parts.empty() && sum->parts.size() == 1 && sum->parts[0].times == 1) {
    using enum TermBound::Kind;
    return show(TermBound{sum->parts[0].term, f.negated() ? differs : equal, moved.constant}, left);
  }
  const std::string first = show(*std::move(sum), true, left);
  return first + sign + show(std::move(moved), true, left);
}

}  // namespace heapsum::report
