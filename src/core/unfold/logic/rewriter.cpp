// SPDX-License-Identifier: Apache-2.0
#include "logic/rewriter.hpp"

namespace heapsum::unfold {

Expr read_through(const Logic& logic, const Reader& read, const Field& f, const Expr& holder) {
  if (is(holder, logic.null) || logic.boxed_in(holder) != nullptr) return logic.content(f, holder);
  if (kind_of(holder) != Z3_OP_ITE) return read(f, holder);
  const Expr first = read_through(logic, read, f, holder.arg(1));
  return logic.choose(holder.arg(0), first, read_through(logic, read, f, holder.arg(2)));
}

Rewriter::Rewriter(Logic& logic, Reader read) : logic_(logic), read_(std::move(read)) {
  if (!read_)
    read_ = [&logic](const Field& f, const Expr& holder) { return logic.content(f, holder); };
}

void Rewriter::put(const Exprs& from, const Exprs& to) {
  for (std::size_t i = 0; i < from.size(); ++i) put(from[i], to[i]);
}

Exprs Rewriter::operator()(const Exprs& all) {
  Exprs images;
  for (const Expr& e : all) images.push_back((*this)(e));
  return images;
}

/// The terms are those of one level of an invariant, whose depth is limited.
Expr Rewriter::operator()(const Expr& e) {
  if (const auto known = images_.find(e); known != images_.end()) return known->second;
  if (e.num_args() == 0 || logic_.is_constant(e)) return e;
  const Expr image = rebuilt(e, (*this)(operands_of(e)));
  images_.emplace(e, image);
  return image;
}

Expr Rewriter::rebuilt(const Expr& e, const Exprs& operands) {
  switch (kind_of(e)) {
    case Z3_OP_AND: return logic_.all(operands);
    case Z3_OP_OR: return logic_.any(operands);
    case Z3_OP_NOT: return logic_.negated(operands[0]);
    case Z3_OP_ITE: return logic_.choose(operands[0], operands[1], operands[2]);
    case Z3_OP_EQ: return logic_.same(operands[0], operands[1]);
    case Z3_OP_LE: return logic_.at_most(operands[0], operands[1]);
    default: break;
  }
  if (const Field* f = logic_.field_of(e)) return read_through(logic_, read_, *f, operands[0]);
  if (logic_.is_tag(e)) return logic_.tag_of(operands[0]);
  const std::vector<z3::expr> plain(operands.begin(), operands.end());
  return e.decl()(static_cast<unsigned>(plain.size()), plain.data());
}

}  // namespace heapsum::unfold
