// SPDX-License-Identifier: Apache-2.0
#include "own_code.hpp"

#include <algorithm>

#include <boost/graph/breadth_first_search.hpp>
#include <boost/graph/strong_components.hpp>

#include <heapsum/classfile/overriding.hpp>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// Further classes are treated as unknown code.
constexpr std::size_t kMostOwnInstructions = 200'000;

std::vector<std::string> classes_named_in(const classfile::ClassFile& file) {
  std::vector<std::string> all;
  for (std::size_t n = 1; n < file.pool.size(); ++n)
    if (const auto* c = std::get_if<classfile::ClassConstant>(&file.pool[classfile::PoolIndex(n)]))
      all.emplace_back(c->type.class_name);
  for (const classfile::Field& f : file.fields) all.emplace_back(f.type.class_name);
  for (const classfile::Method& m : file.methods) {
    for (const classfile::FieldType& type : m.type->parameters) all.emplace_back(type.class_name);
    if (m.type->returns) all.emplace_back(m.type->returns->class_name);
  }
  return all;
}

Opcode opcode_of(classfile::ReferenceKind kind) {
  using Kind = classfile::ReferenceKind;
  if (kind == Kind::invoke_static) return Opcode::invokestatic;
  const bool is_virtual = kind == Kind::invoke_virtual || kind == Kind::invoke_interface;
  return is_virtual ? Opcode::invokevirtual : Opcode::invokespecial;
}

bool is_named_outside(const classfile::ClassFile& file) {
  return std::ranges::all_of(file.inner_classes, [&](const classfile::InnerClass& nested) {
    const bool is_around =
        file.name == nested.inner || file.name.starts_with(std::string(nested.inner) + "$");
    return !is_around || (nested.outer && nested.name && !nested.flags.is_private());
  });
}

}  // namespace

OwnCode::OwnCode(classfile::ClassPath& path, const std::vector<std::string>& seeds,
                 const std::string& entry)
    : hierarchy_(path, [](std::string_view) { return std::optional<std::string>(); }) {
  add_classes(seeds);
  graph_ = boost::adjacency_list<>(methods_.size());
  for (const auto pass : {&OwnCode::add_lambda, &OwnCode::add_edges})
    for (const OwnMethod& m : methods_)
      for (std::size_t n = 0; n < m.code().size(); ++n) (this->*pass)({&m, n});
  find_roles(entry);
}

/// A class comes with its whole nest, since these share their private members.
void OwnCode::add_classes(const std::vector<std::string>& seeds) {
  std::deque<std::string> waiting(seeds.begin(), seeds.end());
  std::set<std::string> seen, nests;
  std::size_t size = 0;
  while (!waiting.empty()) {
    const std::string name = std::move(waiting.front());
    waiting.pop_front();
    if (name.empty() || classfile::is_of_the_runtime(name) || name.starts_with("heapsum/Jml"))
      continue;
    if (size > kMostOwnInstructions && !nests.contains(top_level(name))) continue;
    if (!seen.insert(name).second || hierarchy_.find(name).file == nullptr) continue;
    const Klass& k = hierarchy_.find(name);
    nests.insert(top_level(name));
    add_class(k);
    for (const classfile::Method& m : k.file->methods)
      size += m.code ? m.code->instructions.size() : 0;
    std::ranges::move(classes_named_in(*k.file), std::back_inserter(waiting));
  }
}

void OwnCode::add_class(const Klass& k) {
  classes_.push_back(&k);
  names_.insert(k.name);
  for (const Klass* above : hierarchy_.above_of(k.name)) subtypes_[above->name].push_back(&k);
  for (const classfile::Method& m : k.file->methods)
    if (m.code)
      by_method_[&m] =
          &methods_.emplace_back(OwnMethod{methods_.size(), {&k, &m}, Flow(*k.file, m)});
}

const OwnMethod* OwnCode::method(const classfile::Method* method) const {
  const auto at = by_method_.find(method);
  return at == by_method_.end() ? nullptr : at->second;
}

bool OwnCode::is_nameable(const Klass& k) {
  return std::ranges::any_of(subtypes(k.name),
                             [](const Klass* sub) { return is_named_outside(*sub->file); });
}

std::optional<FieldPlace> OwnCode::field(const At& at) {
  const classfile::FieldRef& ref = field_of(at.in->file(), at.instruction());
  const auto place = hierarchy_.field(std::string(ref.owner.name), ref.name, ref.descriptor);
  const bool is_static = at.op() == Opcode::getstatic || at.op() == Opcode::putstatic;
  return place && is_own(place->owner->name) && place->field->flags.is_static() == is_static
             ? place
             : std::nullopt;
}

void OwnCode::add_lambda(const At& at) {
  if (at.op() != Opcode::invokedynamic) return;
  const classfile::ClassFile& file = at.in->file();
  const auto& site = classfile::constant_of<classfile::InvokeDynamic>(file, at.instruction());
  const classfile::BootstrapMethod& bootstrap = file.bootstrap_methods[site.bootstrap_method];
  const auto target_of = [&](const classfile::MethodHandle* handle) {
    return handle == nullptr ? nullptr
                             : std::get_if<classfile::MethodRef>(&file.pool[handle->reference]);
  };
  const auto* by = target_of(&file.pool.get<classfile::MethodHandle>(bootstrap.method));
  if (by == nullptr || by->owner.name != "java/lang/invoke/LambdaMetafactory" ||
      bootstrap.arguments.size() < 2 || !site.type->returns)
    return;
  const auto* handle = std::get_if<classfile::MethodHandle>(&file.pool[bootstrap.arguments[1]]);
  if (const auto* target = target_of(handle))
    lambdas_.push_back({at, &site, target, opcode_of(handle->kind)});
}

const Callees& OwnCode::callees(const classfile::MethodRef& ref, Opcode op) {
  const auto [at, is_new] = callees_.try_emplace({&ref, op});
  Callees& all = at->second;
  if (!is_new) return all;
  const std::string owner(ref.owner.name);
  const auto resolved = hierarchy_.method(owner, ref.name, ref.descriptor);
  const auto add = [&](const MethodPlace& place) {
    const OwnMethod* own = method(place.method);
    if (own != nullptr && std::ranges::count(all.own, own) == 0) all.own.push_back(own);
    if (!is_own(place.owner->name) && all.library.empty()) all.library = place.owner->name;
    all.is_unknown |= is_own(place.owner->name) && place.method->flags.is_native();
  };
  if (!resolved) {
    all.library = owner;
    return all;
  }
  // AbstractStringBuilder declares some methods of StringBuilder, and Object some of each collection.
  if (!is_own(owner) && !owner.starts_with('[')) all.library = owner;
  if (resolved->owner->name == kObject) all.library = kObject;
  add(*resolved);
  if (op == Opcode::invokestatic || op == Opcode::invokespecial ||
      resolved->method->flags.is_private())
    return all;
  for (const Klass* k : subtypes(owner))
    if (const auto selected = selected_method(hierarchy_, k->name, *resolved)) add(*selected);
  all.is_unknown |= all.own.empty() && all.library.empty();
  return all;
}

void OwnCode::add_edges(const At& at) {
  const Opcode op = at.op();
  const auto call = [&](const Callees& all) {
    for (const OwnMethod* callee : all.own) boost::add_edge(at.in->id, callee->id, graph_);
  };
  if (is_within(op, Opcode::getstatic, Opcode::putfield))
    if (const auto place = field(at))
      (op == Opcode::getstatic || op == Opcode::getfield ? loads_ : stores_)[place->field]
          .push_back(at);
  const bool is_call = is_within(op, Opcode::invokevirtual, Opcode::invokeinterface);
  const classfile::MethodRef* ref = is_call ? &called(at.in->file(), at.instruction()) : nullptr;
  if (is_call) {
    call(callees(at));
    for (const OwnMethod* callee : callees(at).own) calls_[callee].push_back(at);
  }
  if (op != Opcode::invokedynamic && op != Opcode::invokeinterface) return;
  for (const OwnLambda& lambda : lambdas_) {
    const bool is_made_here = lambda.at.in == at.in && lambda.at.index == at.index;
    const bool is_called = ref != nullptr && lambda.site->name == ref->name &&
                           hierarchy_.is_below(std::string(lambda.site->type->returns->class_name),
                                               std::string(ref->owner.name));
    if (is_made_here || is_called) call(callees(*lambda.target, lambda.call));
    if (is_called) callees_.at({ref, op}).is_unknown = true;
    if (is_made_here)
      for (const OwnMethod* callee : callees(*lambda.target, lambda.call).own)
        calls_[callee].push_back(at);
  }
}

void OwnCode::find_overridden(OwnMethod& m) {
  const classfile::Method& declared = *m.place.method;
  if (declared.flags.is_static() || declared.flags.is_private() || declared.name == "<init>")
    return;
  m.is_callback = hierarchy_.is_of_object(declared.name, declared.descriptor);
  for (const Klass* sub : subtypes(m.place.owner->name))
    for (const Klass* k : hierarchy_.above_of(sub->name)) {
      const bool declares =
          k->missing ||
          (k != m.place.owner && k->file != nullptr &&
           std::ranges::any_of(k->file->methods, [&](const classfile::Method& other) {
             return other.name == declared.name && other.descriptor == declared.descriptor;
           }));
      m.is_callback |= declares && !is_own(k->name);
      m.is_overriding |= declares && is_nameable(*k);
    }
  m.is_overriding |= m.is_callback;
  m.is_root |= m.is_overriding;
}

void OwnCode::find_roles(const std::string& entry) {
  std::vector<std::size_t> component(methods_.size()), sizes(methods_.size());
  if (!methods_.empty()) boost::strong_components(graph_, component.data());
  for (const std::size_t n : component) ++sizes[n];
  for (OwnMethod& m : methods_) {
    const classfile::Method& declared = *m.place.method;
    m.is_recursive = sizes[component[m.id]] > 1 || boost::edge(m.id, m.id, graph_).second;
    m.is_constructing = declared.name == "<init>";
    if (declared.name == "<clinit>") {
      for (const OwnMethod* reached : reached_from({&m}))
        methods_[reached->id].initialisers.push_back(m.place.owner);
      continue;
    }
    const bool is_open = !declared.flags.is_private() && is_nameable(*m.place.owner);
    m.is_root =
        declared.name == entry || (!declared.flags.is_synthetic() && (is_open || calls(m).empty()));
    find_overridden(m);
  }
  const auto constructs = [](const At& at) {
    return at.in->is_constructing && at.op() != Opcode::invokedynamic && !at.operands().empty() &&
           at.is_on_this();
  };
  for (bool is_changed = true; std::exchange(is_changed, false);)
    for (OwnMethod& m : methods_)
      if (!m.is_constructing && !m.is_root && !m.place.method->flags.is_static() &&
          std::ranges::all_of(calls(m), constructs))
        m.is_constructing = is_changed = true;
}

std::vector<const OwnMethod*> OwnCode::reached_from(
    const std::vector<const OwnMethod*>& from) const {
  std::vector<boost::default_color_type> colors(methods_.size(), boost::white_color);
  for (const OwnMethod* m : from)
    if (colors[m->id] == boost::white_color)
      boost::breadth_first_visit(graph_, m->id, boost::color_map(colors.data()));
  std::vector<const OwnMethod*> all;
  for (const OwnMethod& m : methods_)
    if (colors[m.id] != boost::white_color) all.push_back(&m);
  return all;
}

}  // namespace heapsum::assumptions
