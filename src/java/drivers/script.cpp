// SPDX-License-Identifier: Apache-2.0
#include "script.hpp"

#include <algorithm>
#include <charconv>
#include <functional>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/java/literal.hpp>
#include <heapsum/jml/weave.hpp>

namespace heapsum::drivers {

namespace {

constexpr char kMark = '\x01';  // before and after the number of a slot

std::string with_slots(std::string_view text, const std::function<std::string(std::size_t)>& name) {
  std::string all;
  for (std::size_t at = text.find(kMark); at != std::string_view::npos; at = text.find(kMark)) {
    const std::size_t end = text.find(kMark, at + 1);
    std::size_t slot = 0;
    std::from_chars(text.data() + at + 1, text.data() + end, slot);
    all.append(text.substr(0, at)).append(name(slot));
    text.remove_prefix(end + 1);
  }
  return all.append(text);
}

/// A parameter that is out of range counts as `most`.
std::size_t within(const jvm::Draw& draw, std::size_t least, std::size_t most) {
  const auto n = static_cast<std::size_t>(draw.bits);
  return n < least ? most : std::min(n, most);
}

void add_chosen(const Block& block, const jvm::Draws& draws, std::vector<const Statement*>& to) {
  for (const Statement& s : block)
    if (s.kind == Statement::Kind::choice)
      add_chosen(chosen_option(s, draws), draws, to);
    else
      to.push_back(&s);
}

class ChosenJava {
 public:
  ChosenJava(const Script& script, const jvm::Draws& draws, Notation notation, java::Style style)
      : script_(script), draws_(draws), notation_(notation), style_(style) {}

  std::vector<JavaStatement> lines() && {
    for (const Statement* s : chosen_statements(script_, draws_))
      if (has_line(script_, *s))
        add(*s);
      else if (s->kind == Statement::Kind::assignment)
        texts_[s->slot] = filled(s->value.text);
    return std::move(lines_);
  }

 private:
  void add(const Statement& s) {
    switch (s.kind) {
      case Statement::Kind::assignment: assign(s); break;
      case Statement::Kind::action: act(s); break;
      case Statement::Kind::condition: line(filled(text_of(s.value))); break;
      case Statement::Kind::size:
      case Statement::Kind::choice: break;
      case Statement::Kind::repetition:
        line(fmt::format("for (int i = 1; i <= {}; i++) {}", repeats_of(s, draws_),
                         call(s.value.text)));
        break;
      case Statement::Kind::iteration:
        if (s.role == Role::observer)
          act(s);
        else
          line(fmt::format("for (int i = 0; i < {0} && {1}.hasNext(); i++) {1}.next()",
                           kMostIterated, filled(s.value.text)));
    }
  }

  [[nodiscard]] const std::string& text_of(const Expression& test) const {
    return notation_ == Notation::plain && !test.plain_text.empty() ? test.plain_text : test.text;
  }

  /// A driver's parameters are primitives and strings.
  [[nodiscard]] std::string literal(std::size_t slot) const {
    const jvm::Draw draw = draw_of(draws_, slot);
    const auto type = *classfile::parse_field_descriptor(script_.slots[slot].descriptor);
    if (!type.is_reference()) return java::literal(java::Primitive{type.kind, draw.bits}, style_);
    const std::string text = java::literal(draw.units, style_);
    return draw.is_new_string ? "new String(" + text + ")" : text;
  }

  /// An observed argument may have a cast, which only its call needs.
  void act(const Statement& s) {
    std::string text = call(s.value.text), expression = filled(s.value.text);
    if (s.role == Role::observer && expression.starts_with('('))
      text = expression.erase(0, expression.find(") ") + 2);
    lines_.push_back({text, s.role, expression, s.value.descriptor});
  }

  void assign(const Statement& s) {
    const Slot& slot = script_.slots[s.slot];
    const std::string value = filled(s.value.text);
    if (is_implied(s.slot)) {
      texts_[s.slot] = "object";
      line(value);
    } else {
      texts_[s.slot] = new_name(slot.type);
      lines_.push_back({fmt::format("{} {} = {}", slot.type, texts_[s.slot], value), s.role, value,
                        slot.descriptor, texts_[s.slot]});
    }
  }

  [[nodiscard]] bool is_implied(std::size_t slot) const {
    return notation_ == Notation::calls && script_.receiver == slot;
  }

  [[nodiscard]] std::string call(std::string_view text) const {
    if (script_.receiver && is_implied(*script_.receiver))
      if (const std::string on = Script::use(*script_.receiver) + "."; text.starts_with(on))
        text.remove_prefix(on.size());
    return filled(text);
  }

  [[nodiscard]] std::string filled(std::string_view text) const {
    return with_slots(text, [&](std::size_t slot) {
      if (script_.slots[slot].is_parameter()) return literal(slot);
      return texts_.contains(slot) ? texts_.at(slot) : "null";
    });
  }

  /// "stack" for a Stack, and "stack2" for the next.
  std::string new_name(const std::string& type) {
    constexpr std::string_view kTaken =
        " abstract assert boolean break byte case catch char class const continue default do "
        "double else enum extends false final finally float for goto if implements import "
        "instanceof int interface long native new null package private protected public return "
        "short static super switch synchronized this throw throws transient true try void "
        "volatile while a b c d i java com org net ";
    std::string stem = type.substr(0, type.find('<'));
    stem.erase(0, stem.rfind('.') + 1);
    if (type.ends_with(']') && !stem.ends_with(']')) stem += "[]";
    constexpr std::size_t kLongName = 14;
    if (const std::size_t word = stem.find_last_of("ABCDEFGHIJKLMNOPQRSTUVWXYZ");
        style_ == java::Style::test && stem.size() > kLongName && word != std::string::npos)
      stem.erase(0, word);
    if (stem.ends_with(']')) stem = stem.substr(0, stem.find('[')) + "s";
    for (std::size_t i = 0; i < stem.size() && stem[i] >= 'A' && stem[i] <= 'Z'; ++i)
      stem[i] = static_cast<char>(stem[i] - 'A' + 'a');
    const bool is_taken = kTaken.contains(" " + stem + " ") || stem == type ||
                          std::ranges::any_of(script_.slots, [&](const Slot& s) {
                            return s.type.starts_with(stem + ".");
                          });
    std::string name = is_taken ? stem + "1" : stem;
    for (int n = 2; !names_.insert(name).second; ++n) name = stem + std::to_string(n);
    return name;
  }

  void line(const std::string& text) { lines_.push_back({text}); }

  const Script& script_;
  const jvm::Draws& draws_;
  Notation notation_;
  java::Style style_;
  std::map<std::size_t, std::string> texts_{};  // by slot: a variable's name, or an expression
  std::set<std::string> names_{};
  std::vector<JavaStatement> lines_{};
};

}  // namespace

std::string Script::use(std::size_t slot) { return fmt::format("{0}{1}{0}", kMark, slot); }

std::string slot_name(std::size_t slot) { return fmt::format("v{}_", slot); }

jvm::Draw draw_of(const jvm::Draws& draws, std::size_t slot) {
  const auto at = draws.find(slot);
  return at == draws.end() ? jvm::Draw{} : at->second;
}

const Block& chosen_option(const Statement& choice, const jvm::Draws& draws) {
  return choice.options[within(draw_of(draws, choice.slot), 0, choice.options.size() - 1)];
}

std::size_t repeats_of(const Statement& repetition, const jvm::Draws& draws) {
  return within(draw_of(draws, repetition.slot), 1, kMostRepeats);
}

std::vector<const Statement*> chosen_statements(const Script& script, const jvm::Draws& draws) {
  std::vector<const Statement*> all;
  add_chosen(script.setup, draws, all);
  add_chosen(script.last, draws, all);
  return all;
}

/// An expression has no branches, so a false result fails as a divisor.
Expression asserted(const Expression& call) {
  Expression test{"assert " + call.text, "I", {{.kind = Operation::Kind::integer, .number = 1}}};
  test.append(call);
  test.code.push_back({Operation::Kind::plain, classfile::Opcode::idiv});
  return test;
}

bool has_line(const Script& script, const Statement& s) {
  if (s.kind == Statement::Kind::assignment)
    return script.slots[s.slot].kind != Slot::Kind::expression;
  return s.kind == Statement::Kind::condition ? s.role == Role::tested
                                              : s.kind != Statement::Kind::size;
}

jvm::Draws Driver::draws_in(const java::Scenario& scenario) const {
  jvm::Draws all = given;
  const std::vector<java::Argument>& arguments = scenario.call.arguments;
  for (std::size_t slot = 0; slot < script->slots.size(); ++slot) {
    const auto at = std::ranges::find(arguments, slot_name(slot), &java::Argument::name);
    if (at == arguments.end()) continue;
    if (const auto* primitive = std::get_if<java::Primitive>(&at->value))
      all[slot] = {primitive->bits};
    else if (const java::Object* object = scenario.input.find(at->value))
      all[slot] = {0, std::get<java::String>(object->content).units, object->has_own_identity()};
  }
  return all;
}

std::string without_contracts(const std::string& statement) {
  const std::string constructor = fmt::format(".{}(", jml::kNewContract);
  const std::string method = fmt::format("{}(", jml::kContract);
  std::string all;
  char quote = 0;  // of the literal that is open
  for (std::string_view rest = statement; !rest.empty(); rest.remove_prefix(1)) {
    if (quote == 0 && rest.starts_with(constructor)) {
      all.insert(all.find_last_of(" ({") + 1, "new ");
      rest.remove_prefix(constructor.size() - 1);
    } else if (quote == 0 && rest.starts_with(method)) {
      rest.remove_prefix(method.size() - 1);
    } else if (rest[0] == '\\' && rest.size() > 1) {
      all += rest[0];
      rest.remove_prefix(1);
    } else if (quote == 0 ? rest[0] == '"' || rest[0] == '\'' : rest[0] == quote) {
      quote = quote == 0 ? rest[0] : '\0';
    }
    all += rest[0];
  }
  return all;
}

std::vector<std::string> Driver::java(const jvm::Draws& draws, Notation notation) const {
  std::vector<std::string> all;
  for (const JavaStatement& s :
       ChosenJava(*script, draws, notation, java::Style::statement).lines())
    all.push_back(notation == Notation::calls ? without_contracts(s.text) : s.text + ";");
  return all;
}

std::vector<JavaStatement> Driver::statements(const jvm::Draws& draws) const {
  return ChosenJava(*script, draws, Notation::statements, java::Style::test).lines();
}

bool Driver::has_prefix(const jvm::Draws& draws) const {
  const std::vector<Slot>& slots = script->slots;
  return std::ranges::count(slots, Slot::Kind::parameter, &Slot::kind) > 0 &&
         std::ranges::any_of(draws, [&](const auto& draw) {
           return draw.first < slots.size() &&
                  slots[draw.first].kind == Slot::Kind::prefix_parameter;
         });
}

}  // namespace heapsum::drivers
