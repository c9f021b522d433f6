// SPDX-License-Identifier: Apache-2.0
#include "obligations.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include <fmt/format.h>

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
    std::vector<const ClassFile*> all;
    for (const std::string& name : own)
      if (const ClassFile* file = file_of(classes_, name)) all.push_back(file);
    for (const ClassFile* file : all)
      for (const classfile::Method& m : file->methods)
        if (m.code) overriding(*file, m);
    for (const Contracted& source : sources_)
      for (const std::string& name : source.classes)
        if (std::ranges::count(source.woven.with_invariants, source.name_in(name)) > 0)
          if (const ClassFile* file = file_of(classes_, name)) foreign_writes(*file, all);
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

  using Methods = std::set<const classfile::Method*>;

  /// The method of `in` that the instruction calls, or makes a lambda of.
  static const classfile::Method* target_of(const ClassFile& from, const classfile::Instruction& i,
                                            const ClassFile& in) {
    const auto* ref = operand_of<classfile::MethodRef>(from, i);
    if (const auto* site = operand_of<classfile::InvokeDynamic>(from, i))
      for (const classfile::PoolIndex argument :
           from.bootstrap_methods[site->bootstrap_method].arguments)
        if (const auto* handle = std::get_if<classfile::MethodHandle>(&from.pool[argument]))
          ref = std::get_if<classfile::MethodRef>(&from.pool[handle->reference]);
    if (ref == nullptr || ref->owner.name != in.name) return nullptr;
    const auto at = std::ranges::find_if(in.methods, [&](const classfile::Method& m) {
      return m.name == ref->name && m.descriptor == ref->descriptor;
    });
    return at == in.methods.end() || !at->code ? nullptr : &*at;
  }

  /// The fields of the class that its written invariants read.
  static std::set<std::string_view> constrained_fields(const ClassFile& of) {
    std::vector<const classfile::Method*> reached;
    for (const classfile::Method& m : of.methods)
      if (m.code && m.name.starts_with(jml::kInvariant) && !m.name.starts_with(jml::kNonNullField))
        reached.push_back(&m);
    std::set<std::string_view> fields;
    for (std::size_t at = 0; at < reached.size(); ++at)
      for (const classfile::Instruction& i : reached[at]->code->instructions) {
        if (const auto* f = operand_of<classfile::FieldRef>(of, i);
            f != nullptr && f->owner.name == of.name)
          fields.insert(f->name);
        if (const auto* m = target_of(of, i, of);
            m != nullptr && std::ranges::count(reached, m) == 0)
          reached.push_back(m);
      }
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

  /// It stores into one of the fields, or calls a method that does so and asserts nothing.
  static bool writes(const ClassFile& in, const classfile::Instruction& i, const ClassFile& of,
                     const std::set<std::string_view>& fields, const Methods& writers) {
    if (i.opcode != Opcode::putfield && i.opcode != Opcode::putstatic)
      return writers.contains(target_of(in, i, of));
    const auto* f = operand_of<classfile::FieldRef>(in, i);
    return f->owner.name == of.name && fields.contains(f->name);
  }

  /// The private methods and lambda bodies that write one of the fields.
  static Methods silent_writers(const ClassFile& of, const std::set<std::string_view>& fields) {
    Methods writers;
    for (bool has_grown = true; has_grown;) {
      const std::size_t known = writers.size();
      for (const classfile::Method& m : of.methods)
        if (m.code && (m.flags.is_private() || m.flags.is_synthetic()) &&
            !m.name.starts_with('<') &&
            std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
              return writes(of, i, of, fields, writers);
            }))
          writers.insert(&m);
      has_grown = writers.size() > known;
    }
    return writers;
  }

  void foreign_writes(const ClassFile& of, const std::vector<const ClassFile*>& all) {
    const std::set<std::string_view> fields = constrained_fields(of);
    const Methods writers = silent_writers(of, fields);
    for (const ClassFile* in : all)
      for (const classfile::Method& m : in->methods) {
        if (!m.code || m.name.ends_with(jml::kContract)) continue;
        const bool is_own = in == &of || std::ranges::count(with_supertypes(in->name), of.name) > 0;
        const bool is_covered = is_own || (is_held_to(of, *in, m) && is_checked(*in));
        for (const classfile::Instruction& i : m.code->instructions)
          if ((!is_covered || i.opcode == Opcode::invokedynamic) &&
              writes(*in, i, of, fields, writers))
            note(*in, m, i.pc,
                 fmt::format("the invariant of {} after this {} writes a field that it reads",
                             classfile::java_name(of.name),
                             i.opcode == Opcode::invokedynamic ? "lambda" : "code"));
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
  return source->is_specification() && method.name.find('$') == std::string_view::npos
             ? EntryRole::undeclared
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
