// SPDX-License-Identifier: Apache-2.0
#include "declarations.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/classfile/signatures.hpp>

#include "bytecode/writer.hpp"
#include "java/callers.hpp"
#include "java/entries.hpp"

namespace heapsum::equiv {

namespace {

using classfile::AccessFlags;

// The flags that need no reason here [jvms, 4.1, 4.5, 4.6]. One thread cannot observe `volatile`.
constexpr unsigned kSuper = 0x20, kVolatile = 0x40, kBridge = 0x40, kVarargs = 0x80,
                   kNative = 0x100;
constexpr unsigned kSynchronized = 0x20, kInterface = 0x200, kStrict = 0x800;
constexpr unsigned kOfAll = kPublic | kProtected | kPrivate | kFinal | kSynthetic;
constexpr unsigned kOfClass = kOfAll | kSuper | kInterface | kAbstract,
                   kOfField = kOfAll | kVolatile | kStatic;
constexpr unsigned kOfMethod =
    kOfAll | kStatic | kSynchronized | kBridge | kVarargs | kNative | kAbstract | kStrict;

bool is_exported(AccessFlags flags) {
  return (flags.is_public() || flags.is_protected()) && !flags.is_synthetic();
}

bool is_withdrawn(AccessFlags was, AccessFlags now) {
  return is_exported(was) && !now.is_public() && (was.is_public() || !now.is_protected());
}

bool is_extensible(const classfile::ClassFile& file) {
  return file.flags.is_public() && !file.flags.is_final() && file.permitted_subclasses.empty() &&
         (file.flags.is_interface() ||
          std::ranges::any_of(file.methods, [](const classfile::Method& m) {
            return m.name == "<init>" && is_exported(m.flags);
          }));
}

std::string_view unknown_flags(AccessFlags was, AccessFlags now, unsigned known) {
  return (was.bits | known) == (now.bits | known) ? "" : "its modifiers differ";
}

std::string_view class_reason(const classfile::ClassFile& was, const classfile::ClassFile* now) {
  if (now == nullptr)
    return was.flags.is_public() ? "it was removed, so its users outside the version fail" : "";
  if (is_withdrawn(was.flags, now->flags))
    return "it became less accessible, so its users outside the version may fail";
  if (is_extensible(was) && (now->flags.is_final() || !now->permitted_subclasses.empty()))
    return "it became final or sealed, so its subclasses outside the version fail";
  return unknown_flags(was.flags, now->flags, kOfClass);
}

std::string_view field_reason(const classfile::Field& was, const classfile::ClassFile& in) {
  const auto now = std::ranges::find(in.fields, was.name, &classfile::Field::name);
  if (now == in.fields.end())
    return is_exported(was.flags) ? "it was removed, so its users outside the version fail" : "";
  if (!was.flags.is_private() && !was.flags.is_synthetic() &&
      (was.descriptor != now->descriptor || was.flags.is_static() != now->flags.is_static()))
    return "it has another type or is static in one version only, so it was not compared";
  if (is_withdrawn(was.flags, now->flags) ||
      (is_exported(was.flags) && !was.flags.is_final() && now->flags.is_final()))
    return "it became less accessible or final, so its users outside the version may fail";
  return unknown_flags(was.flags, now->flags, kOfField);
}

std::string_view method_reason(AccessFlags was, AccessFlags now, const classfile::ClassFile& in) {
  if (is_withdrawn(was, now) || (is_exported(was) && !was.is_abstract() && now.is_abstract()))
    return "it became less accessible or abstract, so its callers outside the version may fail";
  if (is_exported(was) && !was.is_final() && now.is_final() && !now.is_static() &&
      is_extensible(in))
    return "it became final, so its overrides outside the version fail";
  return unknown_flags(was, now, kOfMethod);
}

/// No code is compiled against both a model and the class that it is compared with.
std::vector<MemberName> exported_methods(const ClassFiles& files, const std::string& of) {
  const classfile::ClassFile* was = files.before->file(of);
  const bool is_model = std::ranges::any_of(
      files.renamed, [&](const auto& names) { return names.second == classfile::top_level(of); });
  std::vector<MemberName> all;
  if (was == nullptr || files.after->file(of) == nullptr || is_model) return all;
  for (const classfile::Method& m : was->methods)
    if (is_exported(m.flags) && is_exposed(files, member_of(*was, m)))
      all.push_back(member_of(*was, m));
  return all;
}

/// The method throws only type variables of its own that nothing else mentions. javac infers RuntimeException for these
/// [jls, 18.4].
bool throws_only_inferred(const classfile::Method& m) {
  const std::string_view signature = m.signature.value_or("");
  const std::size_t clause = signature.find('^');
  if (clause == std::string_view::npos) return false;
  const auto variables = classfile::Signatures(signature).variables();
  for (classfile::Signatures text(signature.substr(clause)); text.skip('^');) {
    const auto thrown = text.next();
    if (!thrown || !thrown->is_variable || signature.find("T" + thrown->name + ";") < clause ||
        std::ranges::none_of(variables, [&](const auto& variable) {
          return variable.first == thrown->name &&
                 analysis::is_among(variable.second.name,
                                    "java/lang/Exception java/lang/Throwable");
        }))
      return false;
  }
  return true;
}

std::string_view parameters_in(std::string_view descriptor) {
  return descriptor.substr(0, descriptor.find(')'));
}

}  // namespace

std::vector<OpenDeclaration> retyped_results(const ClassFiles& files, const std::string& of) {
  std::vector<OpenDeclaration> all;
  for (const MemberName& was : exported_methods(files, of)) {
    const auto has_other_result = [&](const classfile::Klass* k) {
      return k->file != nullptr && std::ranges::any_of(k->file->methods, [&](const auto& m) {
               return m.name == was.name &&
                      parameters_in(m.descriptor) == parameters_in(was.descriptor);
             });
    };
    if (!files.after->hierarchy.method(of, was.name, was.descriptor) &&
        std::ranges::any_of(files.after->hierarchy.above_of(of), has_other_result))
      all.push_back({shown_method(files, was),
                     "its result type changed, so its compiled callers outside the version fail"});
  }
  return all;
}

std::vector<OpenDeclaration> new_checked_exceptions(const ClassFiles& files,
                                                    const std::string& of) {
  std::vector<OpenDeclaration> all;
  for (const MemberName& method : exported_methods(files, of)) {
    const auto now = files.after->hierarchy.method(of, method.name, method.descriptor);
    if (!now || throws_only_inferred(*now->method) ||
        (method.name == "main" && now->method->flags.is_static() &&
         method.descriptor == "([Ljava/lang/String;)V"))
      continue;
    std::vector<std::string_view> known = files.before->declared(method)->exceptions;
    known.insert(known.end(), {"java/lang/RuntimeException", "java/lang/Error"});
    for (const std::string_view thrown : now->method->exceptions)
      if (std::ranges::none_of(known, [&](std::string_view above) {
            return thrown == above ||
                   files.after->hierarchy.is_below(std::string(thrown), std::string(above));
          }))
        all.push_back({shown_method(files, method),
                       fmt::format("it now declares the checked exception {}, so its callers "
                                   "outside the version may not compile",
                                   classfile::java_name(thrown))});
  }
  return all;
}

bool is_exposed(const ClassFiles& files, const MemberName& member) {
  const auto is_public = [&](const std::string& name) {
    const classfile::ClassFile* file = files.before->file(name);
    return file != nullptr && file->flags.is_public();
  };
  if (is_public(member.owner)) return true;
  // Serialization needs a constructor that no code calls.
  if (member.name == "<init>")
    return files.before->hierarchy.is_below(member.owner, "java/io/Externalizable");
  return member.name == "main" || std::ranges::any_of(files.subtypes(member.owner), is_public) ||
         !overridden_in(*files.before, member).empty();
}

std::vector<OpenDeclaration> open_declarations(const ClassFiles& files, const std::string& of) {
  std::vector<OpenDeclaration> all;
  const classfile::ClassFile *was = files.before->file(of), *now = files.after->file(of);
  if (was == nullptr) return all;
  const std::string name = classfile::java_name(of);
  if (const std::string_view why = class_reason(*was, now); !why.empty())
    all.push_back({name, std::string(why)});
  if (now == nullptr) return all;
  const auto flags_of = [&](const auto& member) {
    const unsigned idle = is_exposed(files, member_of(*was, member)) ? 0 : kPublic | kProtected;
    return AccessFlags{static_cast<std::uint16_t>(member.flags.bits & ~idle)};
  };
  for (classfile::Field f : was->fields) {
    f.flags = flags_of(f);
    if (const std::string_view why = field_reason(f, *now); !why.empty() && is_nameable(*was))
      all.push_back({fmt::format("{}.{}", name, f.name), std::string(why), is_exported(f.flags)});
  }
  for (const classfile::Method& m : was->methods) {
    const MemberName method{of, std::string(m.name), std::string(m.descriptor)};
    if (const classfile::Method* other = files.after->declared(method))
      if (const std::string_view why = method_reason(flags_of(m), other->flags, *was); !why.empty())
        all.push_back({shown_method(files, method), std::string(why)});
  }
  return all;
}

}  // namespace heapsum::equiv
