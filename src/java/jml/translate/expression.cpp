// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <cctype>
#include <utility>

#include <fmt/format.h>

#include "translator.hpp"

namespace heapsum::jml {

using Form = Tree::Kind;

Translator::Translator(const Tokens& words, const Context& context)
    : words_(words),
      context_(context),
      math_((context.method != nullptr ? context.method->defaults : context.type.defaults)
                .math.value_or(Math::bigint)) {}

Translated Translator::run(const Tree& tree, Placed placed) {
  if (placed == Placed::in_lambda) lambdas_.push_back({++names_});
  done_.value = value(tree);
  if (placed == Placed::in_lambda) done_.prologue = close_lambda();
  return std::move(done_);
}

Java Translator::not_checked(Span where, std::string what) {
  done_.not_checked.push_back({where, std::move(what)});
  return {"false"};
}

Java Translator::wrong(Span where, std::string message) {
  done_.wrong.push_back({where, std::move(message), {}});
  return {"false"};
}

Text Translator::copied(Stretch in) const {
  Text text;
  for (std::size_t i = in.begin; i < in.end; ++i)
    text.add(joined(i > in.begin ? " " : "", words_[i]));
  return text;
}

Text Translator::verbatim(Stretch in) {
  for (const Token& t : part_of(words_, in))
    if (t.is_word() && !context_.types.ghost_suffix(t.text).empty() &&
        (context_.ghosts.contains(t.text) || context_.types.is_renamed(t.text)))
      not_checked(t.where, fmt::format("'{}' here, which is a name of both JML and Java", t.text));
  return copied(in);
}

const Variable* Translator::parameter(std::string_view name) const {
  if (context_.method == nullptr) return nullptr;
  const auto at = std::ranges::find(context_.method->parameters, name, &Variable::name);
  return at == context_.method->parameters.end() ? nullptr : &*at;
}

Java Translator::value(const Tree& t) {
  const bool is_operator = t.kind == Form::group || t.kind == Form::unary ||
                           t.kind == Form::binary || t.kind == Form::literal;
  if (time_ == Time::inward && !is_operator &&
      (!is_late(t) || t.kind == Form::index || t.kind == Form::select || t.kind == Form::call))
    return inward(t);
  switch (t.kind) {
    case Form::name: return name(t);
    case Form::literal: return literal(t);
    case Form::group: return value(t.parts[0]);
    case Form::select: return select(t);
    case Form::call: return call(t);
    case Form::index: return element(value(t.parts[0]), t.parts[1]);
    case Form::unary: return unary(t);
    case Form::binary: return binary(t);
    case Form::conditional: {
      const Java condition = value(t.parts[0]), yes = value(t.parts[1]);
      return conditional(condition.text, yes, value(t.parts[2]));
    }
    case Form::cast: return cast(t);
    case Form::instance_of: {
      const Java object = value(t.parts[0]);
      for (const std::string_view v : t.variables) bound_.push_back({v, std::string(v), {}});
      return {joined("(", object.text, " instanceof ", copied(t.type), ")"), "boolean"};
    }
    case Form::creation: return {joined("new ", copied(t.type), arguments(t, 0))};
    case Form::lambda: return written_lambda(t);
    case Form::function: return function(t);
    case Form::quantifier: return quantified(t);
  }
  return {};
}

Java Translator::literal(const Tree& t) {
  const Token& last = words_[t.words.end - 1];
  const Text text = verbatim(t.words);
  if (last.kind == Token::Kind::number)
    return literal_number(t.op.empty() ? text : joined("(", text, ")"), std::string(last.text));
  if (last.kind == Token::Kind::text) return typed(text, last.text[0] == '"' ? "String" : "char");
  return {t.token.is("new") ? joined("(", text, ")") : text};
}

Java Translator::name(const Tree& t) {
  const Token& word = t.token;
  for (auto v = bound_.rbegin(); v != bound_.rend(); ++v)
    if (word.is(v->name)) return typed(v->java, v->type);
  const bool has_self = !context_.self.empty() && time_ != Time::entry;
  if (word.is("this")) return {has_self ? Text(context_.self) : joined(word), context_.type.simple};
  const bool is_ghost = context_.ghosts.contains(word.text);
  if (const Variable* p = is_ghost ? nullptr : parameter(word.text)) return variable(word, p->type);
  const FoundField found = context_.types.visible_field(context_.type, word.text);
  if (const auto local = context_.locals.find(std::string(word.text));
      local != context_.locals.end()) {
    const std::string& type = local->second.type;
    if (!type.empty() && java_type(type).empty())
      return not_checked(word.where, fmt::format("the ghost variable '{}'", word.text));
    // The scopes of Java's locals are not known.
    if (!is_ghost && found.owner != nullptr && found.field->kind == Variable::Kind::ghost)
      verbatim(t.words);
    return variable(word, is_ghost || found.owner == nullptr || found.type == type ? type : "");
  }
  if (found.owner != nullptr)
    return field(has_self && !found.field->is_static ? context_.self + "." : "", word, found);
  const bool may_be_local = std::islower(static_cast<unsigned char>(word.text[0])) != 0 &&
                            !word.is("super") && !word.is("java") && !word.is("javax");
  return may_be_local ? variable(word, {}) : Java{joined(word)};
}

Java Translator::variable(const Token& name, const std::string& type) {
  std::string suffix;
  if (context_.ghosts.contains(name.text)) {
    done_.ghosts.insert(name.where.begin);
    suffix = context_.types.ghost_suffix(name.text);
  }
  if (context_.in_body && time_ == Time::entry && parameter(name.text) != nullptr) {
    done_.at_entry.emplace(name.text);
    suffix = "$pre";
  } else if (context_.in_body && time_ != Time::entry && !lambdas_.empty()) {
    done_.captured.insert(std::string(name.text) + suffix);
    suffix += "$";
  }
  if (!lambdas_.empty() && type.find('<') != std::string::npos && !type.ends_with("...")) {
    lambdas_.back().generic.emplace(std::string(name.text) + suffix, type);
    suffix += fmt::format("$g{}", lambdas_.back().number);
  }
  return typed(joined(name, suffix), type);
}

Java Translator::field(const Text& on, const Token& name, const FoundField& found) {
  if (found.field->kind == Variable::Kind::ghost) {
    done_.ghosts.insert(name.where.begin);
    return typed(joined(on, name, context_.types.ghost_suffix(name.text)), found.type);
  }
  if (found.field->kind != Variable::Kind::model) return typed(joined(on, name), found.type);
  if (!context_.types.is_represented(*found.field))
    return not_checked(
        name.where,
        fmt::format("'{}' has no value: it needs a represents clause and a Java type", name.text));
  return typed(joined(on, name, kModel, "()"), found.type);
}

Java Translator::select(const Tree& t) {
  const Java object = value(t.parts[0]);
  const Text on = joined(object.text, ".");
  const std::string whole = written(words_, t.words.begin, t.words.end);
  if (t.token.is("length") && (object.type.ends_with("]") || object.type.ends_with("...")))
    return typed(joined(on, t.token), "int");
  if (t.token.is("MAX_VALUE") || t.token.is("MIN_VALUE"))
    return typed(joined(on, t.token), whole.substr(0, whole.rfind('.')));
  const std::string of = object.type.empty()
                             ? written(words_, t.parts[0].words.begin, t.parts[0].words.end)
                             : object.type;
  if (const TypeOutline* type = context_.types.named(of, context_.type))
    if (const FoundField found = context_.types.field(*type, t.token.text); found.owner != nullptr)
      return field(on, t.token, found);
  if (context_.types.is_renamed(t.token.text)) verbatim({t.words.end - 1, t.words.end});
  return {joined(on, t.token)};
}

Text Translator::arguments(const Tree& t, std::size_t first) {
  Text text = "(";
  for (std::size_t i = first; i < t.parts.size(); ++i)
    text.add(joined(i > first ? ", " : "", narrowed(value(t.parts[i])).text));
  return joined(text, ")");
}

Java Translator::call(const Tree& t) {
  const Tree& method = t.parts[0];
  const Token& word = method.token;
  const std::string whole = written(words_, method.words.begin, method.words.end);
  if (whole == "Math.gcd" || whole == "Math.isPositiveZero" || whole == "Math.isNegativeZero")
    return not_checked(word.where, fmt::format("a call of the model method '{}'", whole));
  if (whole == "Math.abs" && t.parts.size() == 2 && math_ == Math::bigint) {
    const Java of = value(t.parts[1]);
    if (of.bits > 0)
      return conditional(compared("<", of, literal_number("0", "0")).text,
                         exact("-", literal_number("0", "0"), of), of);
    return {joined("Math.abs(", of.text, ")"), of.type, 0,
            of.plain ? std::optional(joined("Math.abs(", *of.plain, ")")) : std::nullopt};
  }
  if ((whole == "Math.max" || whole == "Math.min") && t.parts.size() == 3) {
    const Java a = value(t.parts[1]), b = value(t.parts[2]);
    if (a.bits > 0 && b.bits > 0)
      return conditional(compared(word.is("max") ? ">" : "<", a, b).text, a, b);
    return {joined(whole + "(", narrowed(a).text, ", ", narrowed(b).text, ")")};
  }
  Text on;
  std::vector<const MethodOutline*> found;
  if (method.kind == Form::select) {
    const Java object = value(method.parts[0]);
    on = joined(object.text, ".", copied(method.type));
    const std::string of = object.type.empty() ? whole.substr(0, whole.rfind('.')) : object.type;
    if (const TypeOutline* type = context_.types.named(of, context_.type))
      found = context_.types.methods(*type, word.text);
    else if ((word.is("length") && of == "String") ||
             (word.is("size") && erased(of).ends_with("List")))
      return typed(joined(on, word, arguments(t, 1)), "int");
  } else {
    for (const TypeOutline* in = &context_.type; in != nullptr && found.empty();
         in = context_.types.outer(*in))
      found = context_.types.methods(*in, word.text);
    if (!context_.self.empty() && time_ != Time::entry && !found.empty() && !found[0]->is_static)
      on = context_.self + ".";
  }
  std::string type = found.empty() ? "" : found[0]->result;
  for (const MethodOutline* m : found) {
    if (context_.types.is_without_value(*m))
      return not_checked(word.where, fmt::format("a call of the model method '{}'", word.text));
    if (m->result != type) type.clear();
    done_.may_throw = done_.may_throw || !m->throws.empty();
  }
  return typed(joined(on, method_name(t, std::move(found)), arguments(t, 1)), type);
}

Text Translator::method_name(const Tree& call, std::vector<const MethodOutline*> found) {
  const Token& word = call.parts[0].token;
  const auto is_model = [&](const MethodOutline* m) { return context_.types.is_model(*m); };
  std::erase_if(
      found, [&](const MethodOutline* m) { return m->parameters.size() + 1 != call.parts.size(); });
  if (std::ranges::none_of(found, is_model)) return joined(word);
  if (!std::ranges::all_of(found, is_model))
    not_checked(word.where,
                fmt::format("a call of '{}', which is both a model and a Java method", word.text));
  return joined(word, context_.types.ghost_suffix(fmt::format("{}(", word.text)));
}

Java Translator::element(const Java& array, const Tree& index) {
  const Tree& i = index.ungrouped();
  const Java at = value(i);
  // x + c and x - 1 wrap only to numbers that no array has as an index.
  const bool cannot_wrap =
      at.bits == 33 && (i.is("+") || i.is("-")) && i.parts[1].token.kind == Token::Kind::number &&
      i.parts[1].kind == Form::literal && (i.is("+") || i.parts[1].token.is("1"));
  const std::size_t cut = array.type.ends_with("[]") ? 2 : array.type.ends_with("...") ? 3 : 0;
  return typed(joined(array.text, "[", cannot_wrap ? at.wrapped() : as_index(at), "]"),
               cut == 0 ? "" : array.type.substr(0, array.type.size() - cut));
}

Java Translator::unary(const Tree& t) {
  Java operand = value(t.parts[0]);
  if (t.op == "+") return operand;
  if (t.op == "-" && math_ == Math::bigint && !operand.is_floating())
    return operand.bits > 0 ? exact("-", literal_number("0", "0"), operand)
                            : exact("*", literal_number("(-1)", "1"), operand);
  operand = narrowed(operand);
  return typed(joined("(", t.token, operand.text, ")"),
               operand.bits > 0 && operand.bits < 32 ? "int" : operand.type);
}

Java Translator::binary(const Tree& t) {
  const Java a = value(t.parts[0]), b = value(t.parts[1]);
  const std::string_view op = t.op;
  const auto truth = [](const auto&... parts) { return Java{joined(parts...), "boolean"}; };
  if (op == "==>") return truth("(!", a.text, " || ", b.text, ")");
  if (op == "<==") return truth("(", a.text, " || !", b.text, ")");
  if (op == "<==>") return truth("((boolean) ", a.text, " == ", b.text, ")");
  if (op == "<=!=>") return truth("((boolean) ", a.text, " != ", b.text, ")");
  if (op == "&&" || op == "||")
    return truth("(", a.text, " ", t.token.is(op) ? joined(t.token) : Text("&&"), " ", b.text, ")");
  if (op.starts_with("<:")) return truth(b.text, ".isAssignableFrom(", a.text, ")");
  if (op == "+" || op == "-" || op == "*" || op == "/" || op == "%")
    return math_ == Math::bigint ? exact(op, a, b) : wrapping(op, a, b);
  if (op == "<<" || op.starts_with(">>")) return {wrapping(op, narrowed(a), narrowed(b)).text};
  if (op == "&" || op == "|" || op == "^") return wrapping(op, narrowed(a), narrowed(b));
  return compared(joined(t.token), a, b);
}

Java Translator::cast(const Tree& t) {
  const std::string type = written(words_, t.type.begin, t.type.end);
  Java operand = value(t.parts[0]);
  if (type == "\\bigint") return operand;
  if (java_type(type).empty()) return not_checked(t.token.where, "the type " + type);
  const bool keeps_low_bits = operand.is_big() && typed({}, type).bits > 0;
  return typed(joined("((", copied(t.type), ") ",
                      keeps_low_bits ? joined(operand.text, ".low") : primitive(operand).text, ")"),
               type);
}

Java Translator::written_lambda(const Tree& t) {
  const std::size_t outside = bound_.size();
  for (const std::string_view v : t.variables) bound_.push_back({v, std::string(v), {}});
  Text text = lambda(written(words_, t.type.begin, t.type.end),
                     [&] { return narrowed(value(t.parts[0])).text; });
  bound_.resize(outside);
  return {std::move(text)};
}

Text Translator::lambda(const std::string& parameters, const std::function<Text()>& body) {
  lambdas_.push_back({++names_});
  const Text text = body();
  const Text prologue = close_lambda();
  return prologue.parts().empty() ? joined(parameters + " -> ", text)
                                  : joined(parameters + " -> { ", prologue, "return ", text, "; }");
}

Text Translator::close_lambda() {
  Text prologue;
  for (const auto& [name, type] : lambdas_.back().generic)
    prologue.add(fmt::format("final {0} {1}$g{2} = {1}; ", type, name, lambdas_.back().number));
  lambdas_.pop_back();
  return prologue;
}

Translated translated(const Tokens& words, const Tree& tree, const Context& context,
                      Placed placed) {
  return Translator(words, context).run(tree, placed);
}

}  // namespace heapsum::jml
