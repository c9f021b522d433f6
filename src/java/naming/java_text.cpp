// SPDX-License-Identifier: Apache-2.0
#include "java_text.hpp"

#include <optional>
#include <string_view>
#include <variant>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/float_text.hpp>
#include <heapsum/java/literal.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/java_operators.hpp>
#include <heapsum/syntax/operators.hpp>

#include <heapsum/report/describe/nodes.hpp>
#include "java_flow.hpp"
#include "source_names.hpp"

namespace heapsum::report {

namespace {

using namespace syntax;

/// What stands for what is not shown.
constexpr std::string_view kLeftOut = "...";
/// Deeper expressions are left out: they would be too long in any case.
constexpr std::size_t kDeepestText = 40, kLongestJava = 72;

std::string java_constant(const Program& program, const Invoke& call) {
  const auto constant = lower::constant_returned_by(program, call);
  if (!constant) return "\"...\"";
  return constant->is_class ? java::escaped(constant->text, java::Style::report) + ".class"
                            : java::literal(constant->text, java::Style::report);
}

/// javac gives a local class a field with this prefix for each variable that it captures.
constexpr std::string_view kCaptured = "val$";

/// The class is a lambda's, an anonymous or a local one, or one for the call site of an invokedynamic.
bool is_generated_class(std::string_view name) {
  const std::size_t mark = name.rfind('$');
  return name == "lambda" ||
         (mark != std::string_view::npos && name.find_first_of("0123456789", mark) == mark + 1);
}

/// The methods that are generated for call sites name their variables by slot. A method's body follows its parts.
bool is_generated_variable(const Program& program, std::string_view name, ExprId at) {
  if (name.size() < 2 || name[0] != 'l' ||
      name.find_first_not_of("0123456789", 1) != std::string_view::npos)
    return false;
  const Method* around = nullptr;
  for (const Method& m : program.methods)
    if (m.kind != Method::Kind::abstract && m.body.index() >= at.index() &&
        (around == nullptr || m.body.index() < around->body.index()))
      around = &m;
  return around != nullptr && lower::is_class_of_call_site(program[around->owner].name);
}

class JavaText {
 public:
  /// Characters and the variables that javac adds: as in the source, or as numbers and slots. `plain` resolves them, and also
  /// leaves out each name that javac or lowering has generated.
  enum class Copies : std::uint8_t { resolved, kept, plain };

  JavaText(const Program& program, const JavaView* java, Copies copies = Copies::resolved)
      : program_(program), names_(program, java), copies_(copies) {}

  JavaExpression of(ExprId at) {
    put(at, Level::any);
    return {std::move(out_), names_.saw_internal()};
  }
  JavaExpression of(ExprId at, const std::string& name) {
    variable(name, at, Level::any);
    return {std::move(out_), names_.saw_internal()};
  }

 private:
  template <typename T>
  const T* as(ExprId at) const {
    return std::get_if<T>(&program_[at].node);
  }

  [[nodiscard]] bool is_plain() const { return copies_ == Copies::plain; }

  JavaText& put(std::string_view text) {
    if (is_plain() && text == "." && out_.ends_with(kLeftOut))
      out_.insert(out_.size() - kLeftOut.size(), "(").append(")");
    out_ += text;
    return *this;
  }

  /// In brackets where it binds less than `least`.
  JavaText& put(ExprId at, Level least) {
    if (depth_ == kDeepestText || out_.size() > kLongestJava) return put(kLeftOut);
    ++depth_;
    std::visit([&](const auto& e) { node(at, e, least); }, program_[at].node);
    --depth_;
    return *this;
  }

  template <typename Write>
  void bracketed(Level level, Level least, const Write& write) {
    if (level < least) put("(");
    write();
    if (level < least) put(")");
  }

  void infix(ExprId left, Operator op, ExprId right, Level least) {
    bracketed(op.level, least, [&] {
      const bool compares = op.level == Level::equality || op.level == Level::relation;
      operand(left, op.level, compares && is_char(right));
      put(" ").put(op.word).put(" ");
      operand(right, next(op.level), (compares || op.word == "-") && is_char(left));
    });
  }

  void prefix(std::string_view word, ExprId operand, Level least) {
    bracketed(Level::unary, least, [&] { put(word).put(operand, Level::unary); });
  }

  void list(const std::vector<ExprId>& all, std::size_t from = 0, bool starts_with_char = false) {
    put("(");
    for (std::size_t i = from; i < all.size(); ++i)
      put(i > from ? ", " : "").operand(all[i], Level::any, starts_with_char && i == from);
    put(")");
  }

  [[nodiscard]] std::optional<ExprId> copied(const std::string& name, ExprId at) const {
    return copies_ != Copies::kept ? iterator_or_subject(program_, name, at) : std::nullopt;
  }

  /// Returns `all` if this is a call on the iterator of `for (... : all)`.
  [[nodiscard]] std::optional<ExprId> iterated(ExprId at) const {
    const auto* call = as<Invoke>(at);
    if (call == nullptr || !call->arguments.empty()) return {};
    const auto* name = as<Variable>(call->object);
    const auto source = name != nullptr ? copied(name->name, call->object) : std::nullopt;
    const auto* start = source ? as<Invoke>(*source) : nullptr;
    if (start == nullptr || lower::source_member(program_, start->method) != "iterator") return {};
    return start->object;
  }
  void for_each(ExprId all) { put("for (... : ").put(all, Level::any).put(")"); }

  /// Bytecode has a character as its number.
  void operand(ExprId at, Level least, bool is_character) {
    const auto* n = as<syntax::Integer>(at);
    if (copies_ == Copies::kept || !is_character || n == nullptr || !is_legible(n->value))
      return void(put(at, least));
    put(java::literal(java::Primitive{classfile::TypeKind::char_, n->value}, java::Style::report));
  }
  static bool is_legible(std::int64_t c) {
    return (c >= ' ' && c <= '~') || c == '\t' || c == '\n' || c == '\r';
  }
  [[nodiscard]] bool is_char(ExprId at) const {
    const auto* widened = as<Convert>(at);
    return program_[widened != nullptr && widened->implicit ? widened->operand : at].type.kind ==
           Type::Kind::character;
  }
  [[nodiscard]] bool looks_for_char(const Invoke& e) const {
    const std::string name = lower::source_member(program_, e.method);
    return (name == "indexOf" || name == "lastIndexOf") &&
           program_[program_[e.target].owner].name == "String";
  }

  void variable(const std::string& name, ExprId at, Level least) {
    if (const auto loop =
            copies_ != Copies::kept ? lower::for_each_variable(program_, name, at) : std::nullopt) {
      loop->copy_of ? put(*loop->copy_of, least) : put("index");
    } else if (const auto source = copied(name, at)) {
      put(*source, least);
    } else if (!lower::is_stack_variable(name)) {
      put(is_plain() && is_generated_variable(program_, names_.variable(name), at)
              ? std::string(kLeftOut)
              : names_.variable(name));
    } else if (const auto value = lower::held_by(program_, name, at)) {
      put(*value, least);
    } else {
      put(kLeftOut);
    }
  }

  /// The condition, turned round if need be.
  void condition(ExprId at, bool holds, Level least) {
    if (const auto* e = as<Not>(at)) return condition(e->operand, !holds, least);
    if (holds) {
      put(at, least);
    } else if (const auto* equal = as<Equal>(at)) {
      infix(equal->left, {"!=", Level::equality}, equal->right, least);
    } else if (const auto* call = as<Invoke>(at);
               call != nullptr &&
               lower::role_of(program_, *call) == lower::MethodRole::same_value) {
      infix(call->arguments[0], {"!=", Level::equality}, call->arguments[1], least);
    } else if (const auto* order = as<Compare>(at); order != nullptr && is_exact(order->left)) {
      infix(order->left, {kOpposite[static_cast<std::size_t>(order->op)], Level::relation},
            order->right, least);
    } else {
      prefix("!", at, least);
    }
  }
  /// Of NaN a comparison and its opposite are both false.
  [[nodiscard]] bool is_exact(ExprId at) const { return !program_[at].type.is_floating(); }

  // ---- by node
  void node(ExprId at, const Variable& e, Level least) { variable(e.name, at, least); }
  void node(ExprId, const Null&, Level) { put("null"); }
  void node(ExprId, const Boolean& e, Level) { put(e.value ? "true" : "false"); }
  void node(ExprId, const syntax::Integer& e, Level) {
    put(fmt::format("{}{}", e.value, e.is_long ? "L" : ""));
  }
  void node(ExprId, const Decimal& e, Level) { put(float_text(e.bits, e.format)); }
  void node(ExprId, const Text& e, Level) { put(e.literal); }
  void node(ExprId, const New& e, Level) {
    if (is_plain() && is_generated_class(names_.type(e.class_name))) return void(put(kLeftOut));
    put("new ").put(names_.type(e.class_name)).put("()");
  }
  void node(ExprId, const ReadField& e, Level least) {
    if (const std::string name = names_.field(e.field); is_plain()) {
      if (name.starts_with("this$")) return void(put(e.object, least));
      if (name.starts_with(kCaptured)) return void(put(name.substr(kCaptured.size())));
      if (name.starts_with('$') || names_.is_lambda(e.object)) return void(put(kLeftOut));
    }
    put(e.object, Level::primary).put(".").put(names_.field(e.field));
  }
  void node(ExprId at, const WriteField& e, Level least) {
    bracketed(Level::assignment, least, [&] {
      variable(e.variable, at, Level::primary);
      put(".").put(names_.field(e.field)).put(" = ").put(e.value, Level::assignment);
    });
  }
  void node(ExprId at, const Assign& e, Level least) {
    // What a variable of lowering's own gets is all that the source has.
    if (lower::is_stack_variable(e.variable)) return void(put(e.value, least));
    bracketed(Level::assignment, least, [&] {
      variable(e.variable, at, Level::primary);
      put(" = ").put(e.value, Level::assignment);
    });
  }
  void node(ExprId, const Equal& e, Level least) {
    infix(e.left, {"==", Level::equality}, e.right, least);
  }
  void node(ExprId, const Compare& e, Level least) {
    infix(e.left, {kCompare[static_cast<std::size_t>(e.op)], Level::relation}, e.right, least);
  }
  void node(ExprId, const Arithmetic& e, Level least) {
    infix(e.left, kArithmetic[static_cast<std::size_t>(e.op)], e.right, least);
  }
  void node(ExprId, const And& e, Level least) {
    infix(e.left, {"&&", Level::both}, e.right, least);
  }
  void node(ExprId, const Or& e, Level least) {
    infix(e.left, {"||", Level::either}, e.right, least);
  }
  void node(ExprId, const Not& e, Level least) { condition(e.operand, false, least); }
  void node(ExprId, const Unary& e, Level least) {
    const std::string_view java = syntax::row(e.op).java;
    if (java.size() == 1) return prefix(java, e.operand, least);
    put(java).put("(").put(e.operand, Level::any).put(")");
  }
  /// Lowering takes a 0 or a 1 that stays on the stack over a jump for a boolean.
  [[nodiscard]] const syntax::Boolean* bit_on_stack(ExprId at) const {
    const auto* read = as<syntax::Variable>(at);
    const auto value = read != nullptr && lower::is_stack_variable(read->name)
                           ? lower::held_by(program_, read->name, at)
                           : std::nullopt;
    return value ? as<syntax::Boolean>(*value) : nullptr;
  }
  void node(ExprId, const If& e, Level least) {
    const auto* yes = as<syntax::Integer>(e.then_branch);
    const auto* no = as<syntax::Integer>(e.else_branch);
    // A boolean, which is an int of bytecode.
    if (yes != nullptr && no != nullptr && yes->value == 1 && no->value == 0) {
      if (const auto* bit = bit_on_stack(e.condition)) return void(put(bit->value ? "1" : "0"));
      return void(put(e.condition, least));
    }
    if (is_value(e.then_branch) && is_value(e.else_branch))
      return bracketed(Level::conditional, least, [&] {
        put(e.condition, Level::either).put(" ? ").put(e.then_branch, Level::conditional);
        put(" : ").put(e.else_branch, Level::conditional);
      });
    put("if (").put(e.condition, Level::any).put(")");
  }
  /// And no statement.
  [[nodiscard]] bool is_value(ExprId at) const {
    return as<Goto>(at) == nullptr && as<Begin>(at) == nullptr && as<Null>(at) == nullptr &&
           as<Throw>(at) == nullptr;
  }
  void node(ExprId, const While& e, Level) { put("while (").put(e.condition, Level::any).put(")"); }
  void node(ExprId, const Let& e, Level least) { put(e.value, least); }
  void node(ExprId, const Begin& e, Level least) {
    if (e.body.empty()) return void(put("null"));
    put(e.body.back(), least);
  }
  void node(ExprId at, const Invoke& e, Level least) {
    if (depth_ == 1 && program_[at].type.is_reference())
      if (const auto all = iterated(at)) return for_each(*all);
    switch (lower::role_of(program_, e)) {
      case lower::MethodRole::constructor: return constructor(e);
      case lower::MethodRole::initialiser:
        names_.note_internal();
        return void(put("static { ... } of ").put(e.object, Level::any));
      case lower::MethodRole::of_super: put("super"); break;
      case lower::MethodRole::on_anything:
        put(e.arguments[0], Level::primary).put(".").put(names_.method(e));
        return list(e.arguments, 1);
      case lower::MethodRole::of_enum:
      case lower::MethodRole::kept: return void(put(e.arguments[0], Level::primary));
      case lower::MethodRole::same_value:
        return infix(e.arguments[0], {"==", Level::equality}, e.arguments[1], least);
      case lower::MethodRole::constant: return void(put(java_constant(program_, e)));
      case lower::MethodRole::method:
        if (is_plain() && put_generated_call(e, least)) return;
        if (const auto parts = concatenated(e); parts.size() > 1) return sum(parts, least);
        if (names_.passes_argument_on(e)) return void(put(e.arguments[0], Level::primary));
        put(e.object, Level::primary);
        break;
    }
    put(".").put(names_.method(e));
    list(e.arguments, 0, looks_for_char(e));
  }
  /// A switch on patterns stands for its subject. Returns false, and writes nothing, if the source has the call.
  bool put_generated_call(const Invoke& e, Level least) {
    if (!e.of_class || names_.passes_argument_on(e)) return false;
    const std::string name = lower::source_member(program_, e.method);
    if (!lower::is_accessor(e.method) && !name.starts_with("lambda$") && !name.starts_with('$') &&
        !names_.is_of_call_site(e))
      return false;
    name.ends_with("Switch") && !e.arguments.empty() ? put(e.arguments[0], least) : put(kLeftOut);
    return true;
  }
  /// new StringBuilder().append(a).append(b).toString() is what lowering makes of a + b.
  [[nodiscard]] std::vector<ExprId> concatenated(const Invoke& e) const {
    if (e.method != "toString" && e.method != "toNewString") return {};
    std::vector<ExprId> parts;
    const auto* call = as<Invoke>(e.object);
    for (; call != nullptr && lower::source_member(program_, call->method) == "append";
         call = as<Invoke>(call->object))
      parts.insert(parts.begin(), call->arguments[0]);
    const auto* made = call == nullptr ? nullptr : made_by(call->object);
    const bool is_builder = made != nullptr && made->class_name == "StringBuilder";
    return is_builder && call->arguments.empty() ? parts : std::vector<ExprId>{};
  }
  void sum(const std::vector<ExprId>& parts, Level least) {
    bracketed(Level::sum, least, [&] {
      put(parts[0], Level::sum);
      for (std::size_t i = 1; i < parts.size(); ++i) put(" + ").put(parts[i], Level::product);
    });
  }
  /// Lowering may mark the object before it is used.
  [[nodiscard]] const New* made_by(ExprId at) const {
    return as<New>(as<Let>(at) != nullptr ? as<Let>(at)->value : at);
  }
  void constructor(const Invoke& e) {
    const auto* made = made_by(e.object);
    if (made != nullptr && is_plain() && is_generated_class(names_.type(made->class_name)))
      return void(put(kLeftOut));
    if (made != nullptr)
      put("new ").put(names_.type(made->class_name));
    else
      put("super");
    list(e.arguments);
  }
  void node(ExprId at, const Assert&, Level) {
    put("assert");
    if (const auto c = asserted(program_, at)) put(" "), condition(c->at, c->holds, Level::any);
  }
  void node(ExprId, const Assume& e, Level) { put("assume ").put(e.condition, Level::any); }
  void node(ExprId, const InstanceOf& e, Level least) {
    bracketed(Level::relation, least, [&] {
      put(e.object, Level::relation).put(" instanceof ").put(names_.type(e.class_name));
    });
  }
  void node(ExprId, const Cast& e, Level least) {
    if (is_plain() && is_generated_class(names_.type(e.class_name)))
      return void(put(e.object, least));
    prefix(fmt::format("({}) ", names_.type(e.class_name)), e.object, least);
  }
  void node(ExprId at, const Convert& e, Level least) {
    // Java converts constants by itself.
    if (e.implicit || as<syntax::Integer>(e.operand) != nullptr)
      return operand(e.operand, least, program_[at].type.kind == Type::Kind::character);
    prefix(fmt::format("({}) ", java::primitive_name(e.to)), e.operand, least);
  }
  void node(ExprId, const NewArray& e, Level) {
    const std::string type = names_.type(e.type.name);
    const std::size_t brackets = type.find('[');
    put("new ").put(type.substr(0, brackets)).put("[").put(e.length, Level::any).put("]");
    put(std::string_view(type).substr(brackets + 2));
  }
  void node(ExprId, const ReadElement& e, Level) {
    put(e.array, Level::primary).put("[").put(e.index, Level::any).put("]");
  }
  void node(ExprId at, const WriteElement& e, Level least) {
    bracketed(Level::assignment, least, [&] {
      variable(e.variable, at, Level::primary);
      put("[").put(e.index, Level::any).put("] = ").put(e.value, Level::assignment);
    });
  }
  void node(ExprId, const Throw& e, Level) {
    if (const auto* error = as<If>(e.value))  // what an initialiser lets out becomes an error
      if (as<InstanceOf>(error->condition) != nullptr) return void(put("static { ... }"));
    put("throw ").put(e.value, Level::any);
  }
  void node(ExprId, const Try&, Level) { put("try"); }
  void node(ExprId, const Unsupported& e, Level) {
    put("unsupported: ").put(std::string_view(e.what).substr(1, e.what.size() - 2));
  }
  void node(ExprId, const Old& e, Level) { put("\\old(").put(e.value, Level::any).put(")"); }
  void node(ExprId, const Fresh& e, Level) { put("\\fresh(").put(e.object, Level::any).put(")"); }
  void node(ExprId, const Unchanged&, Level) { put("assignable"); }
  void node(ExprId, const CallByContract& e, Level) { put(std::string_view(e.class_name)); }
  void node(ExprId, const BreakLoop&, Level) { put("break"); }
  void node(ExprId, const ContinueLoop&, Level) { put("continue"); }
  void node(ExprId, const Blocks&, Level) { put(kLeftOut); }
  void node(ExprId, const Goto& e, Level) {
    const auto c = loop_condition(program_, e);
    if (!c) return void(put("loop"));
    if (const auto all = iterated(c->at)) return for_each(*all);
    put("while (");
    condition(c->at, c->holds, Level::any);
    put(")");
  }

  const Program& program_;
  SourceNames names_;
  Copies copies_;
  std::string out_{};
  std::size_t depth_ = 0;
};

}  // namespace

bool is_of_java(const Program& program, ExprId at) {
  return program.is_from_class_files() && !program.source.file_at(program[at].where.begin).empty();
}

JavaExpression java_text(const Program& program, const JavaView* java, ExprId at) {
  JavaExpression shown = JavaText(program, java).of(at);
  if (std::string compiled = JavaText(program, java, JavaText::Copies::kept).of(at).text;
      compiled != shown.text)
    shown.compiled_text = std::move(compiled);
  if (std::string plain = JavaText(program, java, JavaText::Copies::plain).of(at).text;
      plain != shown.text)
    shown.plain_text = std::move(plain);
  return shown;
}

JavaExpression java_text(const Program& program, const JavaView* java, ExprId at,
                         const std::string& variable) {
  return JavaText(program, java).of(at, variable);
}

}  // namespace heapsum::report
