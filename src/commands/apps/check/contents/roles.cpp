// SPDX-License-Identifier: Apache-2.0
#include "roles.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <ranges>

#include <heapsum/drivers/meanings.hpp>

namespace heapsum::check {

namespace {

using contents::Operation;

struct InterfaceRow {
  std::string_view interface, names, parameters;
  Operation operation;
};

// The first row that fits a method decides.
constexpr auto kOfInterfaces = std::to_array<InterfaceRow>({
    {"Map", "put", "EV", Operation::put},
    {"Map", "putIfAbsent", "EV", Operation::put_if_absent},
    {"Map", "get", "E", Operation::get},
    {"Map", "containsKey", "E", Operation::contains},
    {"Map", "remove", "E", Operation::remove},
    {"Map", "clear", "", Operation::clear},
    {"Map", "size", "", Operation::size},
    {"Map", "isEmpty", "", Operation::is_empty},
    {"SortedMap", "firstKey", "", Operation::min},
    {"SortedMap", "lastKey", "", Operation::max},
    {"NavigableMap", "floorKey", "E", Operation::floor},
    {"NavigableMap", "ceilingKey", "E", Operation::ceiling},
    {"NavigableSet", "floor", "E", Operation::floor},
    {"NavigableSet", "ceiling", "E", Operation::ceiling},
    {"NavigableSet", "pollFirst", "", Operation::remove_min},
    {"NavigableSet", "pollLast", "", Operation::remove_max},
    {"SortedSet", "first", "", Operation::min},
    {"SortedSet", "last", "", Operation::max},
    {"Set", "add", "E", Operation::add},
    {"Deque", "addFirst offerFirst push", "E", Operation::add_first},
    {"Deque", "addLast offerLast add offer", "E", Operation::add_last},
    {"Deque", "removeFirst pollFirst remove poll pop", "", Operation::remove_first},
    {"Deque", "removeLast pollLast", "", Operation::remove_last},
    {"Deque", "getFirst peekFirst element peek", "", Operation::get_first},
    {"Deque", "getLast peekLast", "", Operation::get_last},
    {"Deque", "removeFirstOccurrence", "E", Operation::remove},
    {"List", "add", "E", Operation::add_last},
    {"List", "add", "IE", Operation::add_at},
    {"List", "set", "IE", Operation::set_at},
    {"List", "get", "I", Operation::get_at},
    {"List", "remove", "I", Operation::remove_at},
    {"List", "indexOf", "E", Operation::index_of},
    {"List", "lastIndexOf", "E", Operation::last_index_of},
    {"Queue", "add offer", "E", Operation::enqueue},
    {"Queue", "remove poll", "", Operation::dequeue},
    {"Queue", "element peek", "", Operation::peek},
    {"Collection", "add", "E", Operation::add},
    {"Collection", "remove", "E", Operation::remove},
    {"Collection", "contains", "E", Operation::contains},
    {"Collection", "clear", "", Operation::clear},
    {"Collection", "size", "", Operation::size},
    {"Collection", "isEmpty", "", Operation::is_empty},
});

bool has_special_value(std::string_view method) {
  return drivers::any_word("offer poll peek floor ceiling",
                           [&](std::string_view start) { return method.starts_with(start); });
}

/// The name has one of the words, which are in lower case: "IntSet" has "set", and "Settings" has not.
bool has_word(std::string_view name, std::string_view words) {
  const auto goes_on = [](unsigned char a, unsigned char b) {
    return std::isalpha(a) != 0 && std::islower(b) != 0;
  };
  return std::ranges::any_of(name | std::views::chunk_by(goes_on), [&](const auto& part) {
    return drivers::any_word(words, [&](std::string_view word) {
      return std::ranges::equal(word, part, {}, {},
                                [](unsigned char c) { return std::tolower(c); });
    });
  });
}

class RoleMatcher {
 public:
  explicit RoleMatcher(const ClassShape& shape) : shape_(shape) {
    const auto first_insertion = [&](std::span<const drivers::Meaning> rows,
                                     std::string_view letters) {
      return std::ranges::find_if(shape.methods, [&](const MethodShape& m) {
        return std::ranges::any_of(rows, [&](const drivers::Meaning& row) {
          return row.effect == drivers::Effect::inserts && row.parameters == letters &&
                 fits(row, m);
        });
      });
    };
    auto insertion = first_insertion(drivers::meanings_of_list_or_set(), "E");
    // `insert(int, int)` of a list takes an index.
    if (insertion == shape.methods.end() &&
        (!has_word(shape.name, "list") || has_word(shape.name, "map"))) {
      insertion = first_insertion(drivers::meanings_of_map(), "EV");
      is_map_ = insertion != shape.methods.end();
    }
    is_map_ |= shape.interfaces.contains("Map");
    if (insertion != shape.methods.end()) element_ = insertion->parameters[0];
  }

  [[nodiscard]] std::vector<contents::Role> roles(const MethodShape& m) const {
    if (m.is_constructor) return {{Operation::construct}};
    for (const InterfaceRow& row : kOfInterfaces)
      if (shape_.interfaces.contains(std::string(row.interface)) && takes(row.parameters, m) &&
          drivers::any_word(row.names, [&](std::string_view name) { return name == m.name; }))
        return {{row.operation, row.parameters, m.result.has_value(), row.interface, copies(),
                 has_special_value(m.name)}};
    std::vector<contents::Role> all;
    for (const auto rows :
         {is_map_ ? drivers::meanings_of_map() : drivers::meanings_of_list_or_set(),
          drivers::meanings_of_both()})
      for (const drivers::Meaning& row : rows)
        if (row.operation != Operation::none && fits(row, m))
          all.push_back(
              {beside_others(row.operation), row.parameters, m.result.has_value(), "", copies()});
    return all;
  }

 private:
  [[nodiscard]] bool has(Operation operation) const {
    const auto is_there = [&](const drivers::Meaning& row) {
      return row.operation == operation &&
             std::ranges::any_of(shape_.methods,
                                 [&](const MethodShape& m) { return fits(row, m); });
    };
    return std::ranges::any_of(drivers::meanings_of_both(), is_there) ||
           std::ranges::any_of(drivers::meanings_of_list_or_set(), is_there);
  }

  /// The name of the class, or its only way to take an element, settles a name that leaves the end open.
  [[nodiscard]] Operation beside_others(Operation operation) const {
    using enum Operation;
    const bool is_queue = has_word(shape_.name, "queue") ||
                          std::ranges::contains(shape_.methods, "dequeue", &MethodShape::name);
    if (copies() == contents::Role::Copies::one && (operation == push || operation == enqueue))
      return add;
    if (is_queue && operation == push) return enqueue;
    if (is_queue && (operation == poll || operation == pop)) return dequeue;
    if (has_word(shape_.name, "stack") &&
        (operation == add || (has(pop) && (operation == add_first || operation == add_last))))
      return push;
    constexpr auto kTakenAndShown =
        std::to_array<std::pair<Operation, Operation>>({{remove_min, min},
                                                        {remove_max, max},
                                                        {remove_first, get_first},
                                                        {remove_last, get_last},
                                                        {poll, none},
                                                        {pop, none},
                                                        {dequeue, none}});
    auto taken =
        kTakenAndShown | std::views::filter([&](const auto& one) { return has(one.first); });
    const bool is_settled = (operation == peek || operation == top) &&
                            std::ranges::distance(taken) == 1 && taken.front().second != none;
    return is_settled ? taken.front().second : operation;
  }

  [[nodiscard]] contents::Role::Copies copies() const {
    using enum contents::Role::Copies;
    if (shape_.interfaces.contains("Set")) return one;
    if (has_word(shape_.name, "multi multiset bag")) return many;
    if (has_word(shape_.name, "set")) return one;
    return has_word(shape_.name, "queue heap stack") ? many : any;
  }

  [[nodiscard]] bool fits(char letter, ValueSort sort) const {
    switch (letter) {
      // An int beside elements that are objects is an index.
      case 'E':
        return sort != ValueSort::array &&
               (element_ != ValueSort::object || sort == ValueSort::object) &&
               (sort != ValueSort::flag || element_ == ValueSort::flag);
      case 'V': return sort != ValueSort::array;
      case 'I': return sort == ValueSort::integer;
      case 'N': return sort == ValueSort::integer || sort == ValueSort::number;
      case 'Z': return sort == ValueSort::flag;
      default: return true;
    }
  }

  [[nodiscard]] bool takes(std::string_view letters, const MethodShape& m) const {
    return !m.is_static &&
           std::ranges::equal(letters, m.parameters,
                              [&](char letter, ValueSort sort) { return fits(letter, sort); });
  }

  [[nodiscard]] bool fits(const drivers::Meaning& row, const MethodShape& m) const {
    // `int search(int)` may as well return a position, or 1 for true.
    if (row.operation == Operation::find && element_ != ValueSort::object) return false;
    return drivers::is_name_of(row, m.name) && takes(row.parameters, m) &&
           (m.result ? fits(row.result, *m.result) : row.result == '*' || row.result == '-');
  }

  const ClassShape& shape_;
  bool is_map_ = false;
  std::optional<ValueSort> element_{};
};

}  // namespace

std::vector<std::vector<contents::Role>> roles_of(const ClassShape& shape) {
  const RoleMatcher matcher(shape);
  return {std::from_range, shape.methods | std::views::transform([&](const MethodShape& m) {
                             return matcher.roles(m);
                           })};
}

std::vector<contents::Role> roles_by_names(const std::vector<contents::Role>& roles,
                                           const std::vector<std::string>& parameters) {
  constexpr std::string_view kIndex = "index idx position pos",
                             kMaybeIndex = "index idx position pos i n nth at where offset",
                             kValue = "value val item element elem data";
  const auto names = [&](const contents::Role& role, char letter, std::string_view words) {
    const std::size_t at = role.parameters.find(letter);
    return at < parameters.size() && has_word(parameters[at], words);
  };
  const auto is_contradicted = [&](const contents::Role& role) {
    if (!role.interface.empty()) return false;
    if (role.parameters == "EV") return names(role, 'E', kValue) && names(role, 'V', "key");
    if (role.parameters.size() > 1 && names(role, 'E', kMaybeIndex) &&
        !names(role, 'I', kMaybeIndex))
      return true;
    const bool may_mean_index = role.parameters.size() > 1 || role.operation == Operation::remove;
    return names(role, 'I', kValue) || (may_mean_index && names(role, 'E', kIndex));
  };
  std::vector<contents::Role> all = roles;
  std::erase_if(all, is_contradicted);
  if (!std::ranges::any_of(
          all, [&](const contents::Role& role) { return role.parameters != all[0].parameters; }))
    return all;
  auto chosen = std::ranges::find_if(
      all, [&](const contents::Role& role) { return names(role, 'I', kMaybeIndex); });
  if (chosen == all.end())
    chosen = std::ranges::find_if(all, [](const contents::Role& role) {
      return role.parameters == "IE" || role.parameters == "E";
    });
  return chosen == all.end() ? all : std::vector{*chosen};
}

std::vector<std::string> interfaces_with_roles() {
  std::vector<std::string> all;
  for (const InterfaceRow& row : kOfInterfaces)
    if (!std::ranges::contains(all, row.interface)) all.emplace_back(row.interface);
  return all;
}

}  // namespace heapsum::check
