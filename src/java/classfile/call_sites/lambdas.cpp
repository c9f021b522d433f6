// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/call_sites/lambdas.hpp>

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/classfile/call_sites/assembler.hpp>

namespace heapsum::classfile {

namespace {

constexpr AccessFlags kPublicSynthetic{0x1001};
constexpr FieldType kThis{TypeKind::reference, 0, kObject};

class Maker {
 public:
  Maker(const LambdaSite& at, const LambdaTypes& types)
      : at_(at), types_(types), code_(at), captured_(at.site.type->parameters) {}

  std::unique_ptr<MadeClass> run() {
    ClassFile& c = code_.file();
    c.flags = kPublicSynthetic;
    c.interfaces.push_back(at_.site.type->returns->class_name);
    c.interfaces.insert(c.interfaces.end(), types_.interfaces.begin(), types_.interfaces.end());
    add_constructor();
    for (const MethodTypeConstant* declared : types_.declared) add_method(*declared);
    return code_.finish_at_site();
  }

 private:
  /// It stores each captured value in a field.
  void add_constructor() {
    Pool& pool = code_.pool();
    std::string descriptor = "(";
    std::uint16_t local = 1;
    for (const FieldType& type : captured_) {
      const std::string name = fmt::format("captured{}", fields_.size()), of = descriptor_of(type);
      code_.file().fields.push_back({{}, pool.text(name), pool.text(of), type, {}});
      code_.load(kThis, 0);
      code_.load(type, local);
      code_.op(Opcode::putfield, fields_.emplace_back(pool.field(at_.name, name, of)));
      local = static_cast<std::uint16_t>(local + type.slots());
      descriptor += of;
    }
    code_.give_back({});
    const auto type = std::make_shared<MethodDescriptor>(MethodDescriptor{captured_, {}});
    code_.end_method({kPublicSynthetic, "<init>", pool.text(descriptor + ")V"), type, {}}, local);
  }

  [[nodiscard]] Opcode call() const {
    switch (types_.handle->kind) {
      case ReferenceKind::invoke_static: return Opcode::invokestatic;
      case ReferenceKind::invoke_interface: return Opcode::invokeinterface;
      case ReferenceKind::invoke_virtual: return Opcode::invokevirtual;
      default: return Opcode::invokespecial;
    }
  }

  /// Implements the interface's method of this type: as the source instantiates it, then as the target wants it.
  void add_method(const MethodTypeConstant& declared) {
    const MethodDescriptor& instantiated = *types_.instantiated;
    const MethodRef& target = *types_.target;
    const std::vector<FieldType>& want = types_.wanted;
    const bool makes = types_.handle->kind == ReferenceKind::new_invoke_special;
    if (makes) {
      code_.op(Opcode::new_, code_.pool().class_of(std::string(target.owner.name)));
      code_.op(Opcode::dup);
    }
    std::size_t next = 0;
    for (std::size_t i = 0; i < captured_.size(); ++i) {
      code_.load(kThis, 0);
      code_.op(Opcode::getfield, fields_[i]);
      code_.adapt(captured_[i], want[next++]);
    }
    std::uint16_t local = 1;
    for (std::size_t i = 0; i < declared.type->parameters.size(); ++i) {
      const FieldType& parameter = declared.type->parameters[i];
      code_.load(parameter, local);
      local = static_cast<std::uint16_t>(local + parameter.slots());
      code_.adapt(parameter, instantiated.parameters[i]);
      code_.adapt(instantiated.parameters[i], want[next++]);
    }
    code_.call(call(), std::string(target.owner.name), std::string(target.name),
               std::string(target.descriptor));
    finish(types_.given, instantiated, *declared.type);
    code_.end_method({kPublicSynthetic, at_.site.name, declared.descriptor, declared.type, {}},
                     local);
  }

  void finish(const std::optional<FieldType>& given, const MethodDescriptor& instantiated,
              const MethodDescriptor& declared) {
    if (given && !declared.returns) code_.op(given->slots() == 2 ? Opcode::pop2 : Opcode::pop);
    if (given && declared.returns) {
      code_.adapt(*given, *instantiated.returns);
      code_.adapt(*instantiated.returns, *declared.returns);
    }
    code_.give_back(declared.returns);
  }

  const LambdaSite& at_;
  const LambdaTypes& types_;
  SiteAssembler code_;
  const std::vector<FieldType>& captured_;
  std::vector<PoolIndex> fields_{};  // by captured value
};

}  // namespace

std::ptrdiff_t index_in(const ClassFile& file, const Method& method) {
  const Method* first = file.methods.data();
  if (!std::less{}(&method, first) && std::less{}(&method, first + file.methods.size()))
    return &method - first;
  const auto is_original = [&](const Method& m) {
    return m.name == method.name && m.descriptor == method.descriptor;
  };
  return std::ranges::find_if(file.methods, is_original) - file.methods.begin();
}

LambdaSite lambda_site(const ClassFile& file, const Method& method, const Instruction& i) {
  return {file, constant_of<InvokeDynamic>(file, i),
          fmt::format("{}$$Lambda${}${}", file.name, index_in(file, method), i.pc),
          method.code->line_of(i.pc).value_or(0)};
}

const Klass* lambda_klass(Hierarchy& hierarchy, const LambdaSite& at) {
  if (const Klass* known = hierarchy.made(at.name)) return known;
  const auto types = lambda_types(at);
  const auto* right = std::get_if<LambdaTypes>(&types);
  return right == nullptr ? nullptr : &hierarchy.add(Maker(at, *right).run());
}

}  // namespace heapsum::classfile
