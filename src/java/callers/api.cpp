// SPDX-License-Identifier: Apache-2.0
#include <heapsum/callers/api.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <tuple>
#include <utility>

#include <fmt/format.h>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/annotations.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::callers {

using classfile::ClassFile;
using classfile::Method;

namespace {

constexpr std::string_view kClausesOfTypes = "invariant$* initially$* constraint$*";

/// The test holds for the class if it is nested, and for each nested class around it.
bool holds_around(const ClassFile& c, const auto& test) {
  return std::ranges::all_of(c.inner_classes, [&](const classfile::InnerClass& nested) {
    const bool is_around =
        c.name.starts_with(nested.inner) &&
        (c.name.size() == nested.inner.size() || c.name[nested.inner.size()] == '$');
    return !is_around || (nested.outer && nested.name && test(nested.flags));
  });
}

/// javac compiles the methods of contracts from source, so they are not synthetic. Those of clauses are numbered, as requires$3.
bool is_woven_in(const ClassFile& c, const Method& m) {
  const auto serves_member = [](const Method& one) {
    return analysis::is_among(one.name, "*$contract *$mock *$code *$model");
  };
  if (!m.name.contains('$')) return false;
  bool is_numbered = false;
  for (std::size_t at = 1; at < m.name.size(); ++at)
    is_numbered |= m.name[at - 1] == '$' && m.name[at] >= '0' && m.name[at] <= '9';
  const bool is_of_clause = is_numbered && (std::ranges::any_of(c.methods, serves_member) ||
                                            analysis::is_among(m.name, kClausesOfTypes));
  return is_of_clause || serves_member(m);
}

/// The constructor takes nothing and only stores null, in a class that deprecates something. Libraries keep such constructors
/// for compatibility, and document that their objects do not work.
bool is_placeholder(const ClassFile& c, const Method& m) {
  constexpr std::size_t kLongest = 6;
  if (!m.type->parameters.empty() || !m.code || m.code->instructions.size() > kLongest ||
      std::ranges::count(m.code->instructions, classfile::Opcode::aconst_null,
                         &classfile::Instruction::opcode) == 0 ||
      !std::ranges::all_of(c.fields,
                           [](const classfile::Field& f) { return f.flags.is_final(); }) ||
      std::ranges::count(c.methods, m.name, &Method::name) < 2)
    return false;
  for (std::size_t n = 1; n < c.pool.size(); ++n)
    if (const auto* name = std::get_if<classfile::Utf8>(&c.pool[classfile::PoolIndex(n)]);
        name && name->text == "Deprecated")
      return true;
  return false;
}

/// It is a protected constructor, and the class has a public way to build its first object from types that callers can name.
bool is_for_subclasses(Api& api, const Producer& p) {
  const ClassFile& c = *p.owner;
  const auto is_at_hand = [&](const classfile::FieldType& type) {
    return type.class_name != c.name &&
           (type.class_name.empty() || classfile::is_of_the_runtime(type.class_name) ||
            api.is_named(type.class_name, package_of(c.name)));
  };
  const auto is_public_producer = [&](const Method& m) {
    const auto& result = m.type->returns;
    return m.flags.is_public() && !m.flags.is_synthetic() &&
           (m.name == "<init>" || (m.flags.is_static() && result && !result->is_array() &&
                                   result->class_name == c.name)) &&
           std::ranges::all_of(m.type->parameters, is_at_hand);
  };
  return p.method != nullptr && p.method->name == "<init>" && p.method->flags.is_protected() &&
         std::ranges::any_of(c.methods, is_public_producer);
}

/// Lower is better: the type itself, by its own class, from few and simple arguments.
auto rank_of(const Producer& p, const std::string& type) {
  std::size_t cost = 0;
  if (p.method != nullptr)
    for (const classfile::FieldType& t : p.method->type->parameters)
      cost +=
          t.kind == classfile::TypeKind::reference && t.class_name != classfile::kString ? 3 : 1;
  const bool is_constructor = p.method != nullptr && p.method->name == "<init>";
  return std::tuple(p.needs_receiver(), p.yields != type, p.owner->name != p.yields,
                    !is_constructor, p.method == nullptr, cost);
}

/// Returns the public methods that callers can run on objects of these classes, and that a supertype declares.
std::vector<std::pair<const ClassFile*, const Method*>> inherited_methods(
    Api& api, const std::vector<std::string>& heirs) {
  std::set<std::pair<const ClassFile*, const Method*>> all;
  for (const std::string& name : heirs) {
    const ClassFile* c = api.find(name);
    if (c == nullptr || !is_public(*c) || c->flags.is_abstract()) continue;
    for (const auto& [above, m] : api.methods(*c))
      if (above != c && m->flags.is_public() && !m->flags.is_static() && m->name != "<init>")
        all.emplace(above, m);
  }
  return {all.begin(), all.end()};
}

}  // namespace

bool is_public(const ClassFile& c) {
  return c.flags.is_public() &&
         holds_around(c, [](classfile::AccessFlags flags) { return flags.is_public(); });
}

std::string package_of(std::string_view internal_name) {
  const std::size_t slash = internal_name.rfind('/');
  return std::string(internal_name.substr(0, slash == std::string_view::npos ? 0 : slash));
}

const Method* declared_method(const ClassFile& c, std::string_view method) {
  const auto at = std::ranges::find_if(c.methods, [&](const Method& m) {
    return method.starts_with(m.name) && method.substr(m.name.size()) == m.descriptor;
  });
  return at == c.methods.end() ? nullptr : &*at;
}

bool is_nullable(const Method& m, std::size_t parameter) {
  constexpr auto kNames =
      std::to_array<std::string_view>({"Nullable", "CheckForNull", "NullableDecl"});
  return std::ranges::any_of(
      kNames, [&](std::string_view name) { return classfile::has_annotation(m, parameter, name); });
}

Api::Api(classfile::ClassPath& classes, std::vector<std::string> own, Access access,
         const std::vector<std::string>& beside)
    : classes_(classes),
      hierarchy_(classes, analysis::no_built_in),
      own_(std::move(own)),
      access_(access) {
  std::vector<std::string> all = own_;
  all.insert(all.end(), beside.begin(), beside.end());
  calls_ = std::make_shared<analysis::CallGraph>(hierarchy_, std::move(all));
  if (access_ == Access::outermost) find_inner_methods();
  for (const std::string& name : own_)
    if (const ClassFile* c = find(name)) index(*c);
  for (const std::string& name : beside)
    if (const ClassFile* c = find(name)) index(*c);
  has_own_producers_ = true;
}

const ClassFile* Api::find(std::string_view name) {
  const auto found = classes_.find(name);
  return found ? found.value() : nullptr;
}

bool Api::is_named(std::string_view name, std::string_view package) {
  const ClassFile* c = find(name);
  if (c == nullptr) return false;
  const ClassFile* top = find(classfile::top_level(std::string(name)));
  if (is_public(*c) && (top == nullptr || top->flags.is_public())) return true;
  return access_ != Access::public_only && package_of(name) == package &&
         holds_around(*c, [](classfile::AccessFlags flags) { return !flags.is_private(); });
}

bool is_generated(const ClassFile& c, const Method& m) {
  return m.flags.is_synthetic() || is_woven_in(c, m);
}

bool Api::is_open(const ClassFile& c, const Method& m, std::string_view package) {
  if (m.flags.is_private() || is_generated(c, m) || m.name == "<clinit>" ||
      !is_named(c.name, package))
    return false;
  if (m.flags.is_public() && is_public(c)) return true;
  return access_ != Access::public_only && package_of(c.name) == package && !inner_.contains(&m);
}

/// The methods of Object have no preconditions that a caller could establish.
void Api::find_inner_methods() {
  std::set<const Method*> hidden;
  std::vector<analysis::Point> outer;
  const auto add = [&](const ClassFile& c, const Method& m) {
    std::ranges::copy(analysis::points_of(place(c, m)), std::back_inserter(outer));
  };
  for (const auto& [c, m] : inherited_methods(*this, own_)) add(*c, *m);
  for (const std::string& name : own_) {
    const ClassFile* c = find(name);
    if (c == nullptr) continue;
    for (const Method& m : c->methods)
      if (m.flags.is_public() && is_public(*c)) {
        if (m.name != "main") add(*c, m);
      } else if (m.name == "<init>" || !hierarchy_.is_of_object(m.name, m.descriptor)) {
        hidden.insert(&m);
      }
  }
  // The helpers of a superclass lead back to the hooks of a class, also if that superclass is not selected.
  for (const std::string& name : own_)
    if (const ClassFile* c = find(name))
      for (const auto& [above, m] : methods(*c))
        if (above != c && !m->flags.is_public()) hidden.insert(m);
  const analysis::Reach how{
      .edges = analysis::kEvidentCalls,
      .admits = [&](const analysis::Target& target) { return hidden.contains(target.to.method); }};
  for (const classfile::MethodPlace& m : calls_->reached_by(outer, how).found)
    inner_.insert(m.method);
  for (const std::string& name : own_)
    if (const ClassFile* c = find(name); c != nullptr && !is_public(*c)) find_helpers_of(*c);
}

/// The public methods of a class that is not public hide only its own helpers, since its package may use all else.
/// The methods that check contracts are public too, but are not its own. toString only shows what its package can ask for.
void Api::find_helpers_of(const ClassFile& c) {
  std::vector<analysis::Point> outer;
  for (const Method& m : c.methods)
    if (m.flags.is_public() && m.name != "main" && m.name != "toString" && !is_woven_in(c, m))
      std::ranges::copy(analysis::points_of(place(c, m)), std::back_inserter(outer));
  const auto is_helper = [&](const analysis::Target& target) {
    return target.to.owner->file == &c && !target.to.method->flags.is_public() &&
           target.to.method->name != "<init>";
  };
  for (const classfile::MethodPlace& m :
       calls_->reached_by(outer, {.edges = analysis::kEvidentCalls, .admits = is_helper}).found)
    inner_.insert(m.method);
}

void Api::index(const ClassFile& c) {
  if (!indexed_.insert(&c).second) return;
  const auto is_object = [](const classfile::FieldType& t) {
    return t.kind == classfile::TypeKind::reference && !t.is_array();
  };
  const bool has_new = !c.flags.is_abstract() && !c.flags.is_enum() &&
                       holds_around(c, [](classfile::AccessFlags f) { return f.is_static(); });
  for (const Method& m : c.methods) {
    if (m.flags.is_private() || m.flags.is_synthetic()) continue;
    if (m.name == "<init>" && has_new && (access_ == Access::package || !is_placeholder(c, m)))
      add({&c, &m, nullptr, std::string(c.name)});
    if (m.type->returns && is_object(*m.type->returns))
      add({&c, &m, nullptr, std::string(m.type->returns->class_name)});
  }
  for (const classfile::Field& f : c.fields)
    if (f.flags.is_public() && f.flags.is_static() && f.flags.is_final() && is_object(f.type))
      add({&c, nullptr, &f, std::string(f.type.class_name)});
}

/// Only the JDK itself produces the JDK's types. A class outside the program produces only itself, so that no list depends on
/// which others were asked for before.
void Api::add(const Producer& producer) {
  for (const classfile::Klass* k : hierarchy_.above_of(producer.yields))
    if ((!has_own_producers_ && !classfile::is_of_the_runtime(k->name)) ||
        k->name == producer.owner->name)
      candidates_[k->name].push_back(producer);
}

const std::vector<Producer>& Api::producers(const std::string& type) {
  const auto [at, is_new] = ranked_.try_emplace(type);
  if (!is_new) return at->second;
  if (const ClassFile* c = find(type)) index(*c);
  at->second = candidates_[type];
  std::ranges::stable_sort(at->second, {}, [&](const Producer& p) { return rank_of(p, type); });
  return at->second;
}

const std::vector<Producer>& Api::open_producers(const std::string& type,
                                                 std::string_view package) {
  const auto [at, is_new] = open_.try_emplace({type, std::string(package)});
  if (!is_new) return at->second;
  for (const Producer& p : producers(type))
    if ((p.method != nullptr ? is_open(*p.owner, *p.method, package)
                             : is_named(p.owner->name, package)) &&
        (access_ != Access::outermost || !is_for_subclasses(*this, p)) &&
        !(p.needs_receiver() && hierarchy_.is_below(std::string(p.owner->name), type)))
      at->second.push_back(p);
  return at->second;
}

std::vector<std::pair<const ClassFile*, const Method*>> Api::methods(const ClassFile& c) {
  std::vector<std::pair<const ClassFile*, const Method*>> all;
  for (const classfile::Klass* k : hierarchy_.above_of(std::string(c.name)))
    if (k->file != nullptr && (k->file == &c || !classfile::is_of_the_runtime(k->name)))
      for (const Method& m : k->file->methods) all.emplace_back(k->file, &m);
  return all;
}

std::vector<const ClassFile*> Api::nest(const std::string& name) {
  if (const auto known = nests_.find(name); known != nests_.end()) return known->second;
  const ClassFile* outer = find(name);
  if (outer == nullptr) return {};
  std::vector<const ClassFile*>& all = nests_[name] = {outer};
  std::set<const ClassFile*> seen{outer};
  const std::string prefix = name + "$";
  for (std::size_t n = 0; n < all.size(); ++n)
    for (const classfile::InnerClass& nested : all[n]->inner_classes)
      if (const ClassFile* c = nested.inner.starts_with(prefix) ? find(nested.inner) : nullptr;
          c != nullptr && seen.insert(c).second)
        all.push_back(c);
  return all;
}

}  // namespace heapsum::callers
