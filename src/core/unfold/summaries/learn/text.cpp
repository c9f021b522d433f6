// SPDX-License-Identifier: Apache-2.0
// The lemmas of a summary, in the words of the source. Arithmetic is shown without its wrap-around.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "logic/integers.hpp"
#include "summaries/learn/atoms.hpp"

namespace heapsum::unfold::trees {
namespace {

class Writer {
 public:
  Writer(const Subject& subject, const Atoms& atoms)
      : subject_(subject), logic_(subject.logic), names_(atoms.names) {}

  [[nodiscard]] std::string text(const Expr& whole) const {
    if (const auto name = names_.find(whole); name != names_.end()) return name->second;
    const Expr e = unwrapped(whole);
    if (is(e, logic_.null)) return "null";
    if (logic_.is_constant(e)) return subject_.shown_name(*logic_.field_of(e));
    if (const Field* f = logic_.field_of(e)) return part(e.arg(0)) + "." + subject_.shown_name(*f);
    for (const Subject::Own& own : subject_.own)
      if (is(e, own.at_entry)) return "this." + subject_.shown_name(*own.field);
    if (e.is_numeral()) return e.get_decimal_string(0);
    if (kind_of(e) == Z3_OP_NOT) return negated(e.arg(0));
    if (kind_of(e) == Z3_OP_ITE)
      return fmt::format("{} ? {} : {}", text(e.arg(0)), part(e.arg(1)), part(e.arg(2)));
    const auto sign = kSigns.find(kind_of(e));
    if (sign == kSigns.end()) return e.is_true() ? "true" : e.is_false() ? "false" : "…";
    return joined(e, sign->second.first);
  }

 private:
  /// Each operator, and its negation.
  inline static const std::map<Z3_decl_kind, std::pair<const char*, const char*>> kSigns{
      {Z3_OP_AND, {"&&", nullptr}},   {Z3_OP_OR, {"||", nullptr}}, {Z3_OP_EQ, {"==", "!="}},
      {Z3_OP_DISTINCT, {"!=", "=="}}, {Z3_OP_LE, {"<=", ">"}},     {Z3_OP_LT, {"<", ">="}},
      {Z3_OP_GE, {">=", "<"}},        {Z3_OP_GT, {">", "<="}},     {Z3_OP_ADD, {"+", nullptr}},
      {Z3_OP_SUB, {"-", nullptr}},    {Z3_OP_MUL, {"*", nullptr}}};

  [[nodiscard]] bool is_plain(const Expr& e) const {
    return names_.contains(e) || e.num_args() == 0 || logic_.field_of(e) != nullptr;
  }
  [[nodiscard]] std::string part(const Expr& e) const {
    return is_plain(e) ? text(e) : "(" + text(e) + ")";
  }

  [[nodiscard]] std::string negated(const Expr& e) const {
    const auto sign = kSigns.find(kind_of(e));
    return is_plain(e) || sign == kSigns.end() || sign->second.second == nullptr
               ? "!" + part(e)
               : joined(e, sign->second.second);
  }

  [[nodiscard]] std::string joined(const Expr& e, const char* sign) const {
    std::vector<std::string> parts;
    for (const Expr& operand : operands_of(e)) {
      const Z3_decl_kind inner = kind_of(unwrapped(operand));
      const bool binds_less = inner == Z3_OP_ITE ||
                              (inner != kind_of(e) && (inner == Z3_OP_AND || inner == Z3_OP_OR)) ||
                              (e.is_int() && (kind_of(e) != Z3_OP_ADD || inner == Z3_OP_SUB)) ||
                              (operand.is_bool() && kind_of(e) == Z3_OP_EQ);
      parts.push_back(binds_less ? part(operand) : text(operand));
    }
    return fmt::format("{}", fmt::join(parts, fmt::format(" {} ", sign)));
  }

  const Subject& subject_;
  const Logic& logic_;
  const ExprMap<std::string>& names_;
};

}  // namespace

std::string text_of(const Subject& subject, const Atoms& atoms, const Expr& formula) {
  return Writer(subject, atoms).text(formula);
}

}  // namespace heapsum::unfold::trees
