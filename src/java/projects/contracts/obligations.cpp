// SPDX-License-Identifier: Apache-2.0
#include "obligations.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::programs {

namespace {

using classfile::ClassFile;
using classfile::Opcode;

std::string_view parameter_types(std::string_view descriptor) {
  return descriptor.substr(0, descriptor.find(')'));
}

/// The method of that name with the parameters of `like`.
const classfile::Method* namesake(const ClassFile& in, std::string_view name,
                                  const classfile::Method& like) {
  const auto at = std::ranges::find_if(in.methods, [&](const classfile::Method& m) {
    return m.name == name && !m.flags.is_synthetic() &&
           parameter_types(m.descriptor) == parameter_types(like.descriptor);
  });
  return at == in.methods.end() ? nullptr : &*at;
}

const classfile::Method* driver_of(const ClassFile& in, const classfile::Method& m) {
  return namesake(in,
                  m.name == "<init>" ? std::string(jml::kNewContract)
                                     : fmt::format("{}{}", m.name, jml::kContract),
                  m);
}

bool has_row(const Contracted& source, std::string_view internal_class, std::string_view name,
             std::size_t parameters, const auto& is) {
  return std::ranges::any_of(source.woven.methods, [&](const jml::Declared& d) {
    return d.type == source.name_in(internal_class) && d.name == name &&
           d.parameters == parameters && is(d);
  });
}

template <typename Constant>
const Constant* operand_of(const ClassFile& in, const classfile::Instruction& i) {
  const auto* operand = std::get_if<classfile::PoolOperand>(&i.operand);
  return operand == nullptr ? nullptr : std::get_if<Constant>(&in.pool[operand->constant]);
}

class ObligationAudit {
 public:
  ObligationAudit(const std::vector<Contracted>& sources, classfile::ClassPath& classes)
      : sources_(sources), classes_(classes) {}

  std::vector<jml::NotChecked> run(const std::vector<std::string>& own) {
    classfile::Hierarchy hierarchy(classes_, analysis::no_built_in);
    analysis::CallGraph code(hierarchy, own);
    for (const auto& [k, m] : code.methods()) overriding(*k->file, *m);
    for (const Contracted& source : sources_)
      for (const std::string& name : source.classes)
        if (std::ranges::count(source.woven.with_invariants, source.name_in(name)) > 0)
          if (const classfile::Klass& k = hierarchy.find(name); k.file != nullptr)
            foreign_writes(code, k);
    return std::move(found_);
  }

 private:
  void note(const ClassFile& in, const classfile::Method& m, classfile::Pc pc,
            const std::string& what) {
    std::string text = fmt::format("{}:{}: not checked: {}", in.source_file.value_or(in.name),
                                   m.code->line_of(pc).value_or(0), what);
    if (std::ranges::count(found_, text, &jml::NotChecked::what) == 0)
      found_.push_back({{}, {}, std::move(text)});
  }

  [[nodiscard]] const Contracted* source_of(std::string_view name) const {
    const auto at = std::ranges::find_if(
        sources_, [&](const Contracted& s) { return std::ranges::count(s.classes, name) > 0; });
    return at == sources_.end() ? nullptr : &*at;
  }

  /// The type first.
  std::vector<std::string_view> with_supertypes(std::string_view name) {
    std::vector<std::string_view> all{name};
    for (std::size_t i = 0; i < all.size(); ++i) {
      const ClassFile* file = file_of(classes_, all[i]);
      if (file == nullptr) continue;
      std::vector<std::string_view> direct = file->interfaces;
      if (file->super_name) direct.push_back(*file->super_name);
      for (const std::string_view one : direct)
        if (std::ranges::count(all, one) == 0) all.push_back(one);
    }
    return all;
  }

  /// Returns the type whose contract binds such a method of `type`, or an empty name. No number: any.
  std::string_view specifier(std::string_view type, std::string_view name,
                             std::optional<std::size_t> parameters) {
    for (const std::string_view above : with_supertypes(type))
      if (const Contracted* source = source_of(above))
        for (const jml::Declared& d : source->woven.methods)
          if (d.type == source->name_in(above) && d.name == name &&
              d.parameters == parameters.value_or(d.parameters) && (d.promises || d.is_pure))
            return above;
    return {};
  }

  void overriding(const ClassFile& in, const classfile::Method& m) {
    for (const classfile::Instruction& i : m.code->instructions) {
      const auto* site = operand_of<classfile::InvokeDynamic>(in, i);
      if (site == nullptr || !site->type->returns || site->type->returns->class_name.empty())
        continue;
      if (const auto of = specifier(site->type->returns->class_name, site->name, {}); !of.empty())
        note(in, m, i.pc,
             fmt::format("that this lambda meets the contract of {}.{}", classfile::java_name(of),
                         site->name));
    }
    if (m.flags.is_static() || m.flags.is_private() || m.flags.is_synthetic() ||
        m.name.starts_with('<'))
      return;
    const Contracted* source = source_of(in.name);
    const std::size_t count = m.type->parameters.size();
    const auto binds = [](const jml::Declared& d) { return d.promises || d.is_pure; };
    if (source != nullptr && has_row(*source, in.name, m.name, count, binds)) return;
    // The weaver has resolved the methods of a named class against the supertypes that have a source.
    const bool is_resolved = source != nullptr && has_row(*source, in.name, m.name, count,
                                                          [](const auto&) { return true; });
    const std::string_view of = specifier(in.name, m.name, count);
    if (!of.empty() && (!is_resolved || source_of(of)->is_specification()))
      note(in, m, 0,
           fmt::format("that this method meets the contract of {}.{}", classfile::java_name(of),
                       m.name));
  }

  using Fields = std::set<const classfile::Field*>;

  /// Returns the fields of the class that its written invariants read. The other fields that they reach are the matter of
  /// assumptions/contracts.
  static Fields constrained_fields(analysis::CallGraph& code, const classfile::Klass& of) {
    std::vector<classfile::MethodPlace> invariants;
    for (const classfile::Method& m : of.file->methods)
      if (m.code && m.name.starts_with(jml::kInvariant) && !m.name.starts_with(jml::kNonNullField))
        invariants.push_back({&of, &m});
    const auto is_inside = [&](const analysis::Target& target) { return target.to.owner == &of; };
    Fields fields;
    for (const auto& [at, read] :
         own_effects(
             code, code.reached(invariants, {.edges = analysis::kEvidentCalls, .admits = is_inside})
                       .found)
             .reads)
      if (read.owner == &of) fields.insert(read.field);
    return fields;
  }

  /// Its driver asserts an invariant of the class.
  static bool is_held_to(const ClassFile& of, const ClassFile& in, const classfile::Method& m) {
    const classfile::Method* driver = driver_of(in, m);
    if (driver == nullptr || m.flags.is_private()) return false;
    return std::ranges::any_of(driver->code->instructions, [&](const classfile::Instruction& i) {
      const auto* ref = operand_of<classfile::MethodRef>(in, i);
      return ref != nullptr && ref->name.starts_with(jml::kInvariant) &&
             std::ranges::count(of.methods, ref->name, &classfile::Method::name) > 0;
    });
  }

  /// The instruction stores into one of the fields, or runs private methods or lambda bodies of the class that do. These assert
  /// nothing. A lambda counts where it is created.
  static bool writes(analysis::CallGraph& code, const analysis::Point& at,
                     const classfile::Klass& of, const Fields& fields) {
    const auto is_silent = [&](const analysis::Target& target) {
      const classfile::Method& m = *target.to.method;
      return target.to.owner == &of && target.edge != analysis::Edge::assumed &&
             (m.flags.is_private() || m.flags.is_synthetic()) && !m.name.starts_with('<');
    };
    return !analysis::effects(code, {at}, {.admits = is_silent, .trusts_no_reflection = true})
                .surely_not([&](const analysis::Effects& all) {
                  return std::ranges::any_of(all.writes, [&](const auto& write) {
                    return fields.contains(write.place.field);
                  });
                });
  }

  void foreign_writes(analysis::CallGraph& code, const classfile::Klass& of) {
    const Fields fields = constrained_fields(code, of);
    for (const classfile::MethodPlace& m : code.methods()) {
      const ClassFile& in = *m.owner->file;
      if (m.method->name.ends_with(jml::kContract)) continue;
      const bool is_covered = code.hierarchy().is_below(m.owner->name, of.name) ||
                              (is_held_to(*of.file, in, *m.method) && is_checked(in));
      for (const analysis::Point& at : analysis::points_of(m))
        if ((!is_covered || at.op() == Opcode::invokedynamic) && writes(code, at, of, fields))
          note(in, *m.method, at.instruction().pc,
               fmt::format("the invariant of {} after this {} writes a field that it reads",
                           classfile::java_name(of.name),
                           at.op() == Opcode::invokedynamic ? "lambda" : "code"));
    }
  }

  /// `check` starts in the methods of the class.
  [[nodiscard]] bool is_checked(const ClassFile& in) const {
    return has_obligations(source_of(in.name), std::string(in.name)) ||
           std::ranges::none_of(in.inner_classes, [&](const classfile::InnerClass& nested) {
             return nested.inner == in.name && nested.flags.is_private();
           });
  }

  const std::vector<Contracted>& sources_;
  classfile::ClassPath& classes_;
  std::vector<jml::NotChecked> found_{};
};

}  // namespace

EntryRole entry_role(const Contracted* source, const ClassFile& in, const classfile::Method& method,
                     const Wanted& wanted) {
  if (source == nullptr) return EntryRole::usual;
  const bool is_driver = method.name.ends_with(jml::kContract);
  const std::string name = shown_method(std::string(method.name), std::string(in.name));
  const auto is = [&](const auto& what) {
    return has_row(*source, in.name, name, method.type->parameters.size(), what);
  };
  if (method.name == "<init>")
    return driver_of(in, method) != nullptr || source->is_specification() ? EntryRole::none
                                                                          : EntryRole::usual;
  if (is_driver && method.name != jml::kNewContract && namesake(in, name, method) != nullptr)
    return EntryRole::none;
  // A caller may rely on the purity of a private method only where calls are replaced by contracts.
  const bool is_relied_on = wanted.by_contract.every || !wanted.by_contract.methods.empty();
  if (is([&](const jml::Declared& d) { return d.promises || (d.is_pure && is_relied_on); }))
    return EntryRole::obliged;
  if (is([](const jml::Declared&) { return true; })) return EntryRole::usual;
  return source->is_specification() && !method.name.contains('$') ? EntryRole::undeclared
                                                                  : EntryRole::none;
}

bool has_obligations(const Contracted* source, const std::string& internal_class) {
  return source != nullptr &&
         std::ranges::any_of(source->woven.methods, [&](const jml::Declared& d) {
           return d.promises && d.type == source->name_in(internal_class);
         });
}

std::vector<jml::NotChecked> unchecked_obligations(const std::vector<Contracted>& sources,
                                                   const std::vector<std::string>& own,
                                                   classfile::ClassPath& classes) {
  return ObligationAudit(sources, classes).run(own);
}

}  // namespace heapsum::programs
