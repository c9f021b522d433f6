// SPDX-License-Identifier: Apache-2.0
// Plans what the laws of aliases and copies observe of an object.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

#include "law_planner.hpp"

namespace heapsum::drivers {

namespace {

constexpr std::size_t kMostViews = 24, kFewViews = 3;

bool is_comparable_value(const classfile::FieldType& type) {
  return type.class_name.empty() ||
         (classfile::is_of_the_runtime(type.class_name) && !type.class_name.ends_with("terator"));
}

/// A run in which an observer throws is lost.
bool may_refuse(const classfile::Method& m) {
  return m.code && std::ranges::count(m.code->instructions, classfile::Opcode::athrow,
                                      &classfile::Instruction::opcode) > 0;
}

/// Converts a value to a parameter type of LawState.and.
Expression widened(Expression value) {
  const char letter = value.descriptor[0];
  if (letter == 'L' || letter == '[') {
    value.descriptor = "Ljava/lang/Object;";
  } else if (letter != 'Z' && letter != 'J' && letter != 'D') {
    value.code.push_back(
        {Operation::Kind::plain, letter == 'F' ? classfile::Opcode::f2d : classfile::Opcode::i2l});
    value.descriptor = letter == 'F' ? "D" : "J";
  }
  return value;
}

std::string view_name(const Expression& suffix) {
  if (suffix.text.empty()) return "the object";
  return suffix.text.substr(1, suffix.text.ends_with("()") || !suffix.text.ends_with(')')
                                   ? std::string::npos
                                   : suffix.text.find('(') - 1);
}

}  // namespace

Expression followed_by(Expression object, const Expression& suffix) {
  object.text += suffix.text;
  object.descriptor = suffix.descriptor;
  object.append(suffix);
  return object;
}

Expression LawPlanner::access(const std::string& type, const Accessor& member,
                              const Values& arguments) {
  if (const classfile::Method* m = member.method)
    return p_.invocation({type, std::string(m->name), std::string(m->descriptor)},
                         {.code = {{Operation::Kind::plain}}}, arguments);
  const classfile::MemberName field{type, std::string(member.field->name),
                                    std::string(member.field->descriptor)};
  return {"." + field.name,
          field.descriptor,
          {{Operation::Kind::field, classfile::Opcode::getfield, field}}};
}

void LawPlanner::add_fields(const std::string& type, const Expression& prefix, Views& to) {
  for (const auto& member : accessors_of(p_.api_, type, p_.package_))
    if (member && is_comparable_value(member->type()))
      to.push_back({followed_by(prefix, access(type, *member))});
}

/// An observer with arguments often throws, so only some samples take one.
void LawPlanner::add_observers(const std::string& type, Views& to) {
  Views plain, keyed;
  std::set<std::string> seen{".hashCode()", ".toString()", ".clone()"};
  for (const View& view : to) seen.insert(view.suffix.text);
  for (const auto& [owner, m] : p_.api_.methods(*p_.api_.find(type))) {
    if (m->flags.is_static() || !m->type->returns || !is_comparable_value(*m->type->returns) ||
        m->type->parameters.size() > 2 || m->name == "equals" ||
        !p_.api_.is_open(*owner, *m, p_.package_) || !m->code ||
        !p_.uses_.of(*owner, *m).writes.empty())
      continue;
    Values keys;
    for (const ValueType& key : parameter_types(*owner, *m, bindings_in(p_.api_, {type}, *owner)))
      if (const Value value = keyed.size() < kMostViews
                                  ? p_.simple_value(Planner::instantiated(key))
                                  : std::nullopt)
        keys.push_back(*value);
    if (keys.size() < m->type->parameters.size() || (keys.empty() && may_refuse(*m))) continue;
    if (const Expression call = access(type, {owner, nullptr, m}, keys);
        seen.insert(call.text).second)
      (keys.empty() ? plain : keyed).push_back({call});
  }
  p_.shuffle(keyed, 0);
  if (!keyed.empty() && ((to.empty() && plain.empty()) || p_.wish_.seed % 3 != 0))
    to.push_back(keyed[0]);
  to.insert(to.end(), plain.begin(), plain.end());
}

LawPlanner::Views LawPlanner::views_of(const ValueType& type, const std::optional<Accessor>& part) {
  const Expression itself{"", type.descriptor()};
  classfile::Hierarchy& hierarchy = p_.api_.hierarchy();
  if (type.dimensions > 0 || hierarchy.is_below(type.name, "java/util/Collection") ||
      hierarchy.is_below(type.name, "java/util/Map"))
    return {{itself}};
  Views all;
  add_fields(type.name, {}, all);
  const auto members = accessors_of(p_.api_, type.name, p_.package_);
  if (!all.empty() && all.size() == members.size()) return all;
  // A part may be null, so only some samples look into all.
  const bool takes_parts =
      p_.wish_.law == Law::alias ? part.has_value() || all.empty() : p_.wish_.seed > 1;
  for (const auto& member : members)
    if (const ValueType of = member ? erased_type(member->type()) : ValueType{};
        member && takes_parts && is_program_class(of) && of.name != type.name &&
        p_.api_.is_named(of.name, p_.package_))
      add_fields(of.name, access(type.name, *member), all);
  add_observers(type.name, all);
  if (p_.wish_.law == Law::copy) p_.shuffle(all, 0);
  all.resize(std::min(all.size(), kMostViews));
  if (hierarchy.is_below(type.name, "java/lang/Iterable")) all.push_back({itself});
  if (p_.is_sampled() && overrides(p_.api_, type.name, "toString()Ljava/lang/String;"))
    all.push_back({p_.invocation({type.name, "toString", "()Ljava/lang/String;"},
                                 {.code = {{Operation::Kind::plain}}}, {})});
  // An equals that compares identities would rule out every pair of copies.
  if (overrides(p_.api_, type.name, kEquals) && (all.empty() || p_.wish_.seed % 2 == 0))
    all.push_back({itself, "andEquals"});
  // A view may always throw. The law of copies needs no whole state, so most samples take a few.
  if (p_.wish_.law == Law::copy && p_.wish_.seed % 3 != 1 && p_.is_sampled()) {
    p_.shuffle(all, 0);
    all.resize(std::min(all.size(), kFewViews));
  }
  return all;
}

void LawPlanner::declare_state(const ValueType& type, const Views& views) {
  std::string text = fmt::format(
      "java.util.function.Function<{}, LawState> stateOf = a -> new LawState()", p_.written(type));
  for (const View& view : views)
    text += fmt::format(R"(.{}("{}", a{}))", view.adder, view_name(view.suffix), view.suffix.text);
  builder_.add(Statement::Kind::action, {text, "V"});
}

Expression LawPlanner::state_of(const Expression& object, const Views& views) {
  Expression state = law_call({"LawState", "<init>", "()V"}, {}, {});
  for (const View& view : views) {
    const Expression value = widened(followed_by(object, view.suffix));
    const Expression name{
        .code = {{.kind = Operation::Kind::string, .member = {{}, view_name(view.suffix), {}}}}};
    state = law_call({"LawState", view.adder,
                      fmt::format("(Ljava/lang/String;{}){}", value.descriptor, kLawState)},
                     state, {name, value});
  }
  state.text = "stateOf.apply(" + object.text + ")";
  return state;
}

void LawPlanner::require_copies(const Expression& a, const Expression& b, const Views& views) {
  builder_.add(
      Statement::Kind::condition,
      law_call({"LawState", "areDistinct", "(Ljava/lang/Object;Ljava/lang/Object;)Z"}, {}, {a, b}));
  builder_.add(Statement::Kind::condition,
               law_call({"LawState", "isLike", fmt::format("({})Z", kLawState)}, state_of(a, views),
                        {state_of(b, views)}));
}

}  // namespace heapsum::drivers
