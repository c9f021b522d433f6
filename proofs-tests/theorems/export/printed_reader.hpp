// SPDX-License-Identifier: Apache-2.0
// Reads the text of a path, as docs/reference/formats.md explains it, and evaluates it on one input. No operator short-circuits, and
// text that is not understood throws.
#pragma once

#include <utility>

#include "printed_values.hpp"

namespace heapsum::testing::printed {

class Reader {
 public:
  Reader(const Start& start, const report::PathFinding& path)
      : start_(start), path_(path), log_(path.log ? *path.log : kNoLog) {}

  Value operator()(const std::string& text) {
    const auto [known, is_new] = values_.try_emplace(text);
    if (is_new) known->second = whole(text, [&] { return expression(); });
    if (!known->second) throw std::runtime_error(text + " depends on itself");
    return *known->second;
  }

  /// Returns the field after so many printed writes.
  Value read(const Value& holder, const std::string& name, std::size_t after) {
    for (std::size_t i = log_.writes.size(); i-- > 0;) {
      const auto* write = &log_.writes[i];
      if (write->number > after) continue;
      if (!places_.contains(write->number))
        places_.emplace(write->number,
                        whole(write->assignment.left, [&] { return access_path(); }));
      if (const Place& place = places_.at(write->number);
          place.holder.is(holder) && place.field == name)
        return (*this)(write->assignment.right);
    }
    return start_.read(holder, name);
  }

  Value node(std::size_t index) {
    if (nodes_.empty()) nodes_ = values_of_nodes(start_, *path_.graph);
    return nodes_.at(index);
  }

 private:
  struct Place {
    Value value, holder{};
    std::string field{};
  };
  static inline const report::PathLog kNoLog{};

  template <typename Parse>
  std::invoke_result_t<Parse> whole(const std::string& text, Parse parse) {
    const std::string_view outer = std::exchange(rest_, text);
    auto result = parse();
    if (!rest_.empty())
      throw std::runtime_error(fmt::format("cannot read `{}` of {}", rest_, text));
    rest_ = outer;
    return result;
  }
  bool eat(std::string_view start) {
    if (!rest_.starts_with(start)) return false;
    rest_.remove_prefix(start.size());
    return true;
  }
  /// Returns the next word if it is an operator of the table, with a space on each side.
  std::string infix(std::string_view table) {
    if (!rest_.starts_with(' ')) return {};
    const std::string_view spaced = rest_.substr(0, rest_.find(' ', 1) + 1);
    if (spaced.empty() || !table.contains(spaced)) return {};
    expect(spaced);
    return std::string(spaced.substr(1, spaced.size() - 2));
  }
  void expect(std::string_view start) {
    if (!eat(start)) throw std::runtime_error(fmt::format("no `{}` at `{}`", start, rest_));
  }
  std::string word(const char* ends = " .()[]{}@") {
    std::string found(rest_.substr(0, rest_.find_first_of(ends)));
    expect(found);
    return found;
  }
  std::string class_name() {
    if (!eat("(array ")) return word();
    const std::string element = class_name();
    expect(")");
    return "(array " + element + ")";
  }

  Value expression() {
    if (eat("if ")) {
      const bool holds = expression().holds();
      expect(" then ");
      const Value a = expression();
      expect(" else ");
      const Value b = expression();
      return holds ? a : b;
    }
    Value v = relation();
    if (rest_.starts_with(" or ")) {
      while (eat(" or ")) v = truth(relation().holds() || v.holds());
    } else {
      while (eat(" and ")) v = truth(relation().holds() && v.holds());
    }
    return v;
  }

  Value relation() {
    if (eat("not ")) return truth(!relation().holds());
    const Value a = term();
    if (const std::string sign = infix(" = != < <= > >= "); !sign.empty())
      return truth(relates(sign, a, term()));
    if (eat(" is not ")) return truth(!is(a));
    if (eat(" is no ")) return truth(!has_class(a));
    if (eat(" is ")) return truth(is(a));
    if (eat(" instanceof ")) return truth(is_instance(a));
    if (eat(" not instanceof ")) return truth(!is_instance(a));
    if (eat(" fits ")) return truth(is_instance(a) || a.is(kNull));
    if (eat(" does not fit ")) return truth(!is_instance(a) && !a.is(kNull));
    return eat(" runs ") ? truth(runs(a)) : a;
  }
  bool is(const Value& a) {
    if (eat("fresh")) return start_.is_fresh(a);
    if (eat("a fresh ")) return has_family(a) && start_.is_fresh(a);
    if (eat("a ")) return has_class(a);
    if (!eat("the fresh ")) return a.is(term());
    const char* first = rest_.data();
    const Value b = operand();
    return has_object({first, rest_.data()}) && a.is(b) && start_.is_fresh(b);
  }
  /// Of the access paths that lead through one field, only one is the name of the object there.
  bool has_object(std::string_view name) {
    return std::ranges::any_of(path_.graph->objects, [&](const auto& object) {
      return object.name == name && node(object.exists).holds();
    });
  }
  /// One fresh object stands for a class and its subclasses, unless the class is Object.
  bool has_family(const Value& a) {
    const std::string name = class_name();
    const syntax::Class& of = start_.program[a.of];
    return !a.object.is_null() &&
           (of.name == name || (of.family && start_.program[*of.family].name == name));
  }
  bool has_class(const Value& a) {
    const ClassId of = start_.class_named(class_name());
    return !a.object.is_null() && a.of == of;
  }
  bool is_instance(const Value& a) {
    const ClassId of = start_.class_named(class_name());
    return !a.object.is_null() && is_subclass(start_.program, a.of, of);
  }
  bool runs(const Value& a) {
    const ClassId owner = start_.class_named(class_name());
    expect(".");
    const std::string name = word();
    return !a.object.is_null() &&
           std::ranges::any_of(start_.program[a.of].dispatch, [&](const auto& entry) {
             return start_.program[entry.second].owner == owner &&
                    start_.program[entry.second].name == name;
           });
  }

  Value term() {
    static constexpr auto kPrefixes =
        std::to_array<std::string_view>({"int", "long", "byte", "short", "char", "float", "double",
                                         "-", "~", "bits", "from-bits", "sqrt", "abs"});
    const std::string_view first = rest_.substr(0, rest_.find(' '));
    for (const std::string_view prefix : kPrefixes)
      if (first == prefix && eat(prefix) && eat(" ")) return unary(std::string(prefix), operand());
    const Value a = operand();
    const std::string sign = infix(" + - * / % & | ^ << >> >>> ");
    return sign.empty() ? a : arithmetic(sign, a, operand());
  }
  Value operand() {
    if (eat("(")) {
      const Value v = expression();
      expect(")");
      return v;
    }
    if (eat("#")) return node(std::stoul(word()));
    if (rest_.find_first_of("-0123456789") == 0 || rest_.starts_with("NaN") ||
        rest_.starts_with("Infinity"))
      return literal(word(" )]"));
    return labelled(access_path().value);
  }
  static Value literal(const std::string& text) {
    if (text.find_first_of(".eNI") == std::string::npos)
      return number(text.ends_with('L') ? Kind::long_integer : Kind::integer, std::stoll(text));
    const Kind kind = text.ends_with('f') ? Kind::float_number : Kind::double_number;
    return number(kind, float_of(kind, std::strtod(text.c_str(), nullptr)));
  }
  /// Objects that were found at one access path have their classes or a number behind it.
  Value labelled(Value v) {
    while (eat(" (")) {
      bool fits = rest_.find_first_of("123456789") == 0 && !word().empty();
      if (!fits) {
        fits = has_class(v);
        while (eat(" | ")) fits |= has_class(v);
      }
      expect(")");
      if (!fits) v = {};
    }
    return v;
  }

  Place access_path() {
    for (Place at = root();;) {
      if (eat("@")) {
        at.value = read(at.holder, at.field, std::stoul(word()));
      } else if (eat(".")) {
        at = hop(at.value, word());
      } else if (eat("{")) {
        for (auto times = std::stoul(word()); times > 1; --times) at = hop(at.value, at.field);
        expect("}");
      } else if (eat("[")) {
        const Value index = expression();
        at = hop(at.value, fmt::format("[{}]", index.is_number() ? index.bits : -1));
        expect("]");
      } else {
        return at;
      }
    }
  }
  [[nodiscard]] Place hop(const Value& holder, const std::string& name) const {
    return {start_.read(holder, name), holder, name};
  }
  Place root() {
    const syntax::Program& program = start_.program;
    for (std::size_t i = 0; i < program.constants.size(); ++i)
      if (eat(program.constants[i].literal))
        return {start_.input(semantics::first_constant(program) + i)};
    if (eat("new ")) {
      const std::string of = class_name();
      expect(" #");
      return {start_.allocated(of, std::stoul(word()))};
    }
    const std::string name = word();
    if (name == "null") return {kNull};
    if (name == "true" || name == "false") return {truth(name == "true")};
    for (const report::Equation& definition : log_.definitions)
      if (definition.left == name) return {(*this)(definition.right)};
    if (name == "object" && eat("@"))
      return {node(path_.graph->objects.at(std::stoul(word()) - 1).reference)};
    if (std::ranges::count(program.classes, name, &syntax::Class::name) > 0 && eat("."))
      return hop(start_.statics(), name + "." + word());
    return {start_.parameter(name)};
  }

  const Start& start_;
  const report::PathFinding& path_;
  const report::PathLog& log_;
  std::string_view rest_;
  std::map<std::string, std::optional<Value>> values_;
  std::map<std::size_t, Place> places_;
  std::vector<Value> nodes_;
};

}  // namespace heapsum::testing::printed
