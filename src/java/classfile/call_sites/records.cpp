// SPDX-License-Identifier: Apache-2.0
// What the runtime makes up for records: equals, hashCode and toString of all components.
#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include <heapsum/classfile/call_sites/assembler.hpp>

namespace heapsum::classfile {

namespace {

const std::string kStringBuilder = "java/lang/StringBuilder", kObjectsClass = "java/util/Objects";
const std::string kRecord = "java/lang/Record";
const FieldType kReference{TypeKind::reference, 0, kObject};

/// The class that compares or hashes a value; empty for what is an int.
std::string helper(const FieldType& type) {
  if (type.is_reference()) return kObjectsClass;
  switch (type.kind) {
    case TypeKind::long_: return "java/lang/Long";
    case TypeKind::float_: return "java/lang/Float";
    case TypeKind::double_: return "java/lang/Double";
    default: return {};
  }
}

/// The call site is one of the three methods, and all its handles are fields of the record.
bool is_right(const LambdaSite& at) {
  const std::string of = "(L" + std::string(at.in.name) + ";";
  const std::string wanted = at.site.name == "equals"     ? of + "Ljava/lang/Object;)Z"
                             : at.site.name == "hashCode" ? of + ")I"
                             : at.site.name == "toString" ? of + ")Ljava/lang/String;"
                                                          : "";
  if (at.site.descriptor != wanted) return false;
  const auto& arguments = at.in.bootstrap_methods[at.site.bootstrap_method].arguments;
  return std::ranges::all_of(arguments, [&](PoolIndex i) {
    const auto* getter = std::get_if<MethodHandle>(&at.in.pool[i]);
    if (getter == nullptr) return true;
    const auto* field = std::get_if<FieldRef>(&at.in.pool[getter->reference]);
    return field != nullptr && field->owner.name == at.in.name;
  });
}

bool is_value(const FieldRef& component) {
  constexpr auto kValues = std::to_array<std::string_view>(
      {"Z", "B", "C", "S", "I", "J", "Ljava/lang/String;", "Ljava/lang/Integer;",
       "Ljava/lang/Long;", "Ljava/lang/Character;"});
  return std::ranges::count(kValues, component.descriptor) > 0;
}

/// The method only hands its parameters to a call site of its name.
bool is_generated(const ClassFile& in, std::string_view name, std::string_view descriptor) {
  return std::ranges::any_of(in.methods, [&](const Method& m) {
    if (m.name != name || m.descriptor != descriptor || !m.code ||
        m.code->instructions.size() != m.type->parameters.size() + 3)
      return false;
    const Instruction& call = m.code->instructions[m.type->parameters.size() + 1];
    return call.opcode == Opcode::invokedynamic &&
           in.pool.get<InvokeDynamic>(std::get<PoolOperand>(call.operand).constant).name == name;
  });
}

class RecordMaker {
 public:
  explicit RecordMaker(const LambdaSite& at) : at_(at), code_(at) {
    for (const PoolIndex i : at.in.bootstrap_methods[at.site.bootstrap_method].arguments)
      if (const auto* getter = std::get_if<MethodHandle>(&at.in.pool[i]))
        components_.push_back(at.in.pool.get<FieldRef>(getter->reference));
  }

  std::unique_ptr<MadeClass> run() {
    if (at_.site.name == "equals")
      equals();
    else if (at_.site.name == "hashCode")
      hash();
    else
      text();
    return code_.finish_as_function(3);
  }

 private:
  void get(const FieldRef& component, std::uint16_t of) {
    code_.load(kReference, of);
    code_.op(Opcode::getfield, pool_.add(component));
  }

  void number(std::int32_t n) { code_.op(Opcode::sipush, Immediate{n}); }

  /// The jump that is taken where the component is another.
  std::size_t differs(const FieldRef& component) {
    get(component, 0);
    get(component, 2);
    const std::string by = helper(component.type), type = descriptor_of(component.type);
    if (by.empty()) return code_.jump(Opcode::if_icmpne);
    if (by == kObjectsClass) {
      code_.call(Opcode::invokestatic, by, "equals", "(Ljava/lang/Object;Ljava/lang/Object;)Z");
      return code_.jump(Opcode::ifeq);
    }
    code_.call(Opcode::invokestatic, by, "compare", "(" + type + type + ")I");
    return code_.jump(Opcode::ifne);
  }

  /// Equality of such records is one formula, and hash tables rely on it (src/java/models, Record_Key.java).
  [[nodiscard]] bool has_only_values() const {
    return at_.in.super_name == kRecord && std::ranges::all_of(components_, is_value) &&
           is_generated(at_.in, "equals", "(Ljava/lang/Object;)Z") &&
           is_generated(at_.in, "hashCode", "()I");
  }

  void and_equal(const FieldRef& component) {
    get(component, 0);
    get(component, 2);
    std::string type(component.type.is_reference() ? "Ljava/lang/Object;" : component.descriptor);
    if (type == "B" || type == "C" || type == "S") type = "I";
    code_.call(Opcode::invokestatic, kRecord, "andEqual", "(Z" + type + type + ")Z");
  }

  void equals() {
    const auto record = pool_.class_of(std::string(at_.in.name));
    std::vector<std::size_t> differ;
    code_.load(kReference, 1);
    code_.op(Opcode:: instanceof, record);
    differ.push_back(code_.jump(Opcode::ifeq));
    code_.load(kReference, 1);
    code_.op(Opcode::checkcast, record);
    code_.op(Opcode::astore, Local{2});
    if (has_only_values()) {
      number(1);
      for (const FieldRef& c : components_) and_equal(c);
    } else {
      // The JDK starts at the last component, which decides whose `equals` runs.
      for (const FieldRef& c : std::views::reverse(components_)) differ.push_back(differs(c));
      number(1);
    }
    code_.op(Opcode::ireturn);
    for (const std::size_t jump : differ) code_.land(jump);
    number(0);
    code_.op(Opcode::ireturn);
  }

  void hash() {
    if (has_only_values()) {
      code_.load(kReference, 0);
      code_.call(Opcode::invokestatic, kRecord, "markAsValue", "(Ljava/lang/Record;)V");
    }
    number(0);
    for (const FieldRef& c : components_) {
      number(31);
      code_.op(Opcode::imul);
      get(c, 0);
      const bool is_boolean = !c.type.is_array() && c.type.kind == TypeKind::boolean;
      const std::string by = is_boolean ? "java/lang/Boolean" : helper(c.type);
      const std::string type = c.type.is_reference() ? "Ljava/lang/Object;" : descriptor_of(c.type);
      if (!by.empty()) code_.call(Opcode::invokestatic, by, "hashCode", "(" + type + ")I");
      code_.op(Opcode::iadd);
    }
    code_.op(Opcode::ireturn);
  }

  void append(const std::string& type) {
    code_.call(Opcode::invokevirtual, kStringBuilder, "append",
               "(" + type + ")L" + kStringBuilder + ";");
  }
  void append_text(const std::string& what) {
    code_.op(Opcode::ldc, pool_.add(StringConstant{pool_.text(what)}));
    append("Ljava/lang/String;");
  }

  /// "Point[x=1, y=2]"
  void text() {
    const auto nested = std::ranges::find(at_.in.inner_classes, at_.in.name, &InnerClass::inner);
    const std::string name(nested != at_.in.inner_classes.end()
                               ? nested->name.value_or("")
                               : at_.in.name.substr(at_.in.name.rfind('/') + 1));
    code_.op(Opcode::new_, pool_.class_of(kStringBuilder));
    code_.op(Opcode::dup);
    code_.call(Opcode::invokespecial, kStringBuilder, "<init>", "()V");
    std::string before = name + "[";
    for (const FieldRef& c : components_) {
      append_text(before + std::string(c.name) + "=");
      before = ", ";
      get(c, 0);
      const std::string type = descriptor_of(c.type);
      append(type == "B" || type == "S" ? "I" : type.size() == 1 ? type : "Ljava/lang/Object;");
    }
    append_text(components_.empty() ? before + "]" : "]");
    code_.call(Opcode::invokevirtual, kStringBuilder, "toString", "()Ljava/lang/String;");
    code_.op(Opcode::areturn);
  }

  const LambdaSite& at_;
  SiteAssembler code_;
  Pool& pool_ = code_.pool();
  std::vector<FieldRef> components_{};
};

}  // namespace

std::unique_ptr<MadeClass> record_method(const LambdaSite& at) {
  return is_right(at) ? RecordMaker(at).run() : nullptr;
}

}  // namespace heapsum::classfile
