// SPDX-License-Identifier: Apache-2.0
// Plans the calls of the container law. They go by name to ContainerLaw.java, which makes them on the class.
#include <algorithm>
#include <array>
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

#include "law_planner.hpp"

namespace heapsum::drivers {

namespace {

constexpr std::size_t kLeastSteps = 4, kMethodsOfStep = 10, kMostConstructors = 3;
constexpr auto kCapacities = std::to_array<std::size_t>({4, 2, 3, 50});
/// A trie takes these letters. Some words are prefixes of others, and the length of none is a size of 1.
constexpr auto kElementWords =
    std::to_array<const char*>({"ab", "abc", "ba", "abd", "ca", "bab", "acb"});

/// Returns "remove", or "remove(int)" if the class has other methods of that name.
std::string label_of(Api& api, const std::string& owner, const classfile::Method& m) {
  const auto is_overload = [&](const auto& other) {
    return other.second->name == m.name && !other.second->flags.is_synthetic() &&
           other.second->type->parameters != m.type->parameters;
  };
  if (std::ranges::none_of(api.methods(*api.find(owner)), is_overload)) return std::string(m.name);
  std::vector<std::string> types;
  for (const classfile::FieldType& type : m.type->parameters)
    if (type.is_reference())
      types.emplace_back(type.class_name.substr(type.class_name.rfind('/') + 1));
    else
      types.emplace_back(erased_type(type).name == "I" ? "int" : "long");
  return fmt::format("{}({})", m.name, fmt::join(types, ","));
}

/// Returns "push=add remove=removeAt|remove find=find!". The mark is for an observer that writes a field.
std::string meanings_of(Api& api, FieldUses& uses, const std::string& owner,
                        const Container& container) {
  std::vector<std::string> all;
  for (const NamedMethod& m : container.methods) {
    std::vector<std::string> words;
    words.reserve(m.meanings.size());
    for (const Meaning* row : m.meanings)
      words.push_back(fmt::format("{}{}", row->word, row->parameters == "EI" ? "Second" : ""));
    const bool is_writing_observer = m.meanings[0]->effect >= Effect::shows_elements &&
                                     !uses.of(*m.owner, *m.method).writes.empty();
    all.push_back(fmt::format("{}={}{}", label_of(api, owner, *m.method), fmt::join(words, "|"),
                              is_writing_observer ? "!" : ""));
  }
  return fmt::format("{}", fmt::join(all, " "));
}

}  // namespace

LawPlanner::Value LawPlanner::container() {
  const auto container = container_of(p_.api_, *p_.api_.find(own_.name), p_.wish_.excluded);
  if (!container) return {};
  const std::size_t slot =
      builder_.add_slot({Slot::Kind::variable, std::string(kContainerLaw), "ContainerLaw"});
  std::vector<ScriptBuilder::Option> constructors;
  for (const classfile::Method* m : container->constructors)
    constructors.emplace_back([&, m] {
      if (std::ranges::all_of(m->type->parameters, &classfile::FieldType::is_reference))
        return add_empty(*container, *m, 0, slot);
      std::vector<ScriptBuilder::Option> sizes;
      sizes.reserve(kCapacities.size());
      for (const std::size_t n : kCapacities)
        sizes.emplace_back([&, n] { return add_empty(*container, *m, n, slot); });
      return builder_.choose(sizes, sizes.size());
    });
  p_.shuffle(constructors, 0);
  if (!builder_.choose(constructors, kMostConstructors)) return {};
  builder_.end_setup();
  p_.has_steps_ = true;
  add_named_steps(*container, builder_.use(slot));
  return law_call({"ContainerLaw", "check", "()Z"}, builder_.use(slot), {});
}

bool LawPlanner::add_empty(const Container& container, const classfile::Method& constructor,
                           std::size_t capacity, std::size_t law) {
  const Expression number{
      std::to_string(capacity), "I", {{.kind = Operation::Kind::integer, .number = capacity}}};
  Values arguments;
  for (const ValueType& type : parameter_types(*p_.api_.find(own_.name), constructor, {})) {
    const Value one = type.is_primitive ? number : p_.simple_value(type);
    if (!one) return false;
    arguments.push_back(*one);
  }
  const Expression all = p_.named(
      own_,
      p_.invocation({own_.name, "<init>", std::string(constructor.descriptor)}, {}, arguments));
  builder_.add(
      Statement::Kind::assignment,
      law_call({"ContainerLaw", "beside",
                "(Ljava/lang/Object;Ljava/lang/String;)Lheapsumlaws/ContainerLaw;"},
               {}, {all, string_literal(meanings_of(p_.api_, p_.uses_, own_.name, container))}),
      law);
  if (capacity > 0)
    builder_.add(Statement::Kind::action,
                 law_call({"ContainerLaw", "mayBeFullAt", "(I)V"}, builder_.use(law), {number}));
  return true;
}

/// The law observes the container by itself, so the steps change it. It grows only if the first steps insert.
void LawPlanner::add_named_steps(const Container& container, const Expression& law) {
  std::vector<const NamedMethod*> inserting, changing;
  for (const NamedMethod& m : container.methods) {
    const Meaning& row = *m.meanings[0];
    if (row.effect == Effect::inserts) inserting.push_back(&m);
    if (row.effect < Effect::shows_elements || !row.parameters.empty())
      changing.insert(changing.end(), row.effect < Effect::reorders && row.word != "clear" ? 2 : 1,
                      &m);
  }
  const std::size_t steps = kLeastSteps + 2 * p_.wish_.calls;
  for (std::size_t n = 0; n < steps; ++n) {
    builder_.begin_part();
    std::vector<const NamedMethod*> methods = changing;
    if (3 * n < steps) methods = std::vector(3, inserting[p_.random_() % inserting.size()]);
    p_.shuffle(methods, 0);
    // Loops take an array past its first capacity, and back.
    const bool is_loop = p_.wish_.is_repeated && (n == 0 || 2 * n == steps) &&
                         container.element.name != classfile::kString;
    add_named_step(container, law, methods,
                   is_loop ? Statement::Kind::repetition : Statement::Kind::action);
  }
}

void LawPlanner::add_named_step(const Container& container, const Expression& law,
                                const std::vector<const NamedMethod*>& methods,
                                Statement::Kind kind) {
  p_.is_in_loop_ = kind == Statement::Kind::repetition;
  const std::map<char, Expression> operands{
      {'E', plain_value(container.element)},
      {'V', plain_value(container.value.value_or(ValueType{}))},
      {'I', plain_value({})}};
  p_.is_in_loop_ = false;
  std::vector<ScriptBuilder::Option> options{[] { return true; }};
  for (const NamedMethod* m : methods)
    options.emplace_back([&, m] {
      Values arguments{string_literal(label_of(p_.api_, own_.name, *m->method))};
      std::string descriptor = "(Ljava/lang/String;";
      for (const char letter : m->meanings[0]->parameters) {
        arguments.push_back(operands.at(letter));
        descriptor += "Ljava/lang/Object;";
      }
      const Expression call = law_call({"ContainerLaw", "call", descriptor + ")V"}, law, arguments);
      if (kind == Statement::Kind::repetition)
        builder_.repeat(call);
      else
        builder_.add(kind, call);
      return true;
    });
  builder_.choose(options, kMethodsOfStep + 1);
}

Expression LawPlanner::plain_value(const ValueType& type) {
  if (type.name == classfile::kString) {
    Planner::Alternatives words;
    for (const char* word : kElementWords)
      words.emplace_back([word] { return string_literal(word); });
    return p_.one_of(type, words).value_or(string_literal(kElementWords[0]));
  }
  const bool is_long = type.name == "J" || type.name == "java/lang/Long";
  const std::string box = is_long ? "java/lang/Long" : "java/lang/Integer";
  const Expression number = p_.parameter(is_long ? "J" : "I");
  Expression boxed = p_.invocation(
      {box, "valueOf", fmt::format("({})L{};", number.descriptor, box)}, {}, {number});
  boxed.text = number.text;
  return boxed;
}

}  // namespace heapsum::drivers
