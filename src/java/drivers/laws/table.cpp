// SPDX-License-Identifier: Apache-2.0
// The laws, and the methods that each is about.
#include <algorithm>
#include <array>

#include <fmt/format.h>

#include <heapsum/callers/checkers.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "effects.hpp"
#include "members.hpp"
#include "names.hpp"

namespace heapsum::drivers {

namespace {

/// A method that a class declares or inherits.
struct Candidate {
  Api& api;
  const classfile::ClassFile &c, &declaring;
  const classfile::Method& m;

  [[nodiscard]] bool is_declared() const { return &c == &declaring; }
  [[nodiscard]] bool is(std::string_view method) const {
    return declared_method(declaring, method) == &m;
  }
  [[nodiscard]] bool is_a(const std::string& type) const {
    return api.hierarchy().is_below(std::string(c.name), type);
  }
};

bool is_equality(const Candidate& it) { return it.is_declared() && it.is(kEquals); }

bool is_hash(const Candidate& it) {
  if (declared_method(it.c, "hashCode()I") == nullptr) return is_equality(it);
  const auto equals =
      it.api.hierarchy().method(std::string(it.c.name), "equals", "(Ljava/lang/Object;)Z");
  return it.is_declared() && it.is("hashCode()I") && equals &&
         equals->owner->name != classfile::kObject;
}

bool is_order(const Candidate& it) {
  const auto& parameters = it.m.type->parameters;
  if (!it.is_declared()) return false;
  if (it.m.flags.is_static()) return it.m.descriptor.ends_with(")Ljava/util/Comparator;");
  if (it.m.name == "compare")
    return parameters.size() == 2 && parameters[0] == parameters[1] &&
           parameters[0].is_reference() && it.is_a(kComparator);
  return it.m.name == "compareTo" && parameters.size() == 1 && !parameters[0].class_name.empty() &&
         it.is_a(std::string(parameters[0].class_name)) && it.is_a("java/lang/Comparable");
}

bool writes_with_alias(const Candidate& it) {
  if (!it.is_declared() || it.m.name == "<init>" || it.m.name.starts_with("compare") ||
      alias_pairs(it.api, it.c, it.m).empty())
    return false;
  FieldUses uses(it.api);
  const FieldUse& use = uses.of(it.c, it.m);
  return !use.writes.empty() || use.changes_container;
}

/// A constructor that keeps its argument builds a view or a child.
bool may_keep_argument(const Candidate& it) {
  return std::ranges::any_of(
      it.api.hierarchy().above_of(std::string(it.c.name)), [&](const classfile::Klass* k) {
        return k->file != nullptr &&
               std::ranges::any_of(k->file->fields, [&](const classfile::Field& f) {
                 return !f.flags.is_static() && is_program_class(erased_type(f.type)) &&
                        it.is_a(std::string(f.type.class_name));
               });
      });
}

bool is_copy(const Candidate& it) {
  const auto& parameters = it.m.type->parameters;
  const bool takes_original = it.is_declared() && parameters.size() == 1 &&
                              !parameters[0].is_array() && parameters[0].class_name == it.c.name;
  if (it.m.name == "<init>")
    return takes_original && !it.c.flags.is_abstract() && !may_keep_argument(it);
  constexpr auto kNames =
      std::to_array<std::string_view>({"clone", "copy", "cpy", "copyOf", "deepCopy"});
  return std::ranges::count(kNames, it.m.name) > 0 &&
         (it.m.flags.is_static() ? takes_original : parameters.empty()) && it.m.type->returns &&
         !it.m.type->returns->is_array() && it.m.type->returns->is_reference() &&
         it.is_a(std::string(it.m.type->returns->class_name));
}

/// The size of an Iterable without a type parameter, such as a bit set, often is not the number of its elements.
bool is_size(const Candidate& it) {
  if (it.is_a("java/util/Map") && it.m.name == "entrySet")
    return !overrides(it.api, std::string(it.c.name), "size()I");
  return it.is("size()I") && !it.m.flags.is_static() &&
         (it.is_a("java/util/Collection") || it.is_a("java/util/Map") ||
          (it.is_a("java/lang/Iterable") && it.c.signature.value_or("").starts_with('<')));
}

/// A function below finds the cases of such a law.
bool is_of_whole_class(const Candidate& /*it*/) { return false; }

struct LawRow {
  Law law;
  const char* name;
  const char* sentence;  // {0} is the class, {1} the member, and {2} the subject
  bool (*is_about)(const Candidate&);
  const char* breach = nullptr;  // the headline of a finding, if that is not the sentence
};

constexpr auto kLaws = std::to_array<LawRow>({
    {Law::hash, "hash", "equal objects of {0} have the same hashCode", is_hash},
    {Law::symmetry, "symmetry", "{0}.equals is symmetric", is_equality},
    {Law::order, "order", "{0}.{1} is {2}", is_order},
    {Law::alias, "alias", "{0}.{1} gives aliased arguments the result of equal copies",
     writes_with_alias},
    {Law::copy, "copy", "calls on a copy from {0}.{1} leave the original unchanged", is_copy},
    {Law::collection, "collection", "{0}.{2} behaves as in the JDK's collections", is_size},
    {Law::container, "container",
     "{0} behaves like the list, set or map that its method names suggest", is_of_whole_class,
     "{0} does not behave like the container that its method names suggest"},
    {Law::checker, "checker", "{0}.{1} holds after any calls", is_of_whole_class,
     "{0}.{1} fails after these calls"},
});

const LawRow& row_of(Law law) { return *std::ranges::find(kLaws, law, &LawRow::law); }

/// A collection that inherits its size from the JDK has the law at the first method that it overrides.
void add_heir_of_collection(Api& api, const classfile::ClassFile& c, std::vector<LawCase>& all) {
  const std::string name(c.name);
  classfile::Hierarchy& hierarchy = api.hierarchy();
  const char* type =
      hierarchy.is_below(name, "java/util/Map") ? "java/util/Map" : "java/util/Collection";
  if (c.flags.is_abstract() || !c.super_name || !hierarchy.is_below(name, type) ||
      std::ranges::any_of(all, [](const LawCase& one) {
        return one.law == Law::collection && !classfile::is_of_the_runtime(one.declared_in);
      }))
    return;
  for (const classfile::Method& m : c.methods)
    if (const auto above = hierarchy.method(std::string(*c.super_name), m.name, m.descriptor);
        above && m.code && m.name != "<init>" && !m.flags.is_static() &&
        classfile::is_of_the_runtime(above->owner->name) &&
        above->owner->name != classfile::kObject) {
      all.push_back({Law::collection,
                     name,
                     std::string(m.name).append(m.descriptor),
                     {},
                     name,
                     m.code->line_of(0).value_or(0)});
      return;
    }
}

/// Returns the names of the methods that a law must not call.
std::vector<std::string> excluded_names(Api& api, const classfile::ClassFile& c,
                                        const programs::Selection& selection) {
  std::vector<std::string> excluded;
  std::set<std::string_view> kept;  // the law goes by names, so one overload keeps all
  for (const auto& [owner, m] : api.methods(c)) {
    const std::string method = std::string(m->name).append(m->descriptor);
    if (selection.excludes(c.name, method) || selection.excludes(owner->name, method))
      excluded.emplace_back(m->name);
    else if (owner == &c && !m->flags.is_synthetic())
      kept.insert(m->name);
  }
  std::erase_if(excluded, [&](const std::string& name) { return kept.contains(name); });
  return excluded;
}

/// A container has its law at the method that counts its elements, or else at the first that inserts one.
void add_container(Api& api, const classfile::ClassFile& c, std::vector<std::string> excluded,
                   std::vector<LawCase>& all) {
  const std::optional<Container> container = container_of(api, c, excluded);
  if (!container) return;
  const NamedMethod& at = *std::ranges::min_element(container->methods, {}, [](const auto& m) {
    return std::pair(m.meanings[0]->word != "size", m.meanings[0]->effect != Effect::inserts);
  });
  all.push_back({.law = Law::container,
                 .owner = std::string(c.name),
                 .method = std::string(at.method->name).append(at.method->descriptor),
                 .declared_in = std::string(at.owner->name),
                 .line = at.method->code->line_of(0).value_or(0),
                 .excluded = std::move(excluded)});
}

/// Returns the checkers that a class declares or inherits, with at least this sign.
std::vector<LawCase> checkers_of(Api& api, const classfile::ClassFile& c,
                                 callers::CheckerSign least) {
  std::vector<LawCase> all;
  std::set<std::string_view> seen;
  for (const auto& [owner, m] : api.methods(c))
    if (callers::checker_sign(*owner, *m) >= least && seen.insert(m->name).second)
      all.push_back({.law = Law::checker,
                     .owner = std::string(c.name),
                     .method = std::string(m->name).append(m->descriptor),
                     .declared_in = std::string(owner->name),
                     .line = m->code->line_of(0).value_or(0)});
  return all;
}

std::string filled_in(const char* form, const LawCase& law, const std::string& subject) {
  return fmt::format(fmt::runtime(form), law.owner.substr(law.owner.find_last_of("/$") + 1),
                     law.member(), subject.empty() ? law.member() : subject);
}

bool has_laws(Api& api, const std::string& of_class) {
  return api.is_named(of_class, package_of(of_class)) && !classfile::is_of_the_runtime(of_class);
}

void add_comparator_constants(const classfile::ClassFile& c, std::vector<LawCase>& all) {
  const classfile::Method* initializer = declared_method(c, "<clinit>()V");
  if (initializer == nullptr || !initializer->code) return;
  for (const classfile::Instruction& i : initializer->code->instructions) {
    if (i.opcode != classfile::Opcode::putstatic) continue;
    const auto f = std::ranges::find(c.fields, field_of(c, i).name, &classfile::Field::name);
    if (f != c.fields.end() && f->descriptor == "Ljava/util/Comparator;" && !f->flags.is_private())
      all.push_back({Law::order, std::string(c.name), "<clinit>()V", std::string(f->name),
                     std::string(c.name), initializer->code->line_of(i.pc).value_or(0)});
  }
}

}  // namespace

std::string name_of(Law law) { return row_of(law).name; }

std::string LawCase::member() const {
  return constant.empty() ? method.substr(0, method.find('(')) : constant;
}

std::string LawCase::sentence(const std::string& subject) const {
  return filled_in(row_of(law).sentence, *this, subject);
}

std::string LawCase::headline(const std::string& subject) const {
  const LawRow& row = row_of(law);
  return filled_in(row.breach != nullptr ? row.breach : row.sentence, *this, subject);
}

std::vector<LawCase> possible_checkers(Api& api, const std::string& of_class,
                                       const programs::Selection& selection) {
  if (!has_laws(api, of_class)) return {};
  const classfile::ClassFile& c = *api.find(of_class);
  if (c.flags.is_interface() || !checkers_of(api, c, callers::CheckerSign::own_name).empty())
    return {};
  std::vector<LawCase> all = checkers_of(api, c, callers::CheckerSign::plain_name);
  std::erase_if(all, [&](const LawCase& one) {
    return one.declared_in != of_class || !selection.has(one.owner, one.method);
  });
  return all;
}

std::vector<LawCase> law_cases(Api& api, const std::string& of_class,
                               const programs::Selection& selection) {
  if (!has_laws(api, of_class)) return {};
  const std::string package = package_of(of_class);
  const classfile::ClassFile& c = *api.find(of_class);
  std::vector<LawCase> all;
  std::set<std::string> seen;
  for (const auto& [owner, m] : api.methods(c)) {
    const std::string method = std::string(m->name).append(m->descriptor);
    if (!m->code || m->flags.is_synthetic() ||
        !seen.insert(method.substr(0, method.find(')'))).second || !api.is_open(c, *m, package) ||
        (owner != &c && !m->flags.is_public()))
      continue;
    for (const LawRow& row : kLaws)
      if (row.is_about({api, c, *owner, *m}))
        all.push_back({row.law,
                       of_class,
                       method,
                       {},
                       std::string(owner->name),
                       m->code->line_of(0).value_or(0)});
  }
  add_heir_of_collection(api, c, all);
  const std::vector<std::string> excluded = excluded_names(api, c, selection);
  for (LawCase& one : all)
    if (one.law == Law::collection) one.excluded = excluded;
  add_container(api, c, excluded, all);
  add_comparator_constants(c, all);
  all.append_range(checkers_of(api, c, callers::CheckerSign::own_name));
  std::erase_if(all, [&](const LawCase& one) {
    return !selection.has(one.owner, one.constant.empty() ? one.method : one.constant);
  });
  return all;
}

}  // namespace heapsum::drivers
