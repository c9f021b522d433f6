// SPDX-License-Identifier: Apache-2.0
#include "own_code.hpp"

#include <algorithm>

#include <heapsum/classfile/signatures.hpp>

namespace heapsum::assumptions {

namespace {

using classfile::Opcode;

/// Further classes are treated as unknown code.
constexpr std::size_t kMostOwnInstructions = 200'000;
/// A method that may run more methods counts as recursive.
constexpr std::size_t kMostMethodsOfCycle = 500;

/// Each verdict on Java names the fact `no-reflection`. An initializer runs only once, and has a role of its own.
analysis::Reach without_initializers() {
  return {.admits = [](const analysis::Target& t) { return t.edge != analysis::Edge::initializer; },
          .trusts_no_reflection = true};
}

/// Returns the classes in the signature of a class or a field, or in the parameters of a method.
std::vector<std::string> classes_named_in(std::string_view signature) {
  classfile::Signatures text(signature);
  std::deque<classfile::GenericType> types;
  for (auto& [name, bound] : text.variables()) types.push_back(std::move(bound));
  text.skip('(');
  while (auto type = text.next()) types.push_back(*std::move(type));
  std::vector<std::string> all;
  for (; !types.empty(); types.pop_front()) {
    if (!types.front().is_variable) all.push_back(types.front().name);
    std::ranges::move(types.front().arguments, std::back_inserter(types));
  }
  return all;
}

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
  const auto add_signature = [&](const auto& of) {
    if (of.signature) std::ranges::move(classes_named_in(*of.signature), std::back_inserter(all));
  };
  add_signature(file);
  std::ranges::for_each(file.fields, add_signature);
  std::ranges::for_each(file.methods, add_signature);
  return all;
}

/// A constructor of this JDK exception may run an override of the program.
bool calls_back(OwnCode& code, const std::string& owner) {
  const auto is_called = [](const classfile::Method& m) {
    return m.name == "fillInStackTrace" || m.name == "initCause";
  };
  return code.hierarchy().is_below(owner, std::string(classfile::kThrowable)) &&
         std::ranges::any_of(code.subtypes(owner), [&](const Klass* sub) {
           return std::ranges::any_of(sub->file->methods, is_called);
         });
}

}  // namespace

std::optional<std::size_t> OwnMethod::parameter_number(Def def) const {
  const auto& types = place.method->type->parameters;
  std::size_t slot = place.method->flags.is_static() ? 0 : 1;
  for (std::size_t n = 0; n < types.size(); slot += types[n++].slots())
    if (parameter(slot) == def) return n;
  return {};
}

std::vector<std::pair<At, std::size_t>> uses_of(const OwnMethod& m, Def def) {
  std::vector<std::pair<At, std::size_t>> all;
  for (const auto [index, word] : m.flow.uses(def)) all.emplace_back(At{&m, index}, word);
  return all;
}

OwnCode::OwnCode(classfile::ClassPath& path, const std::vector<std::string>& seeds,
                 const std::string& entry, const Budget& budget)
    : budget_(budget),
      hierarchy_(path, analysis::no_built_in),
      code_(hierarchy_, classes_from(seeds)) {
  for (const MethodPlace& m : code_.methods()) {
    if (budget.is_expired()) return;
    by_method_[m.method] = &methods_.emplace_back(OwnMethod{methods_.size(), m, code_.flow(m)});
  }
  for (const analysis::Function* f : code_.functions())
    lambdas_.push_back({{method(f->at.in.method), f->at.index}, f->site, f->target, f->call});
  for (const OwnMethod& m : methods_) {
    if (budget.is_expired()) return;
    for (std::size_t n = 0; n < m.code().size(); ++n) add_access({&m, n});
  }
  find_roles(entry);
}

/// A class comes with its whole nest, since these share their private members.
std::vector<std::string> OwnCode::classes_from(const std::vector<std::string>& seeds) {
  std::vector<std::string> all;
  std::deque<std::string> waiting(seeds.begin(), seeds.end());
  std::set<std::string> seen, nests;
  std::size_t size = 0;
  while (!waiting.empty() && !budget_.is_expired()) {
    const std::string name = std::move(waiting.front());
    waiting.pop_front();
    if (name.empty() || classfile::is_of_the_runtime(name) || name.starts_with("heapsum/Jml"))
      continue;
    if (is_logging_class(name)) continue;
    if (size > kMostOwnInstructions && !nests.contains(top_level(name))) continue;
    if (!seen.insert(name).second || hierarchy_.find(name).file == nullptr) continue;
    const Klass& k = hierarchy_.find(name);
    nests.insert(top_level(name));
    all.push_back(name);
    for (const classfile::Method& m : k.file->methods)
      size += m.code ? m.code->instructions.size() : 0;
    std::ranges::move(classes_named_in(*k.file), std::back_inserter(waiting));
  }
  return all;
}

const OwnMethod* OwnCode::method(const classfile::Method* method) const {
  const auto at = by_method_.find(method);
  return at == by_method_.end() ? nullptr : at->second;
}

std::optional<FieldPlace> OwnCode::field(const At& at) {
  const auto place = hierarchy_.field(field_of(at.in->file(), at.instruction()));
  const bool is_static = at.op() == Opcode::getstatic || at.op() == Opcode::putstatic;
  return place && is_own(place->owner->name) && place->field->flags.is_static() == is_static
             ? place
             : std::nullopt;
}

const OwnLambda* OwnCode::lambda(const At& at) const {
  const auto found = std::ranges::find(lambdas_, at, &OwnLambda::at);
  return found == lambdas_.end() ? nullptr : &*found;
}

const Callees& OwnCode::callees(const classfile::MethodRef& ref, Opcode op) {
  const auto [at, is_new] = callees_.try_emplace({&ref, op});
  Callees& all = at->second;
  if (!is_new) return all;
  const std::string owner(ref.owner.name);
  const auto& [resolved, selected] = code_.dispatch(ref, op);
  const auto add = [&](const MethodPlace& place) {
    const OwnMethod* own = method(place.method);
    if (own != nullptr && std::ranges::count(all.own, own) == 0) all.own.push_back(own);
    if (!is_own(place.owner->name) && all.library.empty()) all.library = place.owner->name;
    all.is_unknown |= is_own(place.owner->name) && place.method->flags.is_native();
  };
  all.is_unknown =
      op == Opcode::invokeinterface && std::ranges::any_of(lambdas_, [&](const OwnLambda& one) {
        return one.site->name == ref.name &&
               hierarchy_.is_below(std::string(one.site->type->returns->class_name), owner);
      });
  if (!resolved) {
    all.library = owner;
    return all;
  }
  // AbstractStringBuilder declares some methods of StringBuilder, and Object some of each collection.
  if (!is_own(owner) && !owner.starts_with('[')) all.library = owner;
  if (resolved->owner->name == kObject) all.library = kObject;
  add(*resolved);
  all.is_unknown |= ref.name == "<init>" && !is_own(owner) && calls_back(*this, owner);
  if (op == Opcode::invokestatic || op == Opcode::invokespecial ||
      resolved->method->flags.is_private())
    return all;
  for (const analysis::Dispatch::Selected& one : selected) add(one.method);
  all.is_unknown |= all.own.empty() && all.library.empty();
  return all;
}

void OwnCode::add_access(const At& at) {
  const Opcode op = at.op();
  if (!is_within(op, Opcode::getstatic, Opcode::putfield)) return;
  if (const auto place = field(at))
    (op == Opcode::getstatic || op == Opcode::getfield ? loads_ : stores_)[place->field].push_back(
        at);
}

const std::vector<At>& OwnCode::calls(const OwnMethod& m) {
  const auto [at, is_new] = calls_.try_emplace(&m);
  if (is_new)
    for (const analysis::Point& call : code_.calls(*m.place.method))
      if (const OwnMethod* in = method(call.in.method)) at->second.push_back({in, call.index});
  return at->second;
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
  for (OwnMethod& m : methods_) {
    const classfile::Method& declared = *m.place.method;
    if (budget_.is_expired()) return;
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

std::vector<const OwnMethod*> OwnCode::reached_from(const std::vector<const OwnMethod*>& from) {
  std::vector<MethodPlace> places;
  places.reserve(from.size());
  for (const OwnMethod* m : from) places.push_back(m->place);
  const auto reached = code_.reached(places, without_initializers());
  std::vector<const OwnMethod*> all;
  if (reached.is_complete) {
    for (const MethodPlace& place : reached.found)
      if (const OwnMethod* m = method(place.method)) all.push_back(m);
    return all;
  }
  for (const OwnMethod& m : methods_)
    if (m.place.method->name != "<clinit>" || std::ranges::count(from, &m) > 0) all.push_back(&m);
  return all;
}

bool OwnCode::may_recurse(const OwnMethod& m) {
  const auto [at, is_new] = may_recurse_.try_emplace(&m);
  if (!is_new) return at->second;
  analysis::Reach how = without_initializers();
  how.most = kMostMethodsOfCycle;
  const auto has_it = [&](const std::vector<MethodPlace>& all) {
    return std::ranges::count(all, m.place.method, &MethodPlace::method) > 0;
  };
  return at->second = !code_.reached_by(analysis::points_of(m.place), how).surely_not(has_it);
}

}  // namespace heapsum::assumptions
