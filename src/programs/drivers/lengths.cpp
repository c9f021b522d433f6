// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/lengths.hpp>

#include <algorithm>
#include <array>
#include <optional>
#include <span>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::programs {

namespace {

using classfile::Opcode;

constexpr std::int64_t kLongestNamed = 300;
constexpr std::size_t kMostMethodsRead = 40;
constexpr auto kComparing =
    std::to_array<std::string_view>({"equals", "equalsIgnoreCase", "contentEquals", "startsWith",
                                     "endsWith", "contains", "indexOf"});

void add_length(std::int64_t constant, Lengths& all) {
  if (constant >= 0 && constant <= kLongestNamed)
    all.insert(static_cast<std::uint32_t>(constant) + 1);
}

class LengthReader {
 public:
  LengthReader(const classfile::ClassFile& file, const classfile::Code& code)
      : file_(file), code_(code.instructions) {}

  Lengths read() && {
    for (std::size_t at = 1; at < code_.size(); ++at) {
      const classfile::Instruction& i = code_[at];
      if (family(i.opcode) == Opcode::istore && is_length(at - 1))
        variables_.insert(std::get<classfile::Local>(i.operand).index);
      if (classfile::is_within(i.opcode, Opcode::if_icmpeq, Opcode::if_icmple) && at > 1) {
        if (is_length(at - 2)) add_constant(at - 1);
        if (is_length(at - 1)) add_constant(before_loads(at - 2));
      }
      if (classfile::is_call(i.opcode) && std::ranges::count(kComparing, called(file_, i).name) > 0)
        add_literal(before_loads(at - 1));
    }
    return std::move(found_);
  }

 private:
  [[nodiscard]] bool is_length(std::size_t at) const {
    const classfile::Instruction& i = code_[at];
    if (family(i.opcode) == Opcode::iload)
      return variables_.contains(std::get<classfile::Local>(i.operand).index);
    if (!classfile::is_call(i.opcode)) return i.opcode == Opcode::arraylength;
    return called(file_, i).name == "length" || called(file_, i).name == "size";
  }

  /// Steps back over an operand such as `this.name`.
  [[nodiscard]] std::size_t before_loads(std::size_t at) const {
    while (at > 0 &&
           (family(code_[at].opcode) == Opcode::aload || code_[at].opcode == Opcode::getfield))
      --at;
    return at;
  }

  void add_constant(std::size_t at) {
    if (const auto* number = std::get_if<classfile::Immediate>(&code_[at].operand))
      add_length(number->value, found_);
  }

  void add_literal(std::size_t at) {
    if (const auto* operand = std::get_if<classfile::PoolOperand>(&code_[at].operand))
      if (const auto* literal =
              std::get_if<classfile::StringConstant>(&file_.pool[operand->constant]))
        add_length(std::ssize(literal->text), found_);
  }

  const classfile::ClassFile& file_;
  std::span<const classfile::Instruction> code_;
  std::set<std::uint16_t> variables_{};  // that were assigned a length
  Lengths found_{};
};

}  // namespace

Lengths lengths_in(classfile::ClassPath& classes, const std::string& owner,
                   const std::string& method) {
  classfile::Hierarchy hierarchy(classes,
                                 [](std::string_view) { return std::optional<std::string>(); });
  std::vector<classfile::MethodPlace> methods;
  for (const classfile::Klass* k : hierarchy.above_of(owner))
    if (k->file != nullptr && methods.empty())
      for (const classfile::Method& m : k->file->methods)
        if (m.name == method || std::string(m.name).append(m.descriptor) == method)
          methods.push_back({k, &m});
  Lengths all;
  for (std::size_t n = 0; n < std::min(methods.size(), kMostMethodsRead); ++n) {
    const auto [k, m] = methods[n];
    if (!m->code) continue;
    all.merge(LengthReader(*k->file, *m->code).read());
    for (const classfile::Instruction& i : m->code->instructions) {
      if (!classfile::is_call(i.opcode)) continue;
      const classfile::MethodRef& ref = called(*k->file, i);
      if (ref.owner.type.is_array() || classfile::is_of_the_runtime(ref.owner.name)) continue;
      const auto callee = hierarchy.method(ref);
      if (callee &&
          std::ranges::count(methods, callee->method, &classfile::MethodPlace::method) == 0)
        methods.push_back(*callee);
    }
  }
  return all;
}

Lengths lengths_in(const syntax::Program& program) {
  Lengths all;
  const auto add = [&](const auto* comparison) {
    if (comparison == nullptr) return;
    for (const auto& [a, b] : {std::pair(comparison->left, comparison->right),
                               std::pair(comparison->right, comparison->left)}) {
      const auto* read = std::get_if<syntax::ReadField>(&program[a].node);
      const auto* number = std::get_if<syntax::Integer>(&program[b].node);
      if (read != nullptr && read->field == "length" && number != nullptr)
        add_length(number->value, all);
    }
  };
  for (const syntax::Expr& e : program.exprs) {
    add(std::get_if<syntax::Compare>(&e.node));
    add(std::get_if<syntax::Equal>(&e.node));
  }
  return all;
}

Lengths lengths_in(const Target& target, JavaSubject* java) {
  if (java == nullptr || !target.java) return lengths_in(target.program);
  return lengths_in(java->classes(), target.java->entry_owner,
                    target.java->entry_method + target.java->entry_descriptor);
}

}  // namespace heapsum::programs
