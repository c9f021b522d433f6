// SPDX-License-Identifier: Apache-2.0
#include "published.hpp"

#include <algorithm>
#include <utility>
#include <variant>

#include <fmt/format.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/call_sites/lambdas.hpp>
#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/semantics/breadth_first.hpp>

namespace heapsum::check {

namespace {

const classfile::ClassFile* file_named(classfile::ClassPath& classes, std::string_view name) {
  const auto file = classes.find(std::string(name));
  return file ? file.value() : nullptr;
}

bool is_shared(const classfile::Field& f) {
  return f.flags.is_static() && !f.flags.is_private() && f.type.is_reference();
}

/// Returns the type of a field, or that of a method's result, with its arguments.
std::string_view declared_type(const auto& member) {
  const std::string_view whole = member.signature.value_or(member.descriptor);
  return whole.substr(whole.find(')') + 1);
}

bool names_class(std::string_view type, std::string_view name) {
  return type.contains(fmt::format("L{};", name)) || type.contains(fmt::format("L{}<", name));
}

/// A static field of the class holds objects of the checked class in an array or a collection, or callers can read one and go on to
/// such an object.
bool offers(const classfile::ClassFile& other, std::string_view checked) {
  const auto holds_many = [&](const classfile::Field& f) {
    return f.flags.is_static() && names_class(declared_type(f).substr(1), checked);
  };
  const auto gives_one = [&](const auto& member) {
    return !member.flags.is_private() && names_class(declared_type(member), checked);
  };
  return std::ranges::any_of(other.fields, holds_many) ||
         (classfile::is_nameable_outside(other) && std::ranges::any_of(other.fields, is_shared) &&
          (std::ranges::any_of(other.fields, gives_one) ||
           std::ranges::any_of(other.methods, gives_one)));
}

/// The value that the instruction reads is stored in an array, passed to another class, or returned by a private method.
bool is_handed_on(analysis::Code& code, const analysis::Point& read) {
  using enum classfile::Opcode;
  return std::ranges::any_of(analysis::points_of(read.in), [&](const analysis::Point& use) {
    const bool hands_on =
        use.op() == aastore || use.op() == invokedynamic ||
        (use.op() == areturn && read.in.method->flags.is_private()) ||
        (classfile::is_call(use.op()) && use.called().owner.name != read.field().owner.name);
    return hands_on && std::ranges::any_of(code.operands(use), [&](const analysis::Word& word) {
             return word.defs.contains(static_cast<analysis::Def>(read.index));
           });
  });
}

/// Follows an initializer through the code of its nest, up to the checked methods, whose results are valid.
class InitializerCode {
 public:
  InitializerCode(classfile::ClassPath& classes, const classfile::ClassFile& checked)
      : classes_(classes), checked_(checked) {}

  /// It calls a private constructor of the checked class, writes a field of such an object, or reads a part of one.
  bool bypasses_checked_methods(const classfile::ClassFile& of) && {
    reach(of.name, "<clinit>", "()V");
    code_.walk([&](const Place& place, std::size_t) {
      const auto [file, method] = place;
      if (method->code)
        for (const classfile::Instruction& i : method->code->instructions) see(*file, *method, i);
    });
    return bypasses_;
  }

 private:
  using Place = std::pair<const classfile::ClassFile*, const classfile::Method*>;

  void reach(std::string_view owner, std::string_view name, std::string_view descriptor) {
    const classfile::ClassFile* file = file_named(classes_, owner);
    if (file == nullptr || classfile::top_level(std::string(owner)) !=
                               classfile::top_level(std::string(checked_.name)))
      return;
    for (const classfile::Method& m : file->methods) {
      const bool is_checked = file == &checked_ && !m.flags.is_private() &&
                              !m.flags.is_synthetic() && m.name != "<clinit>";
      if (m.name != name || m.descriptor != descriptor || is_checked) continue;
      bypasses_ |= file == &checked_ && name == "<init>";
      code_.reach({file, &m});
    }
  }

  void reach(const classfile::MethodRef& m) { reach(m.owner.name, m.name, m.descriptor); }

  /// The constants of the checked class that are not private are checked with it.
  void see(const classfile::ClassFile& file, const classfile::Method& in,
           const classfile::Instruction& i) {
    using enum classfile::Opcode;
    if (classfile::is_call(i.opcode)) return reach(called(file, i));
    if (i.opcode == invokedynamic) {
      const auto lambda = classfile::lambda_types(classfile::lambda_site(file, in, i));
      if (const auto* types = std::get_if<classfile::LambdaTypes>(&lambda)) reach(*types->target);
    }
    if (i.opcode != getstatic && i.opcode != getfield && i.opcode != putfield) return;
    const classfile::FieldRef& f = field_of(file, i);
    const bool is_own = f.owner.name == checked_.name;
    const bool may_change = f.type.dimensions > 0 ||
                            (f.type.is_reference() && !analysis::is_value_class(f.type.class_name));
    const auto is_unchecked_constant = [&](const classfile::Field& one) {
      return one.name == f.name && !is_shared(one) &&
             names_class(declared_type(one), checked_.name);
    };
    if (i.opcode != getstatic)
      bypasses_ |= is_own && (i.opcode == putfield || may_change);
    else if (may_change && (!is_own || std::ranges::any_of(checked_.fields, is_unchecked_constant)))
      reach(f.owner.name, "<clinit>", "()V");
  }

  classfile::ClassPath& classes_;
  const classfile::ClassFile& checked_;
  semantics::BreadthFirst<Place> code_;
  bool bypasses_ = false;
};

}  // namespace

bool is_published(classfile::ClassPath& classes, std::string_view owner, std::string_view field) {
  const classfile::ClassFile* file = file_named(classes, owner);
  if (file == nullptr) return false;
  const auto f = std::ranges::find(file->fields, field, &classfile::Field::name);
  if (f == file->fields.end() || !f->type.is_reference()) return false;
  if (f->flags.is_static() &&
      (!f->flags.is_private() || f->descriptor != fmt::format("L{};", owner)))
    return true;
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  analysis::Code code(hierarchy, {std::string(owner)});
  return std::ranges::any_of(code.accesses(*f), [&](const analysis::Point& at) {
    return at.op() == classfile::Opcode::getstatic
               ? is_handed_on(code, at)
               : at.op() == classfile::Opcode::getfield &&
                     names_class(declared_type(*at.in.method).substr(1), owner);
  });
}

std::optional<std::string> other_class_with_constant(classfile::ClassPath& classes,
                                                     std::string_view checked) {
  const classfile::ClassFile* own = file_named(classes, checked);
  if (own == nullptr || classfile::is_of_the_runtime(checked)) return {};
  const std::string outermost = classfile::top_level(std::string(checked));
  semantics::BreadthFirst<std::string_view> nest;
  nest.reach(outermost);
  std::optional<std::string> found;
  nest.walk([&](std::string_view name, std::size_t) {
    const classfile::ClassFile* other = file_named(classes, name);
    if (other == nullptr || found) return;
    for (const classfile::InnerClass& nested : other->inner_classes)
      if (nested.inner.starts_with(outermost + "$")) nest.reach(nested.inner);
    if (other != own && offers(*other, checked) &&
        InitializerCode(classes, *own).bypasses_checked_methods(*other))
      found = classfile::java_name(name);
  });
  return found;
}

}  // namespace heapsum::check
