// SPDX-License-Identifier: Apache-2.0
#include "sentences.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::prover {

std::vector<std::string> sentences_of(const ClosedForm& form, std::span<const std::string> names,
                                      const std::function<std::string(ColumnId)>& name_of_field) {
  using enum ClosedForm::Part::Form;
  const auto name_of = [&](const Place& place) {
    return place.slot ? names[*place.slot] : name_of_field(place.cell.column);
  };
  const auto change_of = [&](const ClosedForm::Part& part) -> std::string {
    const auto leader = std::ranges::find(form.parts(), part.place.next,
                                          [](const auto& other) { return other.place.unknown; });
    switch (part.form) {
      case same: return "stays as it is";
      case counter:
        return fmt::format("{} by {}", part.step > 0 ? "rises" : "falls",
                           part.step > 0 ? part.step : -part.step);
      case ring_counter: return "moves on by one cell of a ring";
      case cursor:
        return fmt::format("moves {} along {}", part.step == 1 ? "one node" : "two nodes",
                           name_of_field(part.link));
      case derived:
        return leader == form.parts().end() || name_of(leader->place).empty()
                   ? "follows from the previous iteration"
                   : "is the previous " + name_of(leader->place);
      case free: break;
    }
    return {};
  };
  std::vector<std::string> all;
  for (const ClosedForm::Part& part : form.parts())
    if (const std::string name = name_of(part.place); !name.empty() && part.form != free)
      all.push_back(fmt::format("{} {}", name, change_of(part)));
  for (const ColumnId column : form.swept_columns())
    if (const std::string name = name_of_field(column); !name.empty())
      all.push_back(fmt::format("{} is written at a position that the iteration fixes", name));
  return all;
}

}  // namespace heapsum::prover
