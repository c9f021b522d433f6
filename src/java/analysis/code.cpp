// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/code.hpp>

#include <algorithm>
#include <utility>

#include <heapsum/classfile/overriding.hpp>

namespace heapsum::analysis {
namespace {

using classfile::FieldType;
using classfile::Opcode;

Opcode opcode_of(classfile::ReferenceKind kind) {
  using Kind = classfile::ReferenceKind;
  if (kind == Kind::invoke_static) return Opcode::invokestatic;
  const bool is_virtual = kind == Kind::invoke_virtual || kind == Kind::invoke_interface;
  return is_virtual ? Opcode::invokevirtual : Opcode::invokespecial;
}

FieldType object_of(std::string_view name) { return {classfile::TypeKind::reference, 0, name}; }

const classfile::MethodDescriptor& type_of_call(const Point& at) {
  if (is_call(at.op())) return *at.called().type;
  return *classfile::constant_of<classfile::InvokeDynamic>(at.file(), at.instruction()).type;
}

std::vector<FieldType> by_word(std::optional<FieldType> receiver,
                               const classfile::MethodDescriptor& type) {
  std::vector<FieldType> all;
  if (receiver) all.push_back(*receiver);
  for (const FieldType& p : type.parameters) all.insert(all.end(), p.slots(), p);
  return all;
}

}  // namespace

std::vector<FieldType> Point::operand_types() const {
  const bool has_receiver = is_call(op()) && op() != Opcode::invokestatic;
  return by_word(has_receiver ? std::optional(called().owner.type) : std::nullopt,
                 type_of_call(*this));
}

std::vector<Point> points_of(const MethodPlace& method) {
  std::vector<Point> all(method.method->code ? method.method->code->instructions.size() : 0,
                         {method, 0});
  for (std::size_t n = 0; n < all.size(); ++n) all[n].index = n;
  return all;
}

std::optional<FieldType> type_of(const MethodPlace& in, Def def) {
  if (def == kUnknownDef) return {};
  if (def < 0) {
    const auto self =
        in.method->flags.is_static() ? std::nullopt : std::optional(object_of(in.owner->name));
    return by_word(self, *in.method->type).at(static_cast<std::size_t>(-1 - def));
  }
  const Point at{in, static_cast<std::size_t>(def)};
  const Opcode op = at.op();
  if (op == Opcode::getstatic || op == Opcode::getfield) return at.field().type;
  if (is_call(op) || op == Opcode::invokedynamic) return type_of_call(at).returns;
  if (op == Opcode::new_)
    return classfile::constant_of<classfile::ClassConstant>(at.file(), at.instruction()).type;
  const bool is_string =
      op == Opcode::ldc &&
      std::holds_alternative<classfile::StringConstant>(
          at.file().pool[std::get<classfile::PoolOperand>(at.instruction().operand).constant]);
  return is_string ? std::optional(object_of(classfile::kString)) : std::nullopt;
}

Code::Code(Hierarchy& hierarchy, std::vector<std::string> classes)
    : hierarchy_(hierarchy), unread_(std::move(classes)) {
  std::erase_if(unread_, [&](const std::string& name) { return !own_.insert(name).second; });
}

bool Code::is_jdks(std::string_view name) const {
  return name.starts_with('[') || (classfile::is_of_the_runtime(name) && !is_own(name));
}

const std::vector<const Klass*>& Code::classes() {
  for (const std::string& name : std::exchange(unread_, {})) {
    const Klass& k = hierarchy_.find(name);
    if (k.file == nullptr) continue;
    classes_.push_back(&k);
    for (const Klass* above : hierarchy_.above_of(name)) subtypes_[above->name].push_back(&k);
    for (const classfile::Method& m : k.file->methods)
      if (m.code) methods_.push_back({&k, &m});
  }
  return classes_;
}

const std::vector<MethodPlace>& Code::methods() {
  classes();
  return methods_;
}

const std::vector<const Klass*>& Code::subtypes(const std::string& name) {
  classes();
  return subtypes_[name];
}

bool Code::is_nameable(const Klass& k) {
  return std::ranges::any_of(subtypes(k.name),
                             [](const Klass* sub) { return is_nameable_outside(*sub->file); });
}

const Flow& Code::flow(const MethodPlace& method) {
  return flows_.try_emplace(method.method, *method.owner->file, *method.method).first->second;
}

const Dispatch& Code::dispatch(const classfile::MethodRef& ref, Opcode op) {
  const auto [at, is_new] = dispatches_.try_emplace({&ref, op});
  Dispatch& all = at->second;
  if (!is_new) return all;
  all.resolved = hierarchy_.method(ref);
  if (op == Opcode::invokestatic || op == Opcode::invokespecial ||
      (all.resolved && all.resolved->method->flags.is_private()))
    return all;
  for (const Klass* k : subtypes(std::string(ref.owner.name)))
    if (const auto selected = all.resolved ? selected_method(hierarchy_, k->name, *all.resolved)
                                           : hierarchy_.method(k->name, ref.name, ref.descriptor))
      all.selected.push_back({k, *selected});
  return all;
}

std::vector<MethodPlace> Code::bodies(const classfile::MethodRef& ref, Opcode op) {
  std::vector<MethodPlace> all;
  const auto add = [&](const MethodPlace& m) {
    if (m.method->code && !is_jdks(m.owner->name) &&
        std::ranges::count(all, m.method, &MethodPlace::method) == 0)
      all.push_back(m);
  };
  const Dispatch& found = dispatch(ref, op);
  if (found.resolved) add(*found.resolved);
  for (const Dispatch::Selected& one : found.selected) add(one.method);
  return all;
}

std::optional<MethodPlace> Code::typical_body(const classfile::MethodRef& ref) {
  const auto& resolved = dispatch(ref, Opcode::invokespecial).resolved;
  if (resolved && resolved->method->code) return resolved;
  if (is_jdks(ref.owner.name)) return {};
  const std::vector<MethodPlace> all = bodies(ref, Opcode::invokevirtual);
  return all.empty() ? std::nullopt : std::optional(all.front());
}

const Function* Code::function(const Point& at) {
  if (at.instruction().opcode != Opcode::invokedynamic) return nullptr;
  const classfile::ClassFile& file = at.file();
  const auto& site = classfile::constant_of<classfile::InvokeDynamic>(file, at.instruction());
  const auto& arguments = file.bootstrap_methods[site.bootstrap_method].arguments;
  const auto* by = bootstrap_of(file, site);
  if (by == nullptr || by->owner.name != "java/lang/invoke/LambdaMetafactory" ||
      arguments.size() < 2 || !site.type->returns)
    return nullptr;
  const auto* handle = std::get_if<classfile::MethodHandle>(&file.pool[arguments[1]]);
  const auto* target = handle == nullptr
                           ? nullptr
                           : std::get_if<classfile::MethodRef>(&file.pool[handle->reference]);
  if (target == nullptr) return nullptr;
  return &by_instruction_
              .try_emplace(&at.instruction(), Function{at, &site, target, opcode_of(handle->kind)})
              .first->second;
}

const std::vector<const Function*>& Code::functions() {
  if (functions_) return *functions_;
  functions_.emplace();
  for (const MethodPlace& m : methods())
    if (!m.owner->file->bootstrap_methods.empty())
      for (const Point& at : points_of(m))
        if (const Function* one = function(at)) functions_->push_back(one);
  return *functions_;
}

const std::vector<Point>& Code::naming(std::string_view member) {
  if (!naming_.empty()) return naming_[member];
  for (const MethodPlace& m : methods())
    for (const Point& at : points_of(m))
      if (is_within(at.op(), Opcode::getstatic, Opcode::putfield))
        naming_[at.field().name].push_back(at);
      else if (is_call(at.op()))
        naming_[at.called().name].push_back(at);
      else if (const Function* one = function(at))
        naming_[one->target->name].push_back(at);
  return naming_[member];
}

std::vector<Point> Code::accesses(const classfile::Field& field) {
  std::vector<Point> all;
  for (const Point& at : naming(field.name))
    if (at.op() <= Opcode::putfield && at.field().descriptor == field.descriptor)
      if (const auto place = hierarchy_.field(at.field()); place && place->field == &field)
        all.push_back(at);
  return all;
}

const std::vector<Point>& Code::calls(const classfile::Method& method) {
  if (!resolved_names_.insert(method.name).second) return calls_[&method];
  for (const Point& at : naming(method.name)) {
    if (at.op() <= Opcode::putfield) continue;
    const Function* one = function(at);
    for (const MethodPlace& body :
         one != nullptr ? bodies(*one->target, one->call) : bodies(at.called(), at.op()))
      calls_[body.method].push_back(at);
  }
  return calls_[&method];
}

}  // namespace heapsum::analysis
