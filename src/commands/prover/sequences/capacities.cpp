// SPDX-License-Identifier: Apache-2.0
#include "capacities.hpp"

#include <algorithm>

namespace heapsum::prover {

contents::Conventions as_limit(const Layout::Capacity& capacity, Limit limit) {
  return {{capacity.name + " is",
           limit == Limit::holds ? "a limit" : "too small or too variable for a limit"}};
}

void add_fixed_capacities(Container& c, Layout& layout) {
  for (const syntax::FieldOf& f : c.fields(syntax::Type::Kind::integer))
    if (c.is_fixed(f) && c.always(c.t.at_most(layout.length, c.initial(f))))
      layout.capacities.push_back(
          {[&c, f](const Logs& heap, Value object) { return c.read(heap, object, f).term; },
           c.name_of(f)});
}

contents::Conventions conventions_of(const NewObject& made, const Layout& layout, Container& c) {
  Terms& t = c.t;
  const std::vector<Term> asked = made.numbers.empty() ? std::vector{t.number(1)} : made.numbers;
  contents::Conventions all;
  for (const Layout::Capacity& capacity : layout.capacities)
    if (std::ranges::none_of(asked, [&](Term n) {
          const Term is_small = t.at_most(n, t.number(Wide{1} << kBitsOfElements));
          return c.refutes(t.both(t.both(made.returns, is_small),
                                  t.less(capacity.most(made.heap, made.object), n)));
        }))
      all.insert_range(as_limit(capacity, Limit::gives_way));
  return all;
}

}  // namespace heapsum::prover
