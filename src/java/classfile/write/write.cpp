// SPDX-License-Identifier: Apache-2.0
#include <heapsum/classfile/write.hpp>

#include <algorithm>

#include <heapsum/base/match.hpp>

namespace heapsum::classfile {

namespace {

std::string u1(std::size_t number) { return big_endian(number, 1); }
std::string s4(std::int64_t number) { return big_endian(static_cast<std::uint64_t>(number), 4); }
std::string opcode_byte(Opcode op) { return u1(static_cast<std::size_t>(op)); }

/// A count and the items, of which empty ones are left out.
std::string table(const std::vector<std::string>& items) {
  std::string all = u2(items.size() - static_cast<std::size_t>(std::ranges::count(items, "")));
  for (const std::string& item : items) all += item;
  return all;
}

/// Lays the instructions out. Their sizes do not depend on where jumps lead, so two passes settle the addresses.
class CodeLayout {
 public:
  CodeLayout(const Code& code, ConstantTable& pool)
      : code_(code), pool_(pool), at_(code.instructions.size() + 1) {
    for (int pass = 0; pass < 2; ++pass) {
      bytes_.clear();
      fits_ = true;
      for (std::size_t n = 0; n < code.instructions.size(); ++n) {
        at_[n] = bytes_.size();
        bytes_ += encoded(code.instructions[n]);
      }
      at_.back() = bytes_.size();
    }
  }

  [[nodiscard]] bool fits() const { return fits_ && bytes_.size() <= kMostCodeBytes; }

  /// Returns the instructions and the handlers.
  std::string executable() {
    std::vector<std::string> handlers;
    handlers.reserve(code_.handlers.size());
    for (const ExceptionHandler& h : code_.handlers)
      handlers.push_back(u2(address(h.start_pc)) + u2(address(h.end_pc)) +
                         u2(address(h.handler_pc)) +
                         u2(h.catch_type ? pool_.class_named(*h.catch_type) : 0));
    return big_endian(bytes_.size(), 4) + bytes_ + table(handlers);
  }

  std::string attribute() {
    std::vector<std::string> lines, variables, signatures;
    for (const LineNumber& l : code_.line_numbers)
      if (address(l.start_pc) < bytes_.size())
        lines.push_back(u2(address(l.start_pc)) + u2(l.line));
    for (const LocalVariable& v : code_.local_variables)
      variables.push_back(variable(v, v.name, v.descriptor));
    for (const LocalSignature& v : code_.local_signatures)
      signatures.push_back(variable(v, "typed", v.signature));
    std::string content = u2(code_.max_stack) + u2(code_.max_locals) + executable();
    content += table({pool_.attribute("LineNumberTable", table(lines)),
                      pool_.attribute("LocalVariableTable", table(variables)),
                      pool_.attribute("LocalVariableTypeTable", table(signatures))});
    return pool_.attribute("Code", content);
  }

 private:
  [[nodiscard]] std::size_t address(std::size_t label) const {
    const auto next = std::ranges::lower_bound(
        code_.instructions, label, {}, [](const Instruction& i) { return std::size_t{i.pc}; });
    return at_[static_cast<std::size_t>(next - code_.instructions.begin())];
  }
  [[nodiscard]] std::int64_t offset(Pc target) const {
    return static_cast<std::int64_t>(address(target)) - static_cast<std::int64_t>(bytes_.size());
  }

  std::string variable(const auto& v, std::string_view name, std::string_view type) {
    const std::size_t begin = address(v.start_pc),
                      end = address(std::size_t{v.start_pc} + v.length);
    if (begin == bytes_.size()) return {};
    const std::string named = u2(begin) + u2(end - begin) + u2(pool_.utf8(name));
    return named + u2(pool_.utf8(type)) + u2(v.index);
  }

  std::string branch(Opcode op, Pc target) {
    if (op == Opcode::goto_w || op == Opcode::jsr_w) return s4(offset(target));
    fits_ &= offset(target) == static_cast<std::int16_t>(offset(target));
    return s4(offset(target)).substr(2);
  }

  [[nodiscard]] std::string lookup(const Switch& s) const {
    std::string all = opcode_byte(Opcode::lookupswitch) + std::string(3 - bytes_.size() % 4, '\0') +
                      s4(offset(s.otherwise)) + big_endian(s.cases.size(), 4);
    for (const SwitchCase& c : s.cases) all += s4(c.key) + s4(offset(c.target));
    return all;
  }

  [[nodiscard]] std::string with_constant(Opcode op, std::size_t constant) const {
    std::string all = opcode_byte(op == Opcode::ldc ? Opcode::ldc_w : op) + u2(constant);
    if (op == Opcode::invokeinterface) all += u1(pool_.argument_slots(constant)) + u1(0);
    if (op == Opcode::invokedynamic) all += u2(0);
    return all;
  }

  std::string encoded(const Instruction& i) {
    const std::string op = opcode_byte(i.opcode), wide = opcode_byte(Opcode::wide);
    return std::visit(
        match{
            [&](NoOperand) { return std::string(op); },
            [&](Immediate n) {
              const std::size_t bytes = i.opcode == Opcode::bipush   ? 1
                                        : i.opcode == Opcode::sipush ? 2
                                                                     : 0;
              return op + s4(n.value).substr(4 - bytes);
            },
            [&](Local l) {
              const std::string general = opcode_byte(family(i.opcode));
              if (general != op) return std::string(op);
              return l.index > 0xff ? wide + op + u2(l.index) : op + u1(l.index);
            },
            [&](Increment l) { return wide + op + u2(l.index) + s4(l.by).substr(2); },
            [&](Branch b) { return op + branch(i.opcode, b.target); },
            [&](const Switch& s) { return lookup(s); },
            [&](PoolOperand c) { return with_constant(i.opcode, c.constant.index()); },
            // TypeKind has the order of the array types, which begin with 4 [jvms, 6.5, newarray].
            [&](NewArray a) { return op + u1(4 + static_cast<std::size_t>(a.element)); },
            [&](MultiNewArray a) { return op + u2(a.type.index()) + u1(a.dimensions); }},
        i.operand);
  }

  const Code& code_;
  ConstantTable& pool_;
  std::vector<std::size_t> at_;
  std::string bytes_{};
  bool fits_ = true;
};

std::string signature_attribute(const std::optional<std::string_view>& signature,
                                ConstantTable& pool) {
  return signature ? pool.attribute("Signature", u2(pool.utf8(*signature))) : "";
}

std::string member_head(const auto& member, ConstantTable& pool) {
  const std::string named = u2(member.flags) + u2(pool.utf8(member.name));
  return named + u2(pool.utf8(member.descriptor));
}

std::string class_attributes(const ClassFile& head, ConstantTable& pool) {
  std::vector<std::string> inner, permitted;
  for (const InnerClass& c : head.inner_classes) {
    std::string& entry = inner.emplace_back(u2(pool.class_named(c.inner)));
    entry += u2(c.outer ? pool.class_named(*c.outer) : 0);
    entry += u2(c.name ? pool.utf8(*c.name) : 0) + u2(c.flags.bits);
  }
  for (const std::string_view name : head.permitted_subclasses)
    permitted.push_back(u2(pool.class_named(name)));
  return table(
      {head.source_file ? pool.attribute("SourceFile", u2(pool.utf8(*head.source_file))) : "",
       inner.empty() ? "" : pool.attribute("InnerClasses", table(inner)),
       permitted.empty() ? "" : pool.attribute("PermittedSubclasses", table(permitted)),
       signature_attribute(head.signature, pool), pool.bootstrap_methods()});
}

}  // namespace

std::optional<std::string> bytes_of(const WrittenClass& c, ConstantTable& pool) {
  std::vector<std::string> interfaces, fields, methods;
  for (const std::string_view name : c.head.interfaces)
    interfaces.push_back(u2(pool.class_named(name)));
  for (const WrittenField& f : c.fields) {
    std::string& bytes = fields.emplace_back(member_head(f, pool));
    bytes += table({f.value ? pool.attribute("ConstantValue", u2(*f.value)) : "",
                    signature_attribute(f.signature, pool)});
  }
  for (const WrittenMethod& m : c.methods) {
    std::string code;
    if (m.code) {
      CodeLayout layout(*m.code, pool);
      if (!layout.fits()) return {};
      code = layout.attribute();
    }
    std::string& bytes = methods.emplace_back(member_head(m, pool));
    bytes += table({code, signature_attribute(m.signature, pool)});
  }
  std::string body = u2(c.head.flags.bits) + u2(pool.class_named(c.head.name));
  body += u2(c.head.super_name ? pool.class_named(*c.head.super_name) : 0);
  body += table(interfaces) + table(fields) + table(methods) + class_attributes(c.head, pool);
  if (pool.is_too_large()) return {};
  return big_endian(0xcafebabe, 4) + u2(0) + u2(c.head.major_version) + pool.bytes() + body;
}

std::optional<std::string> bytes_of(const ClassFile& c) {
  ConstantTable pool;
  WrittenClass all{c};
  for (const Field& f : c.fields) {
    all.fields.push_back(
        {f.flags.bits, std::string(f.name), std::string(f.descriptor), {}, f.signature});
    if (f.constant_value) all.fields.back().value = pool.copy({c}, *f.constant_value);
  }
  for (const Method& m : c.methods) {
    all.methods.push_back(
        {m.flags.bits, std::string(m.name), std::string(m.descriptor), {}, m.signature});
    if (m.code) all.methods.back().code = imported(*m.code, {c}, pool);
  }
  return bytes_of(all, pool);
}

Code imported(Code code, const ConstantSource& from, ConstantTable& pool) {
  for (Instruction& i : code.instructions) {
    if (auto* c = std::get_if<PoolOperand>(&i.operand))
      c->constant = PoolIndex(pool.copy(from, c->constant));
    if (auto* array = std::get_if<MultiNewArray>(&i.operand))
      array->type = PoolIndex(pool.copy(from, array->type));
  }
  return code;
}

bool is_same_code(const Code& a, const Code& b, ConstantTable& pool) {
  CodeLayout first(a, pool), second(b, pool);
  return first.fits() && !pool.is_too_large() && first.executable() == second.executable();
}

}  // namespace heapsum::classfile
