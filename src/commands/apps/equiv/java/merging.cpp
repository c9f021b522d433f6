// SPDX-License-Identifier: Apache-2.0
#include "merging.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "bytecode/writer.hpp"
#include "harmless.hpp"

namespace heapsum::equiv {

namespace {

using classfile::ClassFile;
using classfile::Opcode;
using classfile::WrittenField;
using classfile::WrittenMethod;

/// Members that cannot share a name with the other version's.
using Clashes = std::set<std::pair<Side, MemberName>>;

constexpr Side other_than(Side side) { return side == Side::before ? Side::after : Side::before; }

/// A member is as accessible as in either version, and promises what it promises in both.
unsigned merged_flags(unsigned a, unsigned b) {
  const unsigned either = a | b, rest = a & b & ~(kPublic | kProtected);
  return rest | ((either & kPublic) != 0 ? kPublic : either & kProtected);
}

void add_clashes(const ClassFiles& files, const ClassFile& was, const ClassFile& now,
                 Clashes& all) {
  for (const classfile::Field& f : now.fields) {
    const auto old = std::ranges::find(was.fields, f.name, &classfile::Field::name);
    if (old != was.fields.end() &&
        (old->descriptor != f.descriptor || old->flags.is_static() != f.flags.is_static()))
      all.emplace(Side::after, member_of(now, f));
  }
  for (const classfile::Method& m : now.methods)
    if (const classfile::Method* old = files.before->declared(member_of(now, m));
        old != nullptr && old->flags.is_static() != m.flags.is_static())
      all.emplace(m.flags.is_static() ? Side::after : Side::before, member_of(now, m));
}

std::vector<std::string_view> enum_constants(const ClassFile& file) {
  std::vector<std::string_view> all;
  for (const classfile::Field& f : file.fields)
    if (f.flags.is_enum()) all.push_back(f.name);
  return all;
}

std::string misfit(const ClassFile& was, const ClassFile& now) {
  if (was.super_name != now.super_name ||
      !std::ranges::is_permutation(was.interfaces, now.interfaces))
    return "its supertypes differ";
  if (was.flags.is_interface() != now.flags.is_interface() ||
      was.flags.is_abstract() != now.flags.is_abstract())
    return "it is abstract or an interface in one version only";
  return enum_constants(was) == enum_constants(now) ? "" : "its constants differ";
}

class ClassMerger {
 public:
  ClassMerger(const ClassFiles& files, const Clashes& clashes, std::string name, Changes& changes)
      : files_(files), clashes_(clashes), name_(std::move(name)), changes_(changes) {}

  /// Returns nothing for an obstacle.
  std::optional<std::string> bytes(const std::optional<TwoEntries>& entries) {
    const ClassFile *was = files_.before->file(name_), *now = files_.after->file(name_);
    is_in_both_ = was != nullptr && now != nullptr;
    class_.head = was != nullptr ? *was : *now;
    if (is_in_both_) merge_heads(*was, *now);
    for (const Side side : {Side::before, Side::after}) {
      const ClassFile* file = files_[side].file(name_);
      if (file == nullptr) continue;
      for (const classfile::Field& f : file->fields) add_field(side, f);
      for (const classfile::Method& m : file->methods) add_method(side, m);
    }
    if (entries && entries->before.owner == name_) add_entry(*entries);
    auto all = bytes_of(class_, pool_);
    if (!all) refuse("both versions together are too large for a class file");
    return changes_.obstacles.contains(name_) ? std::nullopt : all;
  }

 private:
  void refuse(const std::string& why) { changes_.obstacles.try_emplace(name_, why); }

  [[nodiscard]] std::string name_in(Side side, const MemberName& declared) const {
    if (!clashes_.contains({side, declared})) return declared.name;
    return declared.name + (side == Side::before ? "$old" : "$new");
  }
  [[nodiscard]] classfile::ConstantSource origin(Side side) const {
    return {*files_[side].file(name_), [this, side](const MemberName& reference) {
              return clashes_.empty() ? reference.name
                                      : name_in(side, files_[side].resolved(reference));
            }};
  }
  [[nodiscard]] bool clashes(const MemberName& member) const {
    return clashes_.contains({Side::before, member}) || clashes_.contains({Side::after, member});
  }

  void merge_heads(const ClassFile& was, const ClassFile& now) {
    if (const std::string why = misfit(was, now); !why.empty()) refuse(why);
    ClassFile& head = class_.head;
    head.major_version = std::max(was.major_version, now.major_version);
    head.flags.bits = static_cast<std::uint16_t>(merged_flags(was.flags.bits, now.flags.bits));
    if (was.signature != now.signature) head.signature.reset();
    for (const classfile::InnerClass& inner : now.inner_classes) {
      const auto at =
          std::ranges::find(head.inner_classes, inner.inner, &classfile::InnerClass::inner);
      if (at == head.inner_classes.end())
        head.inner_classes.push_back(inner);
      else
        at->flags.bits = static_cast<std::uint16_t>(merged_flags(at->flags.bits, inner.flags.bits));
    }
    if (was.permitted_subclasses.empty() || now.permitted_subclasses.empty())
      return head.permitted_subclasses.clear();
    for (const std::string_view name : now.permitted_subclasses)
      if (std::ranges::count(was.permitted_subclasses, name) == 0)
        head.permitted_subclasses.push_back(name);
  }

  std::optional<std::size_t> value_of(Side side, const classfile::Field& f) {
    if (!f.constant_value || !f.flags.is_static()) return {};
    return pool_.copy(origin(side), *f.constant_value);
  }

  void add_field(Side side, const classfile::Field& f) {
    const MemberName name = member_of(class_.head, f);
    WrittenField field{f.flags.bits, name_in(side, name), name.descriptor, value_of(side, f),
                       f.signature};
    const ClassFile* file = files_[other_than(side)].file(name_);
    if (file == nullptr) return class_.fields.push_back(std::move(field));
    const auto other = std::ranges::find_if(file->fields, [&](const classfile::Field& o) {
      return o.name == f.name && o.descriptor == f.descriptor && !clashes(name);
    });
    if (other == file->fields.end() || field.value != value_of(other_than(side), *other)) {
      if (other != file->fields.end() && !f.flags.is_private())
        changes_.constants.emplace(name_, f.name);
      if (is_unread(files_, side, name_, f)) changes_.unread.emplace(name_, field.name);
      // Compilers put a constant's value into the code, and a merged class has no place for two.
      if (other == file->fields.end() || !field.value) add_one_sided(side, std::move(field));
      return;
    }
    if (side == Side::after) return;
    field.flags = merged_flags(f.flags.bits, other->flags.bits);
    if (f.signature != other->signature) field.signature.reset();
    class_.fields.push_back(std::move(field));
  }

  void add_one_sided(Side side, WrittenField field) {
    changes_.one_sided.emplace(name_, field.name);
    if ((field.flags & kStatic) == 0 && !changes_.unread.contains({name_, field.name}))
      changes_.reshaped.insert(name_);
    std::set<std::string> heirs = files_.subtypes(name_);
    heirs.insert(name_);
    for (const std::string& heir : heirs) {
      const auto meant =
          files_[other_than(side)].hierarchy.field(heir, field.name, field.descriptor);
      if (meant && meant->owner->name != name_ &&
          !files_.subtypes(name_).contains(meant->owner->name) && !field.value)
        refuse(fmt::format("its field {} hides another in one version only", field.name));
    }
    class_.fields.push_back(std::move(field));
  }

  /// A call of the method may select another one in the merged classes than in a version where it is private or missing.
  void refuse_if_redeclared(const MemberName& method) {
    for (const std::string& below : files_.subtypes(name_))
      for (const Side side : {Side::before, Side::after})
        if (files_[side].declared({below, method.name, method.descriptor}) != nullptr)
          refuse(
              fmt::format("the access to {} differs, and a subclass declares it too", method.name));
  }

  void add_method(Side side, const classfile::Method& m) {
    const MemberName name = member_of(class_.head, m);
    WrittenMethod method{m.flags.bits, name_in(side, name), name.descriptor, {}, m.signature};
    if (m.code) method.code = imported(*m.code, origin(side), pool_);
    const classfile::Method* other =
        clashes(name) ? nullptr : files_[other_than(side)].declared(name);
    if (other != nullptr && side == Side::after) return;
    if (other != nullptr) {
      join(method, m, *other);
    } else if (const auto rest = without_flag(side, m);
               !is_in_both_ || !rest || rest->instructions.size() > 1) {
      changes_.methods.insert(name);
      if (is_in_both_ && !clashes(name)) complete(side, method);
    }
    class_.methods.push_back(std::move(method));
  }

  /// Only the version with an `assert` reads its flag, so both may set it.
  std::optional<classfile::Code> without_flag(Side side, const classfile::Method& m) {
    const auto rest = after_assertion_flag(*files_[side].file(name_), m);
    return rest ? std::optional(imported(*rest, origin(side), pool_)) : rest;
  }

  void join(WrittenMethod& method, const classfile::Method& was, const classfile::Method& now) {
    const MemberName name = member_of(class_.head, was);
    method.flags = merged_flags(was.flags.bits, now.flags.bits);
    if (was.signature != now.signature) method.signature.reset();
    const auto is_inherited_anywhere = [](classfile::AccessFlags f) {
      return f.is_public() || f.is_protected();
    };
    if (was.flags.is_private() != now.flags.is_private() ||
        is_inherited_anywhere(was.flags) != is_inherited_anywhere(now.flags))
      if (!was.flags.is_static() && name.name != "<init>") refuse_if_redeclared(name);
    if (was.flags.is_native() != now.flags.is_native())
      return refuse(fmt::format("{} is native in one version only", name.name));
    if (!now.code && !was.code) return;
    std::optional<classfile::Code> after;
    if (now.code) after = imported(*now.code, origin(Side::after), pool_);
    if (after && method.code && was.flags.is_synchronized() == now.flags.is_synchronized() &&
        is_same_code(*method.code, *after, pool_))
      return;
    if (const auto rest = without_flag(Side::before, was);
        rest && after && is_same_code(*rest, *after, pool_))
      return;
    if (const auto rest = without_flag(Side::after, now);
        rest && method.code && is_same_code(*method.code, *rest, pool_)) {
      method.code = std::move(after);
      return;
    }
    changes_.methods.insert(name);
    // No call selects an abstract method, so its version needs no body.
    if (after && method.code)
      switch_between(method, Side::before, *std::move(after));
    else if (after)
      method.code = std::move(after);
  }

  /// `side` has the code that the method has so far.
  void switch_between(WrittenMethod& method, Side side, classfile::Code other) {
    if (side == Side::after) std::swap(*method.code, other);
    method.code = switched(*method.code, std::move(other), pool_);
    if (!method.code) refuse(fmt::format("both versions of {} together are too long", method.name));
  }

  classfile::Code call_of(const classfile::MethodPlace& place, Opcode call,
                          const std::string& name) {
    const MemberName to{place.owner->name, name, std::string(place.method->descriptor)};
    if (place.method->flags.is_static()) call = Opcode::invokestatic;
    const bool is_interface = place.owner->is_interface();
    if (is_interface && call == Opcode::invokevirtual) call = Opcode::invokeinterface;
    classfile::Assembler code(name_, 0);
    code.forward(call, is_interface ? code.pool().interface_method(to) : code.pool().method(to),
                 to.descriptor);
    code.end_method(place.method->flags.bits, name, to.descriptor);
    const auto made = code.finish();
    return imported(*made->file.methods[0].code, {made->file}, pool_);
  }

  /// Gives a method of one version the behaviour that the other has without it: that of the inherited method.
  void complete(Side side, WrittenMethod& method) {
    if (method.name == "<init>") return;
    if (method.name == "<clinit>")
      return switch_between(method, side, {0, 0, 1, {{0, Opcode::return_, {}}}, {}, {}, {}});
    classfile::Hierarchy& without = files_[other_than(side)].hierarchy;
    auto inherited = without.method(name_, method.name, method.descriptor);
    if (inherited && (inherited->method->flags.is_private() ||
                      (inherited->owner->is_interface() && inherited->method->flags.is_static())))
      inherited.reset();
    for (const std::string& below : files_.subtypes(name_))
      if (const auto selected = without.method(below, method.name, method.descriptor);
          selected && selected->owner->is_interface() && selected->method->code &&
          (!inherited || inherited->method != selected->method))
        refuse(fmt::format("{} hides a default method in one version only", method.name));
    if (!inherited || inherited->method->flags.is_abstract()) return;
    const classfile::AccessFlags flags = inherited->method->flags;
    if (flags.is_static() != ((method.flags & kStatic) != 0) ||
        (!method.code && (method.flags & kAbstract) == 0))
      return refuse(
          fmt::format("{} hides a method of another kind in one version only", method.name));
    if ((method.flags & kPrivate) != 0)
      refuse_if_redeclared({name_, method.name, method.descriptor});
    method.flags = merged_flags(method.flags, flags.bits) & ~kAbstract;
    const MemberName declared{inherited->owner->name, method.name, method.descriptor};
    classfile::Code other =
        call_of(*inherited, Opcode::invokespecial, name_in(other_than(side), declared));
    if (method.code)
      switch_between(method, side, std::move(other));
    else
      method.code = std::move(other);
  }

  void add_entry(const TwoEntries& entries) {
    const auto place = [&](Side side, const MemberName& m) {
      return *files_[side].hierarchy.method(m.owner, m.name, m.descriptor);
    };
    const classfile::MethodPlace was = place(Side::before, entries.before),
                                 now = place(Side::after, entries.after);
    const unsigned hidden = (was.method->flags.bits | now.method->flags.bits) & kPrivate;
    WrittenMethod entry{(hidden != 0 ? hidden : kPublic) | (was.method->flags.bits & kStatic),
                        entries.name().name, entries.before.descriptor,
                        call_of(was, Opcode::invokevirtual, name_in(Side::before, entries.before))};
    if (was.method->signature == now.method->signature) entry.signature = was.method->signature;
    for (const classfile::LocalVariable& v : was.method->code->local_variables)
      if (v.start_pc == 0 && v.index < entry.code->max_locals)
        entry.code->local_variables.push_back(v);
    switch_between(entry, Side::before,
                   call_of(now, Opcode::invokevirtual, name_in(Side::after, entries.after)));
    class_.methods.push_back(std::move(entry));
  }

  const ClassFiles& files_;
  const Clashes& clashes_;
  std::string name_;
  Changes& changes_;
  classfile::ConstantTable pool_{};
  classfile::WrittenClass class_{};
  bool is_in_both_ = false;
};

/// The field is final and has no value, so that no analysis knows it or takes it for changing state.
std::string switch_class() {
  classfile::Assembler c(kSwitch.owner, kPublic | kAbstract);
  c.add_field(kPublic | kStatic | kFinal, kSwitch.name, kSwitch.descriptor);
  return *bytes_of(c.finish()->file);
}

}  // namespace

Result<Changes, std::string> merge_classes(const ClassFiles& files,
                                           const std::optional<TwoEntries>& entries,
                                           const std::string& folder) {
  std::vector<std::string> differing;
  Clashes clashes;
  for (const std::string& name : files.names) {
    const ClassFile *was = files.before->file(name), *now = files.after->file(name);
    if (was != nullptr && now != nullptr) {
      const bool is_same =
          was->place == now->place || files.before->bytes(name) == files.after->bytes(name);
      if (is_same && !(entries && entries->before.owner == name)) continue;
      add_clashes(files, *was, *now, clashes);
    }
    if (was != nullptr || now != nullptr) differing.push_back(name);
  }
  Changes changes;
  bool is_written = write_class(folder, kSwitch.owner, switch_class());
  for (const std::string& name : differing)
    if (const auto bytes = ClassMerger(files, clashes, name, changes).bytes(entries))
      is_written &= write_class(folder, name, *bytes);
  if (!is_written) return Failure{fmt::format("heapsum: error: cannot write to {}\n", folder)};
  return changes;
}

}  // namespace heapsum::equiv
