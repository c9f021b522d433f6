// SPDX-License-Identifier: Apache-2.0
#include "script.hpp"

#include <algorithm>
#include <cctype>
#include <charconv>
#include <functional>
#include <set>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/check.hpp>
#include <heapsum/java/literal.hpp>

namespace heapsum::programs {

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

std::string slot_name(std::size_t slot) { return fmt::format("v{}_", slot); }

void add_source(const Block& block, bool is_optional, std::vector<DriverLine>& lines) {
  for (const Statement& s : block) {
    const std::string text = with_slots(s.text, slot_name);
    const std::string slot = slot_name(s.slot);
    const auto add = [&](std::string line) { lines.push_back({std::move(line), is_optional}); };
    switch (s.kind) {
      case Statement::Kind::assignment: add(fmt::format("{} = {};", slot, text)); break;
      case Statement::Kind::action: add(text + ";"); break;
      case Statement::Kind::condition: add(fmt::format("if (!({})) return false;", text)); break;
      case Statement::Kind::repetition:
        add(fmt::format("for (int i = 1; i <= {}; i++) {{ {}; if (i == {}) break; }}", kMostRepeats,
                        text, slot));
        break;
      case Statement::Kind::choice:
        for (std::size_t i = 0; i < s.options.size(); ++i) {
          const std::string test =
              i + 1 < s.options.size() ? fmt::format("if ({} == {}) ", slot, i) : "";
          lines.push_back({fmt::format("{}{}{{", i == 0 ? "" : "} else ", test), false});
          add_source(s.options[i], is_optional, lines);
        }
        lines.push_back({"}", false});
    }
  }
}

class ChosenJava {
 public:
  ChosenJava(const Script& script, const java::Scenario& scenario, Notation notation)
      : script_(script), scenario_(scenario), notation_(notation) {}

  std::vector<std::string> lines() && {
    add(script_.setup);
    add(script_.last);
    return std::move(lines_);
  }

 private:
  void add(const Block& block) {
    for (const Statement& s : block) switch (s.kind) {
        case Statement::Kind::assignment: assign(s); break;
        case Statement::Kind::action: line(call(s.text)); break;
        case Statement::Kind::condition: break;
        case Statement::Kind::choice:
          add(s.options[number(s.slot, 0, s.options.size() - 1)]);
          break;
        case Statement::Kind::repetition:
          line(fmt::format("for (int i = 1; i <= {}; i++) {}", number(s.slot, 1, kMostRepeats),
                           call(s.text)));
      }
  }

  [[nodiscard]] const java::Value& argument(std::size_t slot) const {
    const std::vector<java::Argument>& all = scenario_.call.arguments;
    const auto at = std::ranges::find(all, slot_name(slot), &java::Argument::name);
    HS_CHECK(at != all.end());
    return at->value;
  }

  /// A driver's parameters are primitives and strings.
  [[nodiscard]] std::string literal(const java::Value& value) const {
    if (const auto* primitive = std::get_if<java::Primitive>(&value))
      return java::literal(*primitive, java::Style::statement);
    const java::Object* object = scenario_.input.find(value);
    return object == nullptr ? "null" : java::literal(*object, java::Style::statement).value();
  }

  /// A parameter that is out of range counts as `most`.
  [[nodiscard]] std::size_t number(std::size_t slot, std::size_t least, std::size_t most) const {
    const auto n = static_cast<std::size_t>(std::get<java::Primitive>(argument(slot)).bits);
    return n < least ? most : std::min(n, most);
  }

  void assign(const Statement& s) {
    const Slot& slot = script_.slots[s.slot];
    const std::string value = filled(s.text);
    if (slot.kind == Slot::Kind::expression) {
      texts_[s.slot] = value;
    } else if (is_implied(s.slot)) {
      texts_[s.slot] = "object";
      line(value);
    } else {
      texts_[s.slot] = new_name(slot.type);
      line(fmt::format("{} {} = {}", slot.type, texts_[s.slot], value));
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
      const Slot& s = script_.slots[slot];
      return s.kind == Slot::Kind::parameter ? literal(argument(slot)) : texts_.at(slot);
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
    std::string stem = type.substr(type.rfind('.') + 1);
    for (std::size_t i = 0; i < stem.size() && stem[i] >= 'A' && stem[i] <= 'Z'; ++i)
      stem[i] = static_cast<char>(stem[i] - 'A' + 'a');
    const bool is_taken = kTaken.find(" " + stem + " ") != std::string_view::npos || stem == type ||
                          std::ranges::any_of(script_.slots, [&](const Slot& s) {
                            return s.type.starts_with(stem + ".");
                          });
    std::string name = is_taken ? stem + "1" : stem;
    for (int n = 2; !names_.insert(name).second; ++n) name = stem + std::to_string(n);
    return name;
  }

  void line(const std::string& text) {
    lines_.push_back(notation_ == Notation::statements ? text + ";" : text);
  }

  const Script& script_;
  const java::Scenario& scenario_;
  Notation notation_;
  std::map<std::size_t, std::string> texts_{};  // by slot: a variable's name, or an expression
  std::set<std::string> names_{};
  std::vector<std::string> lines_{};
};

}  // namespace

std::string Script::use(std::size_t slot) { return fmt::format("{0}{1}{0}", kMark, slot); }

std::vector<DriverLine> driver_source(const Script& script, const std::string& name) {
  std::vector<std::string> parameters;
  std::string variables;
  for (std::size_t i = 0; i < script.slots.size(); ++i)
    if (const Slot& s = script.slots[i]; s.kind == Slot::Kind::parameter)
      parameters.push_back(fmt::format("{} {}", s.type, slot_name(i)));
    else
      variables += fmt::format("{} {} = null; ", s.type, slot_name(i));
  std::vector<DriverLine> lines{
      {fmt::format("class {} {{ static boolean main({}) throws Throwable {{ {}try {{", name,
                   fmt::join(parameters, ", "), variables),
       false}};
  add_source(script.setup, true, lines);
  lines.push_back({"} catch (Throwable refused) { return false; }", false});
  add_source(script.last, false, lines);
  lines.push_back({"return true; } }", false});
  return lines;
}

std::vector<std::string> chosen_java(const Script& script, const java::Scenario& scenario,
                                     Notation notation) {
  return ChosenJava(script, scenario, notation).lines();
}

}  // namespace heapsum::programs
