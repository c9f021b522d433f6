// SPDX-License-Identifier: Apache-2.0
// Recognizes the code that lowering generates for the operand stack, for constants and for class initializers.
#include <heapsum/lower/origin.hpp>

#include <algorithm>

#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

namespace {

template <typename T>
const T* node_if(const syntax::Program& program, syntax::ExprId at) {
  return std::get_if<T>(&program[at].node);
}

/// The body is (begin (if (field = null) (field := value) else null) field).
const syntax::Begin* steps_of_constant(const syntax::Program& program, syntax::ExprId body) {
  const auto* whole = node_if<syntax::Begin>(program, body);
  const auto* once = whole == nullptr ? nullptr : node_if<syntax::If>(program, whole->body[0]);
  const auto* kept =
      once == nullptr ? nullptr : node_if<syntax::WriteField>(program, once->then_branch);
  if (kept == nullptr) return nullptr;
  syntax::ExprId value = kept->value;
  while (const auto* let = node_if<syntax::Let>(program, value)) value = let->body;
  return node_if<syntax::Begin>(program, value);
}

/// The expression is (byte 7) or (char 7).
char16_t written_byte(const syntax::Program& program, syntax::ExprId at) {
  const auto* converted = node_if<syntax::Convert>(program, at);
  const auto* n =
      converted == nullptr ? nullptr : node_if<syntax::Integer>(program, converted->operand);
  return static_cast<char16_t>(n == nullptr ? 0 : n->value);
}

std::vector<char16_t> written_string(const syntax::Program& program, const syntax::Begin& steps) {
  std::vector<char16_t> bytes;
  bool is_wide = false;
  for (const syntax::ExprId at : steps.body) {
    if (const auto* element = node_if<syntax::WriteElement>(program, at))
      bytes.push_back(written_byte(program, element->value));
    if (const auto* field = node_if<syntax::WriteField>(program, at);
        field != nullptr && field->field.starts_with("coder"))
      is_wide = written_byte(program, field->value) == 1;
  }
  if (!is_wide) return bytes;
  std::vector<char16_t> units;
  for (std::size_t i = 0; i + 1 < bytes.size(); i += 2)
    units.push_back(static_cast<char16_t>(bytes[i] | bytes[i + 1] << 8));
  return units;
}

constexpr std::size_t kNear = 2000;  // a stack variable is written shortly before it is read

std::optional<syntax::ExprId> last_assigned(const syntax::Program& program,
                                            std::string_view variable, syntax::ExprId read) {
  for (std::size_t i = read.index(); i-- > 0 && read.index() - i < kNear;)
    if (const auto* e = node_if<syntax::Assign>(program, syntax::ExprId(i));
        e != nullptr && e->variable == variable)
      return e->value;
  return {};
}

syntax::ExprId behind_stack_variables(const syntax::Program& program, syntax::ExprId at) {
  while (const auto* variable = node_if<syntax::Variable>(program, at)) {
    const auto value = is_stack_variable(variable->name)
                           ? last_assigned(program, variable->name, at)
                           : std::nullopt;
    if (!value) break;
    at = *value;
  }
  return at;
}

/// Each jump repeats a constant or a local variable that it leaves on the stack.
bool is_same_value(const syntax::Program& program, syntax::ExprId a, syntax::ExprId b) {
  a = behind_stack_variables(program, a);
  b = behind_stack_variables(program, b);
  const auto agree = [&]<typename T, typename M>(M T::*member) {
    const T *one = node_if<T>(program, a), *other = node_if<T>(program, b);
    return one != nullptr && other != nullptr && one->*member == other->*member;
  };
  return a == b || agree(&syntax::Variable::name) || agree(&syntax::Integer::value) ||
         agree(&syntax::Boolean::value) ||
         (agree(&syntax::Invoke::target) &&
          constant_returned_by(program, *node_if<syntax::Invoke>(program, a)));
}

/// A jump that leaves a value on the stack: (begin … (variable := value) … (goto label)).
struct Jump {
  const syntax::Goto* to;
  syntax::ExprId value;
};

std::vector<Jump> jumps_before(const syntax::Program& program, std::string_view variable,
                               syntax::ExprId read) {
  std::vector<Jump> all;
  for (std::size_t i = read.index(); i-- > 0 && read.index() - i < kNear;) {
    const auto* steps = node_if<syntax::Begin>(program, syntax::ExprId(i));
    if (steps == nullptr || steps->body.empty()) continue;
    const auto* to = node_if<syntax::Goto>(program, steps->body.back());
    for (const syntax::ExprId step : steps->body)
      if (const auto* e = node_if<syntax::Assign>(program, step);
          to != nullptr && e != nullptr && e->variable == variable)
        all.push_back({to, e->value});
  }
  return all;
}

}  // namespace

bool is_in_model(const syntax::Program& program, syntax::ExprId at) {
  return program.source.file_at(program[at].where.begin).ends_with("(model)");
}

std::optional<syntax::ExprId> held_by(const syntax::Program& program, std::string_view variable,
                                      syntax::ExprId read) {
  const auto value = last_assigned(program, variable, read);
  if (!value || !variable.starts_with("s!")) return value;
  // The value comes by a jump. Those of the other jumps to its label reach the read as well.
  const std::vector<Jump> jumps = jumps_before(program, variable, read);
  const auto last = std::ranges::find(jumps, *value, &Jump::value);
  const auto differs = [&](const Jump& other) {
    return other.to->blocks == last->to->blocks && other.to->label == last->to->label &&
           !is_same_value(program, other.value, *value);
  };
  return last != jumps.end() && std::ranges::any_of(jumps, differs) ? std::nullopt : value;
}

/// The loop begins with `lA := array; lB := lA.length; lC := 0`, on one line and in consecutive slots without names.
std::optional<ForEachVariable> for_each_variable(const syntax::Program& program,
                                                 std::string_view variable, syntax::ExprId read) {
  const auto slot_of = [](std::string_view name) {
    const std::string written = source_variable(name);
    const bool is_unnamed = written.size() > 1 && written.size() < 6 && written[0] == 'l' &&
                            written.find_first_not_of("0123456789", 1) == std::string::npos;
    return is_unnamed ? std::stoi(written.substr(1)) : -1;
  };
  if (slot_of(variable) < 0) return {};
  std::vector<const syntax::Assign*> line;
  for (const syntax::Expr& e : program.exprs)
    if (const auto* one = std::get_if<syntax::Assign>(&e.node);
        one != nullptr && e.where == program[read].where && slot_of(one->variable) >= 0)
      line.push_back(one);
  std::vector<ForEachVariable> found;
  for (std::size_t i = 0; i + 2 < line.size(); ++i) {
    const auto* length = node_if<syntax::ReadField>(program, line[i + 1]->value);
    const auto* array =
        length != nullptr ? node_if<syntax::Variable>(program, length->object) : nullptr;
    if (array == nullptr || array->name != line[i]->variable || length->field != "length" ||
        slot_of(line[i + 2]->variable) != slot_of(array->name) + 2)
      continue;
    for (const syntax::Assign* copy : {line[i], line[i + 1]})
      if (copy->variable == variable) found.push_back({copy->value});
    if (line[i + 2]->variable == variable) found.emplace_back();
  }
  return found.size() == 1 ? std::optional(found[0]) : std::nullopt;
}

std::optional<ConstantOrigin> constant_returned_by(const syntax::Program& program,
                                                   const syntax::Invoke& call) {
  const syntax::Method& method = program[call.target];
  if (role_of(program, call) != MethodRole::constant || method.name != call.method) return {};
  const syntax::Begin* steps = steps_of_constant(program, method.body);
  if (steps == nullptr || steps->body.empty()) return {};
  const auto* name = node_if<syntax::WriteField>(program, steps->body[0]);
  const auto* of = name == nullptr ? nullptr : node_if<syntax::Invoke>(program, name->value);
  if (of == nullptr) return ConstantOrigin{written_string(program, *steps)};
  auto named = constant_returned_by(program, *of);
  if (named) named->is_class = true;
  return named;
}

std::vector<NamedOrdinal> constructor_calls_with_ordinals(const syntax::Program& program) {
  std::vector<NamedOrdinal> all;
  for (const syntax::Expr& e : program.exprs) {
    const auto* call = std::get_if<syntax::Invoke>(&e.node);
    if (call == nullptr || call->arguments.size() < 2 || !call->method.starts_with("init-"))
      continue;
    const auto* name =
        node_if<syntax::Invoke>(program, behind_stack_variables(program, call->arguments[0]));
    const auto* ordinal =
        node_if<syntax::Integer>(program, behind_stack_variables(program, call->arguments[1]));
    if (name == nullptr || ordinal == nullptr) continue;
    if (const auto constant = constant_returned_by(program, *name))
      all.push_back({program[call->target].owner, constant->text, ordinal->value});
  }
  return all;
}

/// For class C it is (if (Initialised $ is-C) true else …).
std::optional<InitialiserStart> initialiser_started_by(const syntax::Program& program,
                                                       const JavaNames& names, syntax::ExprId at) {
  constexpr std::string_view kFlag = "is-";
  const auto* test = node_if<syntax::If>(program, at);
  const auto* flag =
      test == nullptr ? nullptr : node_if<syntax::ReadField>(program, test->condition);
  if (flag == nullptr || !flag->of_class || !flag->field.starts_with(kFlag)) return {};
  const auto of = names.classes.find(flag->field.substr(kFlag.size()));
  if (of == names.classes.end()) return {};
  return InitialiserStart{flag->slot, of->second};
}

}  // namespace heapsum::lower
