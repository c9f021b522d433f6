// SPDX-License-Identifier: Apache-2.0
#include "initializer_reach.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

#include "callbacks.hpp"
#include "callers.hpp"

namespace heapsum::equiv {

namespace {

using classfile::Instruction;
using classfile::Opcode;

/// Such a class returns only what it was given or has allocated. It loads no class, and has no registry.
bool is_closed_class(const classfile::FieldType& type) {
  const std::string_view name = type.class_name, package = name.substr(0, name.rfind('/') + 1);
  constexpr auto kEndings = std::to_array<std::string_view>(
      {"/Arrays", "/Collections", "/Collection", "List", "Set", "Map", "Deque", "Queue", "/Pattern",
       "/Objects", "/Iterator"});
  return is_inert_type(type) || package == "java/math/" || name == "java/lang/Math" ||
         (name.starts_with("java/util/") && !name.starts_with("java/util/Enum") &&
          std::ranges::any_of(kEndings,
                              [&](std::string_view ending) { return name.ends_with(ending); }));
}

bool is_root_class(std::string_view name) {
  return name == classfile::kObject || name == classfile::kEnum || name == "java/lang/Record";
}

/// The method of a closed class calls no method of an element.
bool only_moves_elements(std::string_view owner, const classfile::MethodRef& ref) {
  constexpr auto kOfLists = std::to_array<std::string_view>(
      {"<init>", "add", "addAll", "copyOf", "get", "iterator", "of", "set", "size"});
  if (owner.ends_with("List")) return std::ranges::count(kOfLists, ref.name) > 0;
  if (is_root_class(owner))
    return ref.name == "<init>" || ref.name == "name" || ref.name == "ordinal";
  return ref.name == "asList" || ref.name.starts_with("unmodifiable") ||
         ref.name.starts_with("singleton") ||
         (ref.name == "requireNonNull" &&
          ref.descriptor.find("Supplier") == std::string_view::npos);
}

class InitializerReach {
 public:
  InitializerReach(JavaVersion& version, const std::string& of) : version_(version), class_(of) {}

  std::optional<std::set<MemberName>> methods() && {
    constexpr std::size_t kMostMethods = 300;
    reach({class_, "<clinit>", "()V"});
    while (!pending_.empty()) {
      for (const MemberName& m : std::exchange(pending_, {}))
        if (reached_.size() > kMostMethods || !follow(m)) return {};
      for (const std::string& receiver : allocated_) dispatch_on(receiver);
    }
    return std::move(reached_);
  }

 private:
  void reach(const MemberName& m) {
    if (version_.declared(m) != nullptr && reached_.insert(m).second) pending_.push_back(m);
  }

  /// Returns false if the method does something that the analysis does not cover, as the next four functions do.
  bool follow(const MemberName& method) {
    const classfile::ClassFile& file = *version_.file(method.owner);
    const classfile::Method& m = *version_.declared(method);
    if (!m.code) return m.flags.is_abstract();
    CallOperands operands(file, m);
    return std::ranges::all_of(m.code->instructions, [&](const Instruction& i) {
      if (i.opcode == Opcode::invokedynamic) return operands.is_inert_concatenation(i);
      if (is_call(i.opcode)) return follow_call(called(file, i), i, operands);
      if (i.opcode == Opcode::new_)
        return allocate(
            std::string(classfile::constant_of<classfile::ClassConstant>(file, i).name));
      return !is_within(i.opcode, Opcode::getstatic, Opcode::putstatic) ||
             follow_static(field_of(file, i), i.opcode);
    });
  }

  bool follow_static(const classfile::FieldRef& ref, Opcode opcode) {
    if (is_closed_class(ref.owner.type)) return true;
    const auto place = version_.hierarchy.field(ref);
    if (!place) return false;
    initialize(place->owner->name);
    // The initializer of a supertype may have set a field that is not final.
    return opcode == Opcode::putstatic || is_inert_type(ref.type) ||
           (place->owner->name == class_ && place->field->flags.is_final());
  }

  bool follow_call(const classfile::MethodRef& ref, const Instruction& i, CallOperands& operands) {
    if (ref.owner.type.is_array()) return ref.name == "clone";
    if (classfile::is_of_the_runtime(ref.owner.name))
      return follow_jdk(std::string(ref.owner.name), ref, i, operands);
    const auto place = version_.hierarchy.method(ref);
    if (!place) return false;
    const std::string& owner = place->owner->name;
    if (classfile::is_of_the_runtime(owner)) return follow_jdk(owner, ref, i, operands);
    initialize(owner);
    reach({owner, std::string(ref.name), std::string(ref.descriptor)});
    if (i.opcode == Opcode::invokestatic || ref.name == "<init>") return true;
    dispatched_.emplace(ref.name, ref.descriptor);
    is_called_back_ |= version_.hierarchy.is_of_object(ref.name, ref.descriptor);
    return true;
  }

  bool follow_jdk(const std::string& owner, const classfile::MethodRef& ref, const Instruction& i,
                  CallOperands& operands) {
    if (owner == "java/lang/Class") return ref.name == "desiredAssertionStatus";
    if (ref.name == "<init>" &&
        version_.hierarchy.is_below(owner, std::string(classfile::kThrowable)))
      return operands.are_inert(i);
    const bool is_by_inert_key = owner.ends_with("Map") &&
                                 (ref.name == "put" || ref.name == "get") &&
                                 operands.has_inert_key(i);
    is_called_back_ |=
        !only_moves_elements(owner, ref) && !is_by_inert_key && !operands.are_inert(i);
    return is_closed_class(ref.owner.type) ||
           (is_root_class(owner) && i.opcode != Opcode::invokestatic);
  }

  bool allocate(const std::string& name) {
    if (classfile::is_of_the_runtime(name)) return true;
    allocated_.insert(name);
    for (const char* container : {"java/util/Collection", "java/util/Map"})
      is_called_back_ |= version_.hierarchy.is_below(name, container);
    return std::ranges::none_of(version_.hierarchy.above_of(name), &classfile::Klass::missing);
  }

  void initialize(const std::string& name) {
    for (const classfile::Klass* k : version_.hierarchy.above_of(name))
      if (!classfile::is_of_the_runtime(k->name) &&
          (k->is_interface() || !version_.hierarchy.is_below(class_, k->name)))
        reach({k->name, "<clinit>", "()V"});
  }

  void dispatch_on(const std::string& receiver) {
    for (const classfile::Klass* k : version_.hierarchy.above_of(receiver)) {
      if (k->file == nullptr || classfile::is_of_the_runtime(k->name)) continue;
      for (const classfile::Method& m : k->file->methods) {
        const std::string name(m.name), descriptor(m.descriptor);
        if (dispatched_.contains({m.name, m.descriptor}) ||
            (is_called_back_ &&
             std::ranges::any_of(overridden_in(version_, {receiver, name, descriptor}),
                                 classfile::is_of_the_runtime)))
          reach({k->name, name, descriptor});
      }
    }
  }

  JavaVersion& version_;
  const std::string& class_;
  std::set<MemberName> reached_{};
  std::vector<MemberName> pending_{};
  std::set<std::string> allocated_{};                                     // classes of the program
  std::set<std::pair<std::string_view, std::string_view>> dispatched_{};  // names and descriptors
  bool is_called_back_ = false;  // the JDK may call any method that it knows on these objects
};

}  // namespace

std::optional<std::set<MemberName>> run_by_initializer(JavaVersion& version,
                                                       const std::string& of) {
  return InitializerReach(version, of).methods();
}

}  // namespace heapsum::equiv
