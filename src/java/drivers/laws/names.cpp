// SPDX-License-Identifier: Apache-2.0
#include "names.hpp"

#include <algorithm>
#include <set>
#include <span>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>

#include "members.hpp"

namespace heapsum::drivers {

namespace {

using enum Effect;

// Words in the name of a class.
constexpr std::string_view kInexactWords =
                               "Bloom Filter Sketch Random Weak Soft Identity Expir Multi",
                           kListWords = "List Vector Deque Sequence",
                           kUnorderedWords = "Bag Set Hash Pool", kHeapWords = "Heap Priority PQ",
                           kTreeWords = "Tree BST",
                           kMapWords = "Map Table Dict Hash Search BST AVL";

bool is_int(const ValueType& type) { return type.descriptor() == "I"; }

/// Returns the class of the values that the law passes for a type; empty if it has none.
std::string_view class_of_values(const ValueType& type) {
  if (type.dimensions > 0) return {};
  if (type.name == classfile::kString) return classfile::kString;
  if (type.name == "J" || type.name == "java/lang/Long") return "java/lang/Long";
  const bool takes_integer =
      any_word("I java/lang/Integer java/lang/Number java/lang/Comparable java/lang/Object",
               [&](std::string_view name) { return name == type.name; });
  return takes_integer ? "java/lang/Integer" : "";
}

/// An int beside generic elements is an index.
bool holds(const ValueType& type, const ValueType& element) {
  if (type.descriptor() == ValueType{}.descriptor()) return true;
  return class_of_values(type) == class_of_values(element) &&
         (!type.is_primitive || element.is_primitive || element.name == class_of_values(element)) &&
         (!type.is_primitive || !element.is_variable);
}

class Matcher {
 public:
  Matcher(Api& api, const classfile::ClassFile& c, const std::vector<std::string>& excluded)
      : api_(api), c_(c), name_(c.name.substr(c.name.find_last_of("/$") + 1)) {
    std::set<std::string> seen;
    for (const auto& [owner, m] : api.methods(c)) {
      has_contracts_ |= m->name.ends_with(jml::kContract);
      if (!m->code || m->flags.is_static() || m->flags.is_synthetic() ||
          !seen.insert(
                   fmt::format("{}{}", m->name, m->descriptor.substr(0, m->descriptor.find(')'))))
               .second ||
          !api.is_open(c, *m, package_of(c.name)) || (owner != &c && !m->flags.is_public()))
        continue;
      if (m->name == "<init>") {
        if (owner == &c) constructors_.push_back(m);
      } else if (std::ranges::count(excluded, m->name) == 0) {
        open_.push_back({owner, m, {}});
      }
    }
  }

  /// The preconditions of a contract may rule out the calls of the law.
  std::optional<Container> container() && {
    if (has_contracts_ || is_named(kInexactWords) || !find_types()) return {};
    for (NamedMethod one : open_) {
      add_meanings(one, found_.value ? meanings_of_map() : meanings_of_list_or_set());
      add_meanings(one, meanings_of_both());
      drop_positions(one.meanings);
      if (!one.meanings.empty()) found_.methods.push_back(std::move(one));
    }
    for (const classfile::Method* m : constructors_)
      if (builds_empty(*m)) found_.constructors.push_back(m);
    const bool takes = std::ranges::any_of(found_.methods, [](const NamedMethod& m) {
      return m.meanings[0]->effect == removes && m.meanings[0]->parameters.empty() &&
             m.meanings[0]->word != "clear";
    });
    const bool shows = found_.value ? has("get") : has(shows_elements) || takes;
    if (!has(inserts) || !shows || found_.constructors.empty()) return {};
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_named(std::string_view words) const {
    return any_word(words, [&](std::string_view word) { return name_.contains(word); });
  }

  [[nodiscard]] bool has(std::string_view word) const {
    return std::ranges::any_of(found_.methods,
                               [&](const NamedMethod& m) { return m.meanings[0]->word == word; });
  }

  [[nodiscard]] bool has(Effect effect) const {
    return std::ranges::any_of(
        found_.methods, [&](const NamedMethod& m) { return m.meanings[0]->effect == effect; });
  }

  TypeBindings bindings(const NamedMethod& m) {
    return bindings_in(api_, {std::string(c_.name)}, *m.owner);
  }

  /// Returns the parameters of the methods that a row with such parameters may take for insertions.
  std::vector<std::vector<ValueType>> insertions(std::span<const Meaning> rows,
                                                 std::string_view parameters) {
    std::vector<std::vector<ValueType>> all;
    for (const NamedMethod& m : open_)
      for (const Meaning& row : rows)
        if (row.effect == inserts && row.parameters == parameters &&
            m.method->type->parameters.size() == parameters.size() &&
            is_name_of(row, m.method->name)) {
          std::vector<ValueType> types = parameter_types(*m.owner, *m.method, bindings(m));
          if (std::ranges::none_of(types, &std::string_view::empty, class_of_values) &&
              (row.word != "put" || may_put(*m.method, types[0])))
            all.push_back(std::move(types));
        }
    return all;
  }

  /// `add(int, int)` also adds an edge to a graph, or a number to a sum.
  [[nodiscard]] bool may_put(const classfile::Method& m, const ValueType& key) const {
    return m.name == "put" || key.is_variable || is_named(kMapWords);
  }

  /// A class that inserts values of several types, such as a builder of strings, is not a container.
  bool find_types() {
    auto all = insertions(meanings_of_list_or_set(), "E");
    if (all.empty()) all = insertions(meanings_of_map(), "EV");
    if (all.empty())
      for (const auto& types : insertions(meanings_of_list_or_set(), "IE"))
        if (is_int(types[0]) && (is_named(kListWords) || !types[1].is_primitive))
          all.push_back({types[1]});
    if (all.empty()) return false;
    found_.element = all[0][0];
    if (all[0].size() == 2) found_.value = all[0][1];
    return std::ranges::all_of(all, [&](const std::vector<ValueType>& types) {
      return std::ranges::equal(types, all[0], {}, &ValueType::descriptor, &ValueType::descriptor);
    });
  }

  bool fits(char letter, const ValueType& type) {
    const auto is_a = [&](const char* above) {
      return !type.is_primitive && api_.hierarchy().is_below(type.name, above);
    };
    switch (letter) {
      case 'E': return holds(type, found_.element);
      case 'V': return holds(type, found_.value.value_or(ValueType{}));
      case 'I': return is_int(type);
      case 'N': return is_int(type) || type.descriptor() == "J";
      case 'Z': return type.descriptor() == "Z";
      case 'C':
        return type.dimensions == 1 || is_a("java/lang/Iterable") || is_a("java/util/Iterator");
      default: return letter == '*';
    }
  }

  void add_meanings(NamedMethod& to, std::span<const Meaning> rows) {
    const classfile::Method& m = *to.method;
    for (const Meaning& row : rows) {
      if (!is_name_of(row, m.name)) continue;
      const auto fit = [&](char letter, const ValueType& type) { return fits(letter, type); };
      const bool fits_result = m.type->returns
                                   ? fits(row.result, result_type(*to.owner, m, bindings(to)))
                                   : row.result == '*' || row.result == '-';
      if (fits_result &&
          std::ranges::equal(row.parameters, parameter_types(*to.owner, m, bindings(to)), fit))
        to.meanings.push_back(&row);
    }
    // `int search(int)` may as well return a position, or 1 for true.
    if (!to.meanings.empty() && to.meanings[0]->word == "find" && is_int(found_.element))
      to.meanings.clear();
  }

  /// The positions in a heap or a bag are those of its array, and a tree has none.
  void drop_positions(std::vector<const Meaning*>& meanings) const {
    if (is_named(kListWords)) return;
    const auto has_index = [](const Meaning* row) {
      return row->word.ends_with("At") || row->word.ends_with("ndexOf");
    };
    const auto has_end = [](const Meaning* row) {
      return row->effect != inserts &&
             any_word("poll peek removeFirst removeLast getFirst getLast reverse",
                      [&](std::string_view word) { return word == row->word; });
    };
    if (is_named(kHeapWords) && std::ranges::any_of(meanings, has_index)) meanings.clear();
    if (is_named(kTreeWords) || is_named(kUnorderedWords)) std::erase_if(meanings, has_index);
    if (is_named(kUnorderedWords)) std::erase_if(meanings, has_end);
  }

  /// An int may also be the first element, which only a count can show.
  [[nodiscard]] bool builds_empty(const classfile::Method& constructor) const {
    return std::ranges::all_of(constructor.type->parameters, [&](const classfile::FieldType& p) {
      const ValueType type = erased_type(p);
      if (is_int(type))
        return has("size") || has("isEmpty") || !holds(type, found_.element) || found_.value;
      return type.dimensions == 0 && (type.name == kComparator || (type.name == "java/lang/Class" &&
                                                                   found_.element.is_variable));
    });
  }

  Api& api_;
  const classfile::ClassFile& c_;
  const std::string_view name_;
  std::vector<NamedMethod> open_{};
  std::vector<const classfile::Method*> constructors_{};
  bool has_contracts_ = false;
  Container found_{};
};

}  // namespace

std::optional<Container> container_of(Api& api, const classfile::ClassFile& c,
                                      const std::vector<std::string>& excluded) {
  for (const char* type :
       {"java/util/Collection", "java/util/Map", "java/lang/CharSequence", "java/lang/Appendable"})
    if (api.hierarchy().is_below(std::string(c.name), type)) return {};
  if (c.flags.is_abstract() || c.flags.is_interface()) return {};
  return Matcher(api, c, excluded).container();
}

}  // namespace heapsum::drivers
