// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/call_sites/assembler.hpp>

#include <array>
#include <memory>
#include <utility>

#include <fmt/format.h>

namespace heapsum::classfile {

namespace {

struct Wrapper {
  std::string_view name, value;  // of the class, of its method
  char letter;
};

// By TypeKind.
constexpr std::array<Wrapper, 8> kWrappers{{{"java/lang/Boolean", "booleanValue", 'Z'},
                                            {"java/lang/Character", "charValue", 'C'},
                                            {"java/lang/Float", "floatValue", 'F'},
                                            {"java/lang/Double", "doubleValue", 'D'},
                                            {"java/lang/Byte", "byteValue", 'B'},
                                            {"java/lang/Short", "shortValue", 'S'},
                                            {"java/lang/Integer", "intValue", 'I'},
                                            {"java/lang/Long", "longValue", 'J'}}};

const Wrapper& wrapper(TypeKind kind) { return kWrappers[static_cast<std::size_t>(kind)]; }

std::optional<TypeKind> wrapped(std::string_view name) {
  for (std::size_t i = 0; i < kWrappers.size(); ++i)
    if (kWrappers[i].name == name) return static_cast<TypeKind>(i);
  return {};
}

}  // namespace

std::string name_in_box(std::string_view box) {
  if (box == "java/lang/Void") return "void";
  const auto kind = wrapped(box);
  return kind ? java_name(FieldType{*kind, 0, {}}) : "";
}

bool can_adapt(const FieldType& from, const FieldType& to) {
  if (to.is_reference()) return true;
  const TypeKind kind =
      from.is_reference() ? wrapped(from.class_name).value_or(to.kind) : from.kind;
  const bool is_boolean = kind == TypeKind::boolean, to_boolean = to.kind == TypeKind::boolean;
  const unsigned a = family_of({kind, 0, {}}), b = family_of(to);
  // int, long, float, double is the order in which they widen.
  const bool widens = a == b || a == 0 || (a == 1 && b > 1) || (a == 2 && b == 3);
  return is_boolean == to_boolean && widens;
}

SiteAssembler::SiteAssembler(const LambdaSite& at) : Assembler(at.name, 0), at_(at) {
  file().major_version = at.in.major_version;
  file().source_file = at.in.source_file;
}

void SiteAssembler::widen(TypeKind from, TypeKind to) {
  const FieldType source{from, 0, {}}, target{to, 0, {}};
  const unsigned a = family_of(source), b = family_of(target);
  if (a == 0 && b > 0) op(std::array{Opcode::i2l, Opcode::i2f, Opcode::i2d}[b - 1]);
  if (a == 1 && b > 1) op(b == 2 ? Opcode::l2f : Opcode::l2d);
  if (a == 2 && b == 3) op(Opcode::f2d);
}

void SiteAssembler::cast(const FieldType& to) {
  const std::string name = name_of(to);
  if (name != kObject) op(Opcode::checkcast, pool().class_of(name));
}

void SiteAssembler::adapt(const FieldType& from, const FieldType& to) {
  if (from.is_reference() && to.is_reference()) {
    if (from != to) cast(to);
  } else if (from.is_reference()) {
    const TypeKind kind = wrapped(from.class_name).value_or(to.kind);
    const Wrapper& w = wrapper(kind);
    if (from.class_name != w.name) cast({TypeKind::reference, 0, w.name});
    call(Opcode::invokevirtual, std::string(w.name), std::string(w.value),
         fmt::format("(){}", w.letter));
    widen(kind, to.kind);
  } else if (to.is_reference()) {
    const Wrapper& w = wrapper(from.kind);
    call(Opcode::invokestatic, std::string(w.name), "valueOf",
         fmt::format("({})L{};", w.letter, w.name));
  } else {
    widen(from.kind, to.kind);
  }
}

std::unique_ptr<MadeClass> SiteAssembler::finish_at_site() {
  for (Method& m : file().methods) m.code->line_numbers.push_back({0, at_.line});
  return finish();
}

std::unique_ptr<MadeClass> SiteAssembler::finish_as_function(std::uint16_t locals) {
  file().flags.bits = flag::kAbstract;
  end_method({{flag::kStatic}, at_.site.name, at_.site.descriptor, at_.site.type, {}}, locals);
  return finish_at_site();
}

}  // namespace heapsum::classfile
