// SPDX-License-Identifier: Apache-2.0
// The meaning of each method of src/java/models/abstract/heapsum/models/Primitives.java.
#include <algorithm>

#include <heapsum/classfile/hierarchy.hpp>

#include "library.hpp"

namespace heapsum::prover {

namespace {

using syntax::ClassId;
using syntax::Type;

constexpr Value kDone{kTrue};
// Null has the name -1. Those of strings are above, and those of other keys below.
constexpr Sort kOtherNames{false, {kInts.low, -2}};
constexpr std::array<std::string_view, 6> kExactBoxes{"java/lang/Integer",   "java/lang/Long",
                                                      "java/lang/Character", "java/lang/Boolean",
                                                      "java/lang/Byte",      "java/lang/Short"};

}  // namespace

std::optional<Library::Result> Library::primitive(State& s, syntax::MethodId method,
                                                  std::span<const Value> values) {
  const auto bound = models_.primitives.find(method);
  if (bound == models_.primitives.end()) return {};
  const std::string& name = bound->second;
  if (name == "refuse") {
    const std::u16string why = strings().text_of(values[0].term);
    return Result{{}, {kTrue, {why.begin(), why.end()}}};
  }
  if (name == "pairsOf")
    return Result{pairs_of(s, values[0], m_.program[method].result.resolved.of)};
  std::optional<Value> value = of_choices(s, m_.program[method], name, values);
  if (!value) value = of_strings(s, m_.program[method], name, values);
  if (!value) value = of_keys(s, name, values);
  if (!value) value = of_cells(s, name, values);
  return value ? Result{*value} : Result{{}, {kTrue, "the primitive " + name}};
}

Term Library::function(const std::string& name, Sort sort, std::array<Term, 3> arguments) {
  const auto [at, is_new] = functions_.try_emplace(name);
  if (is_new) at->second = t_.declare(sort);
  return t_.apply(at->second, arguments);
}

std::optional<Value> Library::of_choices(State& s, const syntax::Method& m, const std::string& name,
                                         std::span<const Value> v) {
  if (name == "assume") {
    m_.paths.assume(s, v[0].term);
    return kDone;
  }
  if (name == "anyBoolean") return Value{t_.fresh(kBool, m_.tick())};
  if (name == "anyLong") return Value{t_.fresh({false, kLongs}, m_.tick())};
  if (name == "anyOrder") return Value{t_.fresh({false, kInts}, m_.tick())};
  if (name == "indexAt") return Value{function(name, {false, kInts}, {v[0].term, v[1].term})};
  if (name == "anyString") return strings().any(strings().any_function(), kNoTerm);
  if (name == "anyInt") {
    const Term n = t_.fresh({false, kInts}, m_.tick());
    m_.paths.assume(s, t_.between(v[0].term, n, v[1].term));
    return Value{n};
  }
  if (name != "anyStrings") return {};
  const ClassId of = m.result.resolved.of;
  const Value array = m_.allocate_array(s, of, t_.fresh({false, kSizes}, m_.tick()));
  const Symbol elements = strings().any_function();
  const Kinds kinds = strings().any(elements, kZero).kinds;
  m_.fill(s, {m_.elements(syntax::element_type(m_.program, of)), array, kinds},
          [this, elements](Term i) { return std::pair(kTrue, strings().any(elements, i)); });
  return array;
}

std::optional<Value> Library::of_strings(State& s, const syntax::Method& m, const std::string& name,
                                         std::span<const Value> v) {
  const auto name_of = [&](std::size_t argument) { return strings().name(v[argument].term); };
  if (name == "length") return Value{strings().length(name_of(0))};
  if (name == "isLiteral") return Value{Terms::truth(t_.is_constant(name_of(0)))};
  if (name == "unit") return Value{strings().unit(name_of(0), v[1].term)};
  if (name == "stringOf") return strings().of_unit(v[0].term);
  if (name == "occursAt" || name == "firstOffset" || name == "lastOffset")
    return Value{function(name, name == "occursAt" ? kBool : Sort{false, {-1, kInts.high}},
                          {name_of(0), name_of(1), v[2].term})};
  if (name != "unitsOf") return {};
  const Term text = name_of(0);
  const Value array = m_.allocate_array(s, m.result.resolved.of, strings().length(text));
  m_.fill(s, {m_.elements({Type::Kind::character}), array, {}},
          [this, text](Term i) { return std::pair(kTrue, Value{strings().unit(text, i)}); });
  return array;
}

std::optional<Value> Library::of_keys(State& s, const std::string& name, std::span<const Value> v) {
  if (name == "name") return Value{name_of_key(s, v[0])};
  if (name != "hasOnlyIdentity") return {};
  std::vector<Kind> plain = m_.objects[v[0].kinds];
  std::erase_if(plain, [&](Kind kind) {
    return !syntax::is_array(m_.program, kind.of) &&
           !models_.of_identity.contains(m_.program[kind.of].name);
  });
  return Value{m_.objects.is_among(v[0], m_.objects.kinds(std::move(plain)))};
}

/// Reads the representation of Java 17, whose iterators start at a random slot.
Value Library::pairs_of(State& s, Value map, ClassId array) {
  constexpr std::string_view kOfOne = "java/util/ImmutableCollections$Map1",
                             kOfMany = "java/util/ImmutableCollections$MapN";
  const auto is_holder = [&](const std::optional<FieldId>& field) {
    return field && map.kinds == m_.objects.kinds({{field->of, Source::allocated}});
  };
  if (const auto table = java_field(kOfMany, "table"); is_holder(table))
    return m_.load(s, {m_.column(*table), map});
  const std::array fields{java_field(kOfOne, "k0"), java_field(kOfOne, "v0")};
  if (!std::ranges::all_of(fields, is_holder)) return {kZero};
  const Value pair = m_.allocate_array(s, array, t_.number(2));
  for (int i = 0; const auto& field : fields) {
    const Value content = m_.load(s, {m_.column(*field), map});
    m_.store(s, {m_.elements(syntax::element_type(m_.program, array)), pair, t_.number(i++)},
             content);
  }
  return pair;
}

/// The two inverse functions make it differ from the name of any other class or content.
Term Library::distinct_name(ClassId of, Term content) {
  const Term number = t_.number(of.value);
  const Term name = function("distinct name", kOtherNames, {number, content});
  t_.add_fact(name, {t_.equal(function("class of name", {false, kSizes}, {name}), number)});
  t_.add_fact(name, {t_.equal(function("content of name", {false, kLongs}, {name}), content)});
  return name;
}

/// Nothing is said of the names of other inputs, since lowering lets an input stand for an enum constant or a static object.
Term Library::name_of_key(State& s, Value key) {
  Term name = function("any name", kOtherNames, {key.term});
  const auto add_case = [&](Kinds kinds, const std::function<Term(Value)>& name_in_case) {
    const Term is_case = m_.objects.is_among(key, kinds);
    if (is_case == kFalse) return;
    name = t_.choice(is_case, name_in_case({key.term, m_.objects.common(key.kinds, kinds)}), name);
  };
  std::vector<Kind> by_identity = m_.objects[m_.objects.only(key.kinds, Source::allocated)];
  std::erase_if(by_identity, [&](Kind kind) {
    const syntax::Class& c = m_.program[kind.of];
    return !models_.of_identity.contains(c.name) &&
           !(c.extends && java_name(c.extends->resolved) == classfile::kEnum);
  });
  if (const auto object = m_.program.object)
    add_case(m_.objects.kinds(by_identity),
             [&](Value v) { return distinct_name(*object, v.term); });
  for (const std::string_view box : kExactBoxes) {
    const auto field = java_field(box, "value");
    if (!field) continue;
    add_case(m_.objects.subtypes(field->of), [&](Value v) {
      const Term value = m_.load(s, {m_.column(*field), v}).term;
      return distinct_name(field->of,
                           t_[value].sort.is_bool ? t_.choice(value, t_.number(1), kZero) : value);
    });
  }
  if (const auto string = java_class(classfile::kString))
    add_case(m_.objects.subtypes(*string), [&](Value v) { return strings().name(v.term); });
  return t_.choice(m_.objects.is_null(key), t_.number(-1), name);
}

ColumnId Library::row(Term number) {
  const Wide n = t_[number].constant;
  if (!t_.is_constant(number) || n < 0 || n >= static_cast<Wide>(kRows) || !m_.program.object)
    throw GiveUp{"a model uses an unknown row"};
  const auto index = static_cast<std::size_t>(n);
  if (const auto known = rows_.at(index)) return *known;
  Column column{.is_reference = true, .is_indexed = true, .first = m_.objects.blank()};
  const Kinds any = m_.objects.inputs({Type::Kind::object, *m_.program.object});
  column.inputs = [any](Kinds) { return any; };
  column.on_input = [this, index](Term owner, Term element) {
    add_facts_of_element(index, owner, element);
  };
  return rows_.at(index).emplace(m_.heap.add(std::move(column)));
}

/// The declared type follows from add_facts_of_element. Knowing it early spares the calls on all other classes.
Cell Library::cell(const State& s, Value owner, Term row_number, Term index) {
  Cell made{row(row_number), owner, index};
  const auto holder = holders_.find(owner.term);
  if (holder == holders_.end()) return made;
  for (const Term number : declared_[holder->second]) {
    const auto of = declared_class(static_cast<std::size_t>(t_[number].constant),
                                   static_cast<std::size_t>(t_[row_number].constant));
    const Term premise = function("declared", kBool, {holder->second, number});
    if (of && m_.paths.decided(s, premise) == kTrue)
      made.declared = {premise, m_.objects.subtypes(*of)};
  }
  return made;
}

ColumnId Library::marks() {
  return marks_ ? *marks_ : marks_.emplace(m_.heap.add({.sort = kBool, .is_indexed = true}));
}

std::optional<Value> Library::of_cells(State& s, const std::string& name,
                                       std::span<const Value> v) {
  if (name == "isMarked") return m_.load(s, {marks(), v[0], v[1].term});
  if (name == "cell") {
    // No model reads a cell of a new object before it has written it.
    const Value content = m_.load(s, cell(s, v[0], v[1].term, v[2].term)),
                blank = m_.objects.blank();
    m_.paths.assume(s, t_.no(m_.objects.is_among(content, blank.kinds)));
    return Value{content.term, m_.objects.without(content.kinds, blank.kinds)};
  }
  if (name == "setMark") {
    m_.store(s, {marks(), v[0], v[1].term}, v[2]);
  } else if (name == "clearMarks") {
    m_.fill(s, {marks(), v[0], {}}, [](Term) { return std::pair(kTrue, Value{kFalse}); });
  } else if (name == "setCell") {
    m_.store(s, {row(v[1].term), v[0], v[2].term}, as_stored(m_.paths.narrowed(s, v[3])));
  } else if (name == "copyCells") {
    const Cell from = cell(s, v[0], kZero, t_.fresh({false, kLongs}, m_.now()));
    const ColumnId column = from.column;
    const Term first = v[3].term, end = t_.sum(first, v[4].term),
               shift = t_.minus(v[1].term, first);
    const Kinds kinds = m_.load(s, from).kinds;
    const Logs before{{column, log_of(s.logs, column)}};
    m_.fill(s, {column, v[2], kinds}, [=, this](Term i) {
      const Term is_after_first = t_.at_most(first, i);
      const Term is_covered = t_.both(is_after_first, t_.less(i, end));
      return std::pair(
          is_covered, m_.heap.read(before, {column, from.object, t_.sum(i, shift), from.declared}));
    });
  } else {
    return {};
  }
  return kDone;
}

}  // namespace heapsum::prover
