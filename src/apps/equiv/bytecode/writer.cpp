// SPDX-License-Identifier: Apache-2.0
#include "writer.hpp"

#include <algorithm>
#include <limits>

#include <heapsum/base/match.hpp>

namespace heapsum::equiv {

namespace {

using classfile::Code;
using classfile::Instruction;
using classfile::Opcode;
using classfile::Pc;

constexpr std::size_t kLongestCode = 0xffff;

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
class Assembler {
 public:
  Assembler(const Code& code, Pool& pool)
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

  [[nodiscard]] bool fits() const { return fits_ && bytes_.size() <= kLongestCode; }

  /// Returns the instructions and the handlers.
  std::string executable() {
    std::vector<std::string> handlers;
    handlers.reserve(code_.handlers.size());
    for (const classfile::ExceptionHandler& h : code_.handlers)
      handlers.push_back(u2(address(h.start_pc)) + u2(address(h.end_pc)) +
                         u2(address(h.handler_pc)) +
                         u2(h.catch_type ? pool_.class_named(*h.catch_type) : 0));
    return big_endian(bytes_.size(), 4) + bytes_ + table(handlers);
  }

  std::string attribute() {
    std::vector<std::string> lines, variables, signatures;
    for (const classfile::LineNumber& l : code_.line_numbers)
      if (address(l.start_pc) < bytes_.size())
        lines.push_back(u2(address(l.start_pc)) + u2(l.line));
    for (const classfile::LocalVariable& v : code_.local_variables)
      variables.push_back(variable(v, v.name, v.descriptor));
    for (const classfile::LocalSignature& v : code_.local_signatures)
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

  [[nodiscard]] std::string lookup(const classfile::Switch& s) const {
    std::string all = opcode_byte(Opcode::lookupswitch) + std::string(3 - bytes_.size() % 4, '\0') +
                      s4(offset(s.otherwise)) + big_endian(s.cases.size(), 4);
    for (const classfile::SwitchCase& c : s.cases) all += s4(c.key) + s4(offset(c.target));
    return all;
  }

  [[nodiscard]] std::string with_constant(Opcode op, std::size_t constant) const {
    std::string all = opcode_byte(op == Opcode::ldc ? Opcode::ldc_w : op) + u2(constant);
    if (op == Opcode::invokeinterface) all += u1(pool_.argument_slots(constant)) + u1(0);
    if (op == Opcode::invokedynamic) all += u2(0);
    return all;
  }

  std::string encoded(const Instruction& i) {
    using namespace classfile;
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
            [&](classfile::NewArray a) { return op + u1(4 + static_cast<std::size_t>(a.element)); },
            [&](MultiNewArray a) { return op + u2(a.type.index()) + u1(a.dimensions); }},
        i.operand);
  }

  const Code& code_;
  Pool& pool_;
  std::vector<std::size_t> at_;
  std::string bytes_{};
  bool fits_ = true;
};

void shift_labels(Code& code, std::size_t by) {
  const auto shift = [&](Pc& pc) { pc = static_cast<Pc>(pc + by); };
  for (Instruction& i : code.instructions) {
    shift(i.pc);
    if (auto* jump = std::get_if<classfile::Branch>(&i.operand)) shift(jump->target);
    if (auto* jump = std::get_if<classfile::Switch>(&i.operand)) {
      shift(jump->otherwise);
      for (classfile::SwitchCase& c : jump->cases) shift(c.target);
    }
  }
  for (classfile::ExceptionHandler& h : code.handlers) {
    shift(h.start_pc);
    shift(h.handler_pc);
    h.end_pc += static_cast<std::uint32_t>(by);
  }
  for (classfile::LineNumber& l : code.line_numbers) shift(l.start_pc);
  for (classfile::LocalVariable& v : code.local_variables) shift(v.start_pc);
  for (classfile::LocalSignature& v : code.local_signatures) shift(v.start_pc);
}

template <typename T>
void append(std::vector<T>& to, const std::vector<T>& more) {
  to.insert(to.end(), more.begin(), more.end());
}

std::string signature_attribute(const std::optional<std::string_view>& signature, Pool& pool) {
  return signature ? pool.attribute("Signature", u2(pool.utf8(*signature))) : "";
}

std::string member_head(const auto& member, Pool& pool) {
  const std::string named = u2(member.flags) + u2(pool.utf8(member.name));
  return named + u2(pool.utf8(member.descriptor));
}

std::string class_attributes(const classfile::ClassFile& head, Pool& pool) {
  std::vector<std::string> inner, permitted;
  for (const classfile::InnerClass& c : head.inner_classes) {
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

/// Returns the offset from the instruction for ints to that for the type, as loads and returns are ordered.
unsigned typed(const classfile::FieldType& type) {
  using classfile::TypeKind;
  if (type.is_reference()) return 4;
  if (type.kind == TypeKind::double_) return 3;
  if (type.kind == TypeKind::float_) return 2;
  return type.kind == TypeKind::long_ ? 1 : 0;
}

}  // namespace

WrittenClass plain_class(std::string_view name, unsigned flags) {
  constexpr std::uint16_t kJava8 = 52;
  WrittenClass c;
  c.head.major_version = kJava8;
  c.head.flags.bits = static_cast<std::uint16_t>(flags);
  c.head.name = name;
  c.head.super_name = "java/lang/Object";
  return c;
}

std::optional<std::string> bytes_of(const WrittenClass& c, Pool& pool) {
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
      Assembler assembler(*m.code, pool);
      if (!assembler.fits()) return {};
      code = assembler.attribute();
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

Code imported(Code code, const Origin& from, Pool& pool) {
  for (Instruction& i : code.instructions) {
    if (auto* c = std::get_if<classfile::PoolOperand>(&i.operand))
      c->constant = classfile::PoolIndex(pool.copy(from, c->constant));
    if (auto* array = std::get_if<classfile::MultiNewArray>(&i.operand))
      array->type = classfile::PoolIndex(pool.copy(from, array->type));
  }
  return code;
}

bool is_same_code(const Code& a, const Code& b, Pool& pool) {
  Assembler first(a, pool), second(b, pool);
  return first.fits() && !pool.is_too_large() && first.executable() == second.executable();
}

std::optional<Code> switched(Code before, Code after, Pool& pool) {
  constexpr Pc kPrologue = 2;
  const std::size_t middle = kPrologue + before.length, length = middle + after.length;
  if (length > kLongestCode) return {};
  // The parameters keep one name in both halves, which is the old one if it is known.
  const auto is_parameter = [](const auto& v) { return v.start_pc == 0; };
  Code& naming = before.local_variables.empty() ? after : before;
  Code all{
      std::max({before.max_stack, after.max_stack, std::uint16_t{1}}),
      std::max(before.max_locals, after.max_locals),
      static_cast<std::uint32_t>(length),
      {{0, Opcode::getstatic, classfile::PoolOperand{classfile::PoolIndex(pool.field(kSwitch))}},
       {1, Opcode::ifne, classfile::Branch{static_cast<Pc>(middle)}}},
      {},
      {},
      {}};
  std::ranges::copy_if(naming.local_variables, std::back_inserter(all.local_variables),
                       is_parameter);
  for (classfile::LocalVariable& v : all.local_variables)
    v.length = static_cast<std::uint16_t>(length);
  if (!naming.line_numbers.empty()) all.line_numbers.push_back({0, naming.line_numbers[0].line});
  for (Code* half : {&before, &after}) {
    std::erase_if(half->local_variables, is_parameter);
    shift_labels(*half, half == &before ? kPrologue : middle);
    append(all.instructions, half->instructions);
    append(all.handlers, half->handlers);
    append(all.line_numbers, half->line_numbers);
    append(all.local_variables, half->local_variables);
    append(all.local_signatures, half->local_signatures);
  }
  return all;
}

void StraightCode::add(Opcode opcode, classfile::Operand operand) {
  code_.instructions.push_back({static_cast<Pc>(code_.length++), opcode, std::move(operand)});
}

void StraightCode::add(Opcode opcode, std::size_t constant) {
  add(opcode, classfile::PoolOperand{classfile::PoolIndex(constant)});
}

void StraightCode::load_next(const classfile::FieldType& type) {
  add(static_cast<Opcode>(static_cast<unsigned>(Opcode::iload) + typed(type)),
      classfile::Local{code_.max_locals});
  code_.max_locals = static_cast<std::uint16_t>(code_.max_locals + type.slots());
}

void StraightCode::drop(const std::optional<classfile::FieldType>& type) {
  if (type) add(type->slots() == 2 ? Opcode::pop2 : Opcode::pop);
}

void StraightCode::give_back(const std::optional<classfile::FieldType>& type) {
  add(type ? static_cast<Opcode>(static_cast<unsigned>(Opcode::ireturn) + typed(*type))
           : Opcode::return_);
}

void StraightCode::name_next(std::string_view name, std::string_view descriptor) {
  code_.local_variables.push_back(
      {0, std::numeric_limits<std::uint16_t>::max(), name, descriptor, {}, code_.max_locals});
}

Code StraightCode::code() const {
  constexpr unsigned kBeyondArguments = 4;  // a receiver, its copy and a wide result
  Code all = code_;
  all.max_stack = static_cast<std::uint16_t>(all.max_locals + kBeyondArguments);
  return all;
}

Code forwarding(const MemberName& to, Opcode call, std::size_t constant) {
  const auto type = classfile::parse_method_descriptor(to.descriptor);
  StraightCode code;
  if (call != Opcode::invokestatic) code.load_next({classfile::TypeKind::reference, 0, to.owner});
  for (const classfile::FieldType& parameter : type->parameters) code.load_next(parameter);
  code.add(call, constant);
  code.give_back(type->returns);
  return code.code();
}

}  // namespace heapsum::equiv
