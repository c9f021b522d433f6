// SPDX-License-Identifier: Apache-2.0
// What the runtime makes up for a switch on patterns (Java 21): a method of the value and of the first case to try, which gives the
// number of the first case that fits; -1 for null, and the number of all cases where none does.
#include <algorithm>
#include <optional>
#include <utility>

#include <heapsum/classfile/call_sites/assembler.hpp>

namespace heapsum::classfile {

namespace {

class SwitchMaker {
 public:
  explicit SwitchMaker(const LambdaSite& at) : at_(at), code_(at) {}

  std::unique_ptr<MadeClass> run() {
    load_value();
    misses_.push_back(code_.jump(Opcode::ifnonnull));
    answer(-1);
    std::int32_t number = 0;
    for (const PoolIndex label : at_.in.bootstrap_methods[at_.site.bootstrap_method].arguments) {
      code_.load({TypeKind::int_, 0, {}}, 1);
      push(number);
      misses_.push_back(code_.jump(Opcode::if_icmpgt));
      if (!test(at_.in.pool[label])) return nullptr;
      answer(number++);
    }
    answer(number);
    return code_.finish_as_function(2);
  }

 private:
  [[nodiscard]] const FieldType& type() const { return at_.site.type->parameters[0]; }
  void load_value() { code_.load(type(), 0); }
  void constant(Opcode opcode, Constant c) { code_.op(opcode, pool_.add(std::move(c))); }
  void push(std::int32_t n) { constant(Opcode::ldc, IntegerConstant{n}); }

  /// Ends a case; the next begins where it has missed.
  void answer(std::int32_t number) {
    push(number);
    code_.op(Opcode::ireturn);
    for (const std::size_t miss : std::exchange(misses_, {})) code_.land(miss);
  }

  /// False: there is no such label.
  bool test(const Constant& label) {
    if (const auto* of = std::get_if<ClassConstant>(&label))
      return misses_.push_back(unless_instance(std::string(of->name))), true;
    if (const auto* n = std::get_if<IntegerConstant>(&label)) return is_number(n->value), true;
    if (const auto* text = std::get_if<StringConstant>(&label))
      return at_.site.name == "enumSwitch" ? is_constant(std::string(type().class_name), text->text)
                                           : (is_text(*text), true);
    // A constant of an enum among classes: EnumDesc.of(ClassDesc.of("p.E"), "A").
    const auto* of = std::get_if<StringConstant>(argument(argument(&label, 1), 1));
    const auto* name = std::get_if<StringConstant>(argument(&label, 2));
    return of != nullptr && name != nullptr && is_constant(std::string(of->text), name->text);
  }

  /// Of the method that makes a constant; null: there is none.
  const Constant* argument(const Constant* of, std::size_t i) const {
    const auto* made = std::get_if<Dynamic>(of);
    if (made == nullptr) return nullptr;
    const auto& all = at_.in.bootstrap_methods[made->bootstrap_method].arguments;
    return i < all.size() ? &at_.in.pool[all[i]] : nullptr;
  }

  std::size_t unless_instance(const std::string& of) {
    load_value();
    code_.op(Opcode:: instanceof, pool_.class_of(of));
    return code_.jump(Opcode::ifeq);
  }

  void is_text(const StringConstant& text) {
    constant(Opcode::ldc, text);
    load_value();
    code_.call(Opcode::invokevirtual, std::string(kString), "equals", "(Ljava/lang/Object;)Z");
    misses_.push_back(code_.jump(Opcode::ifeq));
  }

  /// The value is an Integer, a Short, a Byte or a Character, and the hash of each of these is its number.
  void is_number(std::int32_t n) {
    load_value();
    code_.call(Opcode::invokevirtual, std::string(kObject), "hashCode", "()I");
    push(n);
    misses_.push_back(code_.jump(Opcode::if_icmpne));
  }

  /// The cast makes an enum of the input the constant that it stands for. False: `of` is no name of a class.
  bool is_constant(std::string of, std::string_view name) {
    std::ranges::replace(of, '.', '/');
    if (!parse_field_descriptor("L" + of + ";")) return false;
    misses_.push_back(unless_instance(of));
    load_value();
    code_.op(Opcode::checkcast, pool_.class_of(of));
    code_.op(Opcode::getstatic, PoolOperand{pool_.field(of, std::string(name), "L" + of + ";")});
    misses_.push_back(code_.jump(Opcode::if_acmpne));
    return true;
  }

  const LambdaSite& at_;
  SiteAssembler code_;
  Pool& pool_ = code_.pool();
  std::vector<std::size_t> misses_{};  // jumps to the next case
};

}  // namespace

std::unique_ptr<MadeClass> switch_method(const LambdaSite& at) {
  const auto& parameters = at.site.type->parameters;
  if (parameters.size() != 2 || !parameters[0].is_reference() || parameters[1].is_array() ||
      !at.site.descriptor.ends_with("I)I"))
    return nullptr;
  return SwitchMaker(at).run();
}

}  // namespace heapsum::classfile
