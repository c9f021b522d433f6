// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/append.hpp>

#include <heapsum/syntax/each_child.hpp>

namespace heapsum::syntax {

std::size_t append_expressions(Program& to, const Program& from) {
  const std::size_t first = to.exprs.size(), first_file = to.source.files().size();
  for (const Source::File& file : from.source.files())
    to.source.add_file(file.name, from.source.text_of(file.where));
  for (Expr e : from.exprs) {
    each_child(e.node, [&](ExprId& child) { child = ExprId(first + child.index()); });
    const std::size_t file = from.source.file_index(e.where.begin);
    const std::uint32_t shift =
        to.source.files()[first_file + file].where.begin - from.source.files()[file].where.begin;
    e.where = {e.where.begin + shift, e.where.end + shift};
    to.exprs.push_back(std::move(e));
  }
  return first;
}

}  // namespace heapsum::syntax
