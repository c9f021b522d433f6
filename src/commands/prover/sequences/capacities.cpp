// SPDX-License-Identifier: Apache-2.0
#include "capacities.hpp"

#include <algorithm>
#include <array>

#include <boost/algorithm/string/predicate.hpp>

namespace heapsum::prover {

namespace {

bool names_capacity(const std::string& parameter) {
  return std::ranges::any_of(std::array{"cap", "limit", "size", "length"}, [&](const char* word) {
    return boost::algorithm::icontains(parameter, word);
  });
}

}  // namespace

contents::Conventions as_limit(const Layout::Capacity& capacity, Limit limit) {
  return {{capacity.name + " is",
           limit == Limit::holds ? "a limit" : "not a limit that stays as it was asked for"}};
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
  auto asked = made.numbers;
  if (asked.size() > 1)
    std::erase_if(asked, [](const auto& number) { return !names_capacity(number.first); });
  const auto is_as_asked = [&](Term most) {
    if (made.numbers.empty()) return c.refutes(t.both(made.returns, t.at_most(most, kZero)));
    if (asked.size() != 1) return false;
    const Term n = asked[0].second;
    const Term is_usual =
        t.both(made.returns, t.between(t.number(1), n, t.number(Wide{1} << kBitsOfElements)));
    return !c.refutes(t.both(is_usual, t.less(t.number(1), n))) &&
           c.refutes(t.both(is_usual, t.no(t.equal(most, n))));
  };
  contents::Conventions all;
  for (const Layout::Capacity& capacity : layout.capacities)
    if (!is_as_asked(capacity.most(made.heap, made.object)))
      all.insert_range(as_limit(capacity, Limit::gives_way));
  return all;
}

}  // namespace heapsum::prover
