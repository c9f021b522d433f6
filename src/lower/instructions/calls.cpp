// SPDX-License-Identifier: Apache-2.0
#include "calls.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "java/left_out.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

using classfile::MethodRef;
using classfile::Opcode;

/// T, where the instruction is `new T[n]` or `T[]::new`; else empty.
std::string new_elements(const MethodCode& method, const classfile::Instruction& i) {
  if (i.opcode == Opcode::anewarray)
    return std::string(method.named<classfile::ClassConstant>(i).name);
  if (i.opcode != Opcode::invokedynamic) return {};
  const auto& site = method.named<classfile::InvokeDynamic>(i);
  const auto& given = method.file().bootstrap_methods[site.bootstrap_method].arguments;
  const auto* m =
      given.empty() ? nullptr
                    : std::get_if<classfile::MethodTypeConstant>(&method.file().pool[given.back()]);
  if (m == nullptr || !m->type->returns || !m->type->returns->is_array()) return {};
  const std::string array = name_of(*m->type->returns);
  const classfile::FieldType element = element_of(array);
  return element.is_reference() ? name_of(element) : std::string{};
}

}  // namespace

bool CallInstructions::instruction(const classfile::Instruction& i) {
  if (i.opcode < Opcode::invokevirtual || i.opcode >= Opcode::invokedynamic) return false;
  const auto& ref = method_.named<MethodRef>(i);
  if (frames_.instruction(i, ref)) return true;
  const bool of_class = i.opcode == Opcode::invokestatic;
  note_stores(i, ref);
  make_message(ref);
  if (called_instead(ref, of_class) || copied_by_type(ref) || made_an_array(i, ref)) return true;
  of_class ? refs_.start(ref) : assume_comparable(ref);
  std::vector<Value> values = arguments(ref.type->parameters);
  if (classfile::is_of_the_runtime(ref.owner.name))
    for (Value& v : values) v = refs_.with_keys_noted(v, true);
  if (ref.name == "<init>") return construct(ref, values), true;
  if (modelled(ref) || hashed_in_table(ref, values)) return true;
  Member m =
      method_.world.calls.call(ref, of_class                            ? CallKind::of_class
                                    : i.opcode == Opcode::invokespecial ? CallKind::of_this_class
                                                                        : CallKind::on_object);
  if (const auto own = own_body(ref)) m = *own;
  if (!m.wrong.empty()) return no_call(m.wrong, values), true;
  if (!of_class && i.opcode != Opcode::invokespecial) dispatch(ref);
  if (m.takes_receiver) values.insert(values.begin(), stack_.pop());
  Value on = expr_.constant({}, syntax::Variable{m.owner});
  if (!of_class && !m.takes_receiver) {
    const Value popped = without_excluded(stack_.pop());
    on = refs_.received(popped, object(std::string(ref.owner.name)));
    on.generic = types_.of(popped);
    on = refs_.with_keys_noted(on, ref.name == "sort" || ref.name == "stream");
  }
  give(ref, on, m, values);
  narrow_result(ref, values);
  return true;
}

/// Whoever checks a method against its contract runs what the method does.
std::optional<Member> CallInstructions::own_body(const MethodRef& ref) const {
  const bool is_check = method_.declared().name == fmt::format("{}$contract", ref.name);
  if (!is_check || method_.world.by_contract.empty() || ref.owner.name != method_.owner().name)
    return {};
  return method_.world.calls.own(ref);
}

std::vector<Generic> CallInstructions::generics_of(const std::vector<Value>& values) const {
  std::vector<Generic> all;
  for (const Value& v : values) all.push_back(types_.of(v));
  return all;
}

/// Its result is pushed, if it has one.
void CallInstructions::give(const MethodRef& ref, const Value& on, const Member& method,
                            const std::vector<Value>& values) {
  const auto& returns = ref.type->returns;
  Value v{returns ? type_of(*returns) : Type{Type::Kind::boolean}, Value::How::effect};
  v.expr = expr_.called(on, method.name, values);
  v.reads = on.reads;
  for (const Value& a : values) v.reads_what(a);
  v.generic = types_.result(on.generic, generics_of(values), ref);
  if (returns)
    stack_.push(std::move(v));
  else
    stack_.emit(v.expr);
}

void CallInstructions::call(const MethodRef& ref, const Value& on,
                            const std::vector<Value>& values) {
  const Member m = method_.world.calls.call(ref, CallKind::on_object);
  if (!m.wrong.empty()) return no_call(m.wrong, values);
  give(ref, on, m, values);
}

void CallInstructions::call_static(const MethodRef& ref, const std::vector<Value>& values) {
  const Member m = method_.world.calls.call(ref, CallKind::of_class);
  give(ref, expr_.constant({}, syntax::Variable{m.owner}), m, values);
}

Value CallInstructions::without_excluded(Value v) {
  for (const std::string& of : types_.excluded(v)) {
    const Member by = method_.world.fitting.promised_not(of);
    const syntax::ExprId in = expr_.add(syntax::Variable{by.owner}), given = expr_.use(v);
    Value other = expr_.made(object(std::string(kObject)), Value::How::effect,
                             syntax::Invoke{in, by.name, {given}}, {&v});
    other.generic = v.generic;
    v = coerced(other, v.type);
  }
  return v;
}

/// a.compareTo(b), where the types of the source promise that b fits.
void CallInstructions::assume_comparable(const MethodRef& ref) {
  const bool is_of_enums = ref.owner.name == kEnum && ref.descriptor == "(Ljava/lang/Enum;)I";
  const bool is_of_objects =
      ref.owner.name == "java/lang/Comparable" && ref.descriptor == "(Ljava/lang/Object;)I";
  if (ref.name != "compareTo" || !(is_of_enums || is_of_objects) ||
      !types_.are_comparable(stack_.below_top(1), stack_.below_top(0)))
    return;
  World& world = method_.world;
  const Member by = is_of_objects
                        ? world.fitting.comparable()
                        : Member{world.classes.home(std::string(kEnum)).name,
                                 world.models.called(std::string(kEnum), "assume-one",
                                                     "(Ljava/lang/Enum;Ljava/lang/Enum;)V"),
                                 {}};
  stack_.spill_effects();
  for (const std::size_t depth : {1U, 0U})
    stack_.below_top(depth) = stack_.in_variable(stack_.below_top(depth));
  stack_.emit(expr_.called(expr_.constant({}, syntax::Variable{by.owner}), by.name,
                           {stack_.below_top(1), stack_.below_top(0)}));
}

/// It keeps its type in the source.
Value CallInstructions::coerced(const Value& v, const Type& to) {
  Value fitted = expr_.coerced(v, to);
  fitted.generic = types_.of(v);
  return fitted;
}

std::vector<Value> CallInstructions::arguments(
    const std::vector<classfile::FieldType>& parameters) {
  std::vector<Value> values(parameters.size());
  for (std::size_t i = values.size(); i-- > 0;) {
    const Value given = stack_.pop();
    // Code that has it as an Object does not see that it stores a generic one.
    const bool is_erased = parameters[i].class_name == kObject;
    values[i] = coerced(is_erased ? refs_.stored(given) : given, type_of(parameters[i]));
  }
  return values;
}

/// Methods of the language's classes.
bool CallInstructions::modelled(const MethodRef& ref) {
  if (loops_.copied(ref)) return true;
  const bool is_language = method_.world.hierarchy.find(std::string(kString)).file == nullptr;
  if (!is_language && ref.owner.type.is_array() && ref.name == "clone" &&
      ref.descriptor == "()Ljava/lang/Object;") {
    return call_model(ref,
                      {"java/util/Arrays", "cloned", "([Ljava/lang/Object;)Ljava/lang/Object;"}),
           true;
  }
  if (!is_language || ref.owner.name != kString || ref.name != "length") return false;
  const Value on = refs_.received(stack_.pop(), object(std::string(kString)));
  const syntax::ExprId of = expr_.use(on);
  stack_.push(expr_.made({Type::Kind::integer}, Value::How::effect, syntax::ReadField{of, "length"},
                         {&on}));
  return true;
}

/// The static method by which a hash table spreads hashes is told which table asks (hash-in, models/texts/util.txt).
bool CallInstructions::hashed_in_table(const MethodRef& ref, const std::vector<Value>& values) {
  constexpr std::string_view kTables[] = {"java/util/HashMap", "java/util/IdentityHashMap"};
  const std::string table(ref.owner.name), in = method_.owner().name;
  const bool is_hash = ref.name == "hash" && std::ranges::find(kTables, table) != std::end(kTables);
  if (!is_hash || method_.declared().flags.is_static()) return false;
  Value asks = expr_.variable(object(in), "this");
  if (!method_.world.hierarchy.is_below(in, table)) {
    if (!method_.world.hierarchy.field(in, "this$0", fmt::format("L{};", table))) return false;
    const syntax::ExprId inner = expr_.use(asks);
    const std::string outer =
        method_.world.models.resolved(fmt::format("{{field {} this$0 L{};}}", in, table));
    asks = expr_.made(object(table), Value::How::effect, syntax::ReadField{inner, outer}, {&asks});
  }
  std::vector<Value> all{asks};
  all.insert(all.end(), values.begin(), values.end());
  call_model(ref, {table, "hash-in", fmt::format("(L{};{}", table, ref.descriptor.substr(1))}, all);
  return true;
}

/// The class of this code has a model for such calls (models/models.hpp).
bool CallInstructions::called_instead(const MethodRef& ref, bool of_class) {
  const std::string& in = method_.owner().name;
  const std::string receiver = of_class ? "" : descriptor_of(ref.owner.type);
  const ModelName instead{in.substr(0, in.find('$')), fmt::format("instead-of-{}", ref.name),
                          fmt::format("({}{}", receiver, ref.descriptor.substr(1))};
  if (!model(instead.owner, instead.name, instead.descriptor)) return false;
  call_model(ref, instead);
  return true;
}

/// System.arraycopy of what is known to be an array: the program needs no other classes of arrays for it.
bool CallInstructions::copied_by_type(const MethodRef& ref) {
  if (ref.owner.name != "java/lang/System" || ref.name != "arraycopy" ||
      ref.descriptor != "(Ljava/lang/Object;ILjava/lang/Object;II)V")
    return false;
  const Type from = stack_.below_top(ref.type->parameters.size() - 1).type;
  if (from.kind != Type::Kind::object || !from.of.starts_with('[')) return false;
  const ModelName copy{std::string(ref.owner.name), "arraycopy",
                       fmt::format("({}ILjava/lang/Object;II)V",
                                   from.of.size() == 2 ? from.of : "[Ljava/lang/Object;")};
  if (method_.world.hierarchy.find(copy.owner).file == nullptr) return false;
  call_model(ref, copy);
  return true;
}

/// list.toArray(new T[0]), where the types of the source promise that the elements fit (docs/differs.md, D28).
bool CallInstructions::made_an_array(const classfile::Instruction& i, const MethodRef& ref) {
  const bool is_virtual = i.opcode == Opcode::invokevirtual || i.opcode == Opcode::invokeinterface;
  if (!is_virtual || i.pc == 0 || ref.name != "toArray" ||
      !classfile::is_of_the_runtime(ref.owner.name))
    return false;
  const std::string owner(ref.owner.name), collection = "java/util/Collection";
  const std::string of = method_.world.hierarchy.is_below(owner, collection) ? collection : owner;
  const ModelName fitting{"java/util/Arrays", "toArray",
                          fmt::format("(L{};{}", of, ref.descriptor.substr(1))};
  if (!model(fitting.owner, fitting.name, fitting.descriptor)) return false;
  const std::string elements =
      new_elements(method_, method_.code().instructions[method_.code().index_of(i.pc) - 1]);
  const auto leads_here = [&](const auto& other) {
    return std::ranges::count(targets(other), i.pc) > 0;
  };
  if (std::ranges::any_of(method_.code().instructions, leads_here))
    return false;  // with another array
  if (elements.empty() || !types_.promises_elements(stack_.below_top(1), of, elements))
    return false;
  call_model(ref, fitting);
  return true;
}

/// On what the stack has for it.
void CallInstructions::call_model(const MethodRef& ref, const ModelName& m) {
  call_model(ref, m, arguments(classfile::parse_method_descriptor(m.descriptor)->parameters));
}

/// In the place of `ref`, with its result.
void CallInstructions::call_model(const MethodRef& ref, const ModelName& m,
                                  const std::vector<Value>& values) {
  const Member called{{}, method_.world.models.called(m.owner, m.name, m.descriptor), {}};
  give(ref, expr_.constant({}, syntax::Variable{method_.world.classes.home(m.owner).name}), called,
       values);
}

/// What is given to it is evaluated before.
void CallInstructions::no_call(const std::string& what, const std::vector<Value>& values) {
  for (const Value& v : values) stack_.drop(v);
  stack_.unsupported(what);
}

void CallInstructions::construct(const MethodRef& ref, const std::vector<Value>& values) {
  const Value on = stack_.pop();
  const std::string of(ref.owner.name);
  const bool is_standard = language_class(of).has_value() && of != kString &&
                           method_.world.hierarchy.find(of).file == nullptr;
  Member m;
  if (!is_standard) m = method_.world.calls.constructor(ref);
  if (!m.wrong.empty()) return no_call(m.wrong, values);
  if (is_standard)
    for (const Value& v : values) stack_.drop(v);
  if (on.type.kind != Type::Kind::fresh) {  // this(…), super(…)
    if (!is_standard) stack_.emit(expr_.called(on, m.name, values));
    return;
  }
  const Type type = object(of);
  const syntax::ExprId made_here = expr_.add(syntax::New{method_.world.classes.type_name(type)});
  Value object = {type, Value::How::effect, {}, made_here};
  object.is_assertion = is_assert(on.type.made_at);
  if (!is_standard) object.expr = expr_.called(object, m.name, values);
  for (const Value& v : values) object.reads_what(v);
  expr_.may_throw();
  constructed(on, std::move(object));
}

/// What is made there is thrown by an `assert`: getstatic $assertionsDisabled, ifne L, …, new, …, athrow, L:
bool CallInstructions::is_assert(classfile::Pc made_at) const {
  const auto& all = method_.code().instructions;
  std::size_t end = method_.code().index_of(made_at);
  while (end < all.size() && all[end].opcode != Opcode::athrow && targets(all[end]).empty()) ++end;
  if (end + 1 >= all.size() || all[end].opcode != Opcode::athrow) return false;
  for (std::size_t i = 0; i + 1 < method_.code().index_of(made_at); ++i) {
    if (all[i].opcode != Opcode::getstatic || all[i + 1].opcode != Opcode::ifne) continue;
    const auto& field = method_.file().pool.get<classfile::FieldRef>(
        std::get<classfile::PoolOperand>(all[i].operand).constant);
    if (field.name == kAssertionsOff && targets(all[i + 1])[0] == all[end + 1].pc) return true;
  }
  return false;
}

/// Wherever the fresh object is, it is this one now.
void CallInstructions::constructed(const Value& fresh, Value made_object) {
  const auto is_same = [&](const Type& t) { return t == fresh.type; };
  const auto copies =
      std::ranges::count_if(stack_.all(), [&](const Value& v) { return is_same(v.type); });
  const bool in_local = locals_.any_is(fresh.type);
  if (copies == 0 && !in_local) return stack_.emit(made_object.expr);
  if (copies == 1 && !in_local && is_same(stack_.below_top(0).type)) {
    stack_.below_top(0) = std::move(made_object);
    return;
  }
  stack_.spill_effects();
  const Value kept = stack_.in_variable(made_object);
  for (Value& v : stack_.all())
    if (is_same(v.type)) v = kept;
  locals_.replace(fresh.type, kept);
}

}  // namespace heapsum::lower
