// SPDX-License-Identifier: Apache-2.0
// Writes the Java that applies a law to its parameters, which `check` then takes as symbolic objects.
#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>

#include "members.hpp"

namespace heapsum::drivers {

namespace {

std::string source_name(const ValueType& type) {
  const std::string descriptor = type.descriptor();
  std::string name =
      java_name(classfile::parse_field_descriptor(descriptor).value_or(classfile::FieldType{}));
  std::ranges::replace(name, '$', '.');
  return name;
}

bool is_immutable_value(const ValueType& type) {
  return type.dimensions == 0 && (type.is_primitive || type.name == classfile::kString);
}

std::string bits_of(const std::string& value, const ValueType& type) {
  if (type.name == "F") return "java.lang.Float.floatToRawIntBits(" + value + ")";
  if (type.name == "D") return "java.lang.Double.doubleToRawLongBits(" + value + ")";
  return type.name == "Z" ? "(" + value + " ? 1 : 0)" : value;
}

/// All fields of an object and of its parts, as access paths such as ".from.east".
struct Fields {
  std::vector<std::pair<std::string, ValueType>> values{};
  std::vector<std::string> assignable{};
  std::vector<std::pair<std::string, ValueType>> objects{};  // it comes first, with the empty path

  /// Returns false if some state cannot be read.
  bool add(Api& api, const ValueType& type, const std::string& path, const std::string& package) {
    constexpr std::ptrdiff_t kDeepestPart = 2;
    if (!is_immutable_value(type)) objects.emplace_back(path, type);
    if (is_immutable_value(type) || (type.is_primitive && type.dimensions == 1)) {
      values.emplace_back(path, type);
      return true;
    }
    if (!is_program_class(type) || !api.is_named(type.name, package) ||
        api.find(type.name)->flags.is_abstract() || std::ranges::count(path, '.') > kDeepestPart)
      return false;
    return std::ranges::all_of(accessors_of(api, type.name, package), [&](const auto& member) {
      if (!member) return false;
      const ValueType of = erased_type(member->type());
      if (is_immutable_value(of) && member->field != nullptr && !member->field->flags.is_final())
        assignable.push_back(path + "." + member->text());
      return add(api, of, path + "." + member->text(), package);
    });
  }

  /// Returns the condition that two objects have one state. All numbers are in one test, which forks no path.
  [[nodiscard]] std::string alike(const std::string& a, const std::string& b) const {
    std::string numbers = "0L", others;
    for (const auto& [path, type] : values) {
      if (type.is_primitive && type.dimensions == 0)
        numbers += fmt::format(" | {} ^ {}", bits_of(a + path, type), bits_of(b + path, type));
      else
        others += fmt::format(" && java.util.{0}.equals({1}{3}, {2}{3})",
                              type.dimensions > 0 ? "Arrays" : "Objects", a, b, path);
    }
    return fmt::format("(({}) == 0{})", numbers, others);
  }
};

class AliasProof {
 public:
  AliasProof(Api& api, const LawCase& law)
      : api_(api), proof_{law}, c_(*api.find(law.owner)), m_(*declared_method(c_, law.method)) {}

  LawProof of(const AliasPair& pair) && {
    const std::string part = pair.part ? "." + pair.part->text() : "";
    proof_.detail =
        fmt::format("{} = {}{}", operand_name(pair.second), operand_name(pair.first), part);
    const Fields fields = declare(pair.type, {"aliased", "first", "second", "untouched"});
    std::vector<std::string> aliased, separate;
    for (const ValueType& type : operands_of(api_, c_, m_)) {
      const std::size_t n = aliased.size();
      std::vector<std::string> both{fmt::format("x{}", n), fmt::format("y{}", n)};
      if (n == pair.first)
        both = {"aliased", "first"};
      else if (n == pair.second)
        both = {"aliased" + part, "second" + part};
      else if (is_immutable_value(type))
        both.pop_back();
      if (n != pair.first && n != pair.second) declare(type, both);
      aliased.push_back(both.front());
      separate.push_back(both.back());
    }
    proof_.parameters = fmt::format("{}", fmt::join(parameters_, ", "));
    proof_.body += fmt::format(
        "{}{} {} assert heapsumlaws.AliasLaw.holds({}, {}, {}, {});", equalities_, call(aliased),
        call(separate), fields.alike("first", "untouched"), fields.alike("second", "untouched"),
        fields.alike("aliased", "first"), fields.alike("aliased", "second"));
    return std::move(proof_);
  }

 private:
  [[nodiscard]] std::string operand_name(std::size_t n) const {
    const std::size_t number = m_.flags.is_static() ? n + 1 : n;
    return number == 0 ? "this" : fmt::format("argument {}", number);
  }

  /// Adds parameters that are equal copies. An assignment spares the solver an equation.
  Fields declare(const ValueType& type, const std::vector<std::string>& names) {
    Fields fields;
    if (!fields.add(api_, type, "", package_of(c_.name)))
      proof_.obstacle = fmt::format(
          "equal copies of {} cannot be stated, because fields and plain getters do not show its "
          "whole state",
          source_name(type));
    proof_.has_parts |= fields.objects.size() > 1;
    for (const std::string& name : names) {
      parameters_.push_back(source_name(type) + " " + name);
      for (const auto& [path, of] : fields.objects) separate(name + path, of);
      if (name == names[0]) continue;
      for (const std::string& path : fields.assignable)
        equalities_ += fmt::format("{0}{2} = {1}{2}; ", name, names[0], path);
      if (fields.assignable.size() < fields.values.size())
        equalities_ += fmt::format("if (!{}) return; ", fields.alike(name, names[0]));
    }
    return fields;
  }

  /// The object has exactly this class, and is none of the earlier ones.
  void separate(const std::string& object, const ValueType& type) {
    proof_.body += fmt::format("if ({} == null) return; ", object);
    if (const classfile::ClassFile* c = is_program_class(type) ? api_.find(type.name) : nullptr;
        c != nullptr && !c->flags.is_final())
      proof_.body +=
          fmt::format("if ({}.getClass() != {}.class) return; ", object, source_name(type));
    std::vector<std::string>& earlier = objects_[type.descriptor()];
    for (const std::string& other : earlier)
      proof_.body += fmt::format("if ({} == {}) return; ", object, other);
    earlier.push_back(object);
  }

  [[nodiscard]] std::string call(std::vector<std::string> operands) const {
    const std::string on = m_.flags.is_static() ? source_name({proof_.of.owner}) : operands[0];
    if (!m_.flags.is_static()) operands.erase(operands.begin());
    for (std::size_t n = 0; n < operands.size(); ++n)
      operands[n].insert(0, "(" + source_name(erased_type(m_.type->parameters[n])) + ") ");
    return fmt::format("{}.{}({});", on, m_.name, fmt::join(operands, ", "));
  }

  Api& api_;
  LawProof proof_;
  const classfile::ClassFile& c_;
  const classfile::Method& m_;
  std::vector<std::string> parameters_{};
  std::string equalities_{};
  std::map<std::string, std::vector<std::string>> objects_{};  // by type
};

/// Returns the widest comparable supertype that the class's package can name, apart from those of the JDK.
std::string widest_comparable(Api& api, const std::string& of) {
  classfile::Hierarchy& hierarchy = api.hierarchy();
  std::string widest = of;
  for (const classfile::Klass* k : hierarchy.above_of(of))
    if (!classfile::is_of_the_runtime(k->name) && hierarchy.is_below(widest, k->name) &&
        hierarchy.is_below(k->name, "java/lang/Comparable") &&
        api.is_named(k->name, package_of(of)))
      widest = k->name;
  return widest;
}

LawProof order_proof(Api& api, const LawCase& law, const std::string& clause) {
  const classfile::ClassFile& c = *api.find(law.owner);
  const classfile::Method& m = *declared_method(c, law.method);
  const auto type = compared_type(c, m, law.constant);
  LawProof proof{law, clause};
  const bool has_third = clause == "transitive";
  const auto named = [&](const ValueType& of) {
    if (!of.is_primitive && !api.is_named(of.name, package_of(law.owner)))
      proof.obstacle = source_name(of) + " is not accessible";
    return source_name(of);
  };
  // A natural order also relates the class to the other objects of its comparable supertype.
  const std::string widest = type ? law.owner : widest_comparable(api, law.owner);
  proof.parameters = fmt::format(
      fmt::runtime(has_third ? "{0} first, {0} second, {0} third" : "{0} first, {0} second"),
      named(type.value_or(ValueType{widest})));
  std::string order = source_name({law.owner}) + "." + law.member();
  if (type && !m.flags.is_static()) {
    order = "order";
    proof.parameters += ", " + named({law.owner}) + " order";
  } else if (type && law.constant.empty()) {
    std::vector<std::string> arguments;
    for (const classfile::FieldType& parameter : m.type->parameters)
      proof.parameters += fmt::format(", {} {}", named(erased_type(parameter)),
                                      arguments.emplace_back(fmt::format("x{}", arguments.size())));
    order += fmt::format("({})", fmt::join(arguments, ", "));
  }
  if (widest != law.owner)
    proof.body = fmt::format(
        "if (!(first instanceof {0} || second instanceof {0} || {1} instanceof {0})) return; ",
        named({law.owner}), has_third ? "third" : "first");
  proof.body += fmt::format(
      "try {{ if (first != null && second != null && {1} != null) heapsumlaws.OrderLaw.{0}first, "
      "second, {1}); }} "
      "catch ({2} one) {{ if (one.get().equals(\"{3}\")) throw one; }}",
      type ? "by(" + order + ", " : "natural(", has_third ? "third" : "first", kBrokenLaw, clause);
  return proof;
}

/// Returns the farthest superclass that the class's package can name, apart from those of the language; empty if there is none.
std::string top_superclass(Api& api, const std::string& of) {
  std::string top;
  std::set<std::string> seen;
  for (const classfile::ClassFile* c = api.find(of); c != nullptr && c->super_name;) {
    const std::string name(*c->super_name);
    if (name.starts_with("java/lang/") || !seen.insert(name).second) break;
    if (api.is_named(name, package_of(of))) top = name;
    c = api.find(name);
  }
  return top;
}

LawProof equality_proof(Api& api, const LawCase& law, const char* method) {
  const classfile::Method* hash = declared_method(*api.find(law.owner), "hashCode()I");
  const bool has_cache = hash != nullptr && hash->code &&
                         std::ranges::count(hash->code->instructions, classfile::Opcode::putfield,
                                            &classfile::Instruction::opcode) > 0;
  std::string body = fmt::format(
      "if (first == null || second == null) return; heapsumlaws.EqualsLaw.{}(first, second);",
      method);
  // A superclass's equals may accept an object of this class, which has to agree with that.
  if (const std::string top = top_superclass(api, law.owner); !top.empty())
    body += fmt::format(
        " if (second instanceof {} && !(second instanceof {})) heapsumlaws.EqualsLaw.{}(second, "
        "first);",
        source_name({top}), source_name({law.owner}), method);
  return {.of = law,
          .parameters = source_name({law.owner}) + " first, java.lang.Object second",
          .body = std::move(body),
          .has_cache = has_cache};
}

std::vector<LawProof> alias_proofs(Api& api, const LawCase& law) {
  const classfile::ClassFile& c = *api.find(law.owner);
  std::vector<LawProof> all;
  for (const AliasPair& pair : alias_pairs(api, c, *declared_method(c, law.method)))
    all.push_back(AliasProof(api, law).of(pair));
  return all;
}

}  // namespace

std::vector<LawProof> proofs_of(Api& api, const LawCase& law) {
  switch (law.law) {
    case Law::hash: return {equality_proof(api, law, "hashes")};
    case Law::symmetry: return {equality_proof(api, law, "symmetry")};
    case Law::order:
      return {order_proof(api, law, "antisymmetric"), order_proof(api, law, "transitive")};
    case Law::alias: return alias_proofs(api, law);
    case Law::copy:
    case Law::collection:
    case Law::container:
    case Law::checker: break;
  }
  return {};
}

}  // namespace heapsum::drivers
