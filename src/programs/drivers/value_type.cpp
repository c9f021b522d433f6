// SPDX-License-Identifier: Apache-2.0
#include "value_type.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace heapsum::programs {

namespace {

/// Reads types from the front of a signature. A malformed one gives types without meaning, and ends.
class TypeReader {
 public:
  /// `declarations` are the signatures that declare the type variables.
  TypeReader(std::string_view text, std::string declarations)
      : text_(text), declarations_(std::move(declarations)) {}

  [[nodiscard]] bool is_before(char end) const { return !text_.empty() && text_[0] != end; }

  ValueType next(unsigned depth = 0) {
    constexpr unsigned kDeepest = 8;
    ValueType type;
    if (depth > kDeepest) text_ = {};
    if (skip('*')) return type;
    if (!skip('+')) skip('-');
    while (skip('[')) ++type.dimensions;
    if (skip('T')) {
      type.name = bound_of(until(";"));
    } else if (skip('L')) {
      type.name = until("<;");
      while (is_before(';'))
        if (skip('<')) {
          while (is_before('>')) type.arguments.push_back(next(depth + 1));
          skip('>');
        } else {
          until("<;");
        }
    } else {
      const auto base = classfile::parse_field_descriptor(text_.substr(0, 1));
      text_.remove_prefix(std::min<std::size_t>(1, text_.size()));
      if (base) type.name = classfile::java_name(*base);
      type.is_primitive = base.has_value();
      return type;
    }
    skip(';');
    return type;
  }

 private:
  bool skip(char c) {
    if (!text_.starts_with(c)) return false;
    text_.remove_prefix(1);
    return true;
  }
  std::string until(std::string_view ends) {
    const std::string_view word = text_.substr(0, text_.find_first_of(ends));
    text_.remove_prefix(word.size());
    return std::string(word);
  }
  [[nodiscard]] std::string bound_of(const std::string& variable) const {
    for (const char* before : {"<", ";"})
      for (const char* after : {":L", "::L"}) {
        const std::string head = before + variable + after;
        const std::size_t at = declarations_.find(head);
        if (at == std::string::npos) continue;
        const std::string rest = declarations_.substr(at + head.size());
        return rest.substr(0, rest.find_first_of("<;"));
      }
    return ValueType{}.name;
  }

  std::string_view text_;
  std::string declarations_;
};

}  // namespace

ValueType erased_type(const classfile::FieldType& type) {
  if (type.kind == classfile::TypeKind::reference)
    return {std::string(type.class_name), type.dimensions};
  return {classfile::java_name(classfile::FieldType{type.kind, 0, {}}), type.dimensions, true};
}

std::vector<ValueType> parameter_types(const classfile::ClassFile& c, const classfile::Method& m) {
  const std::string_view signature = m.signature.value_or("(");
  TypeReader reader(signature.substr(signature.find('(') + 1),
                    std::string(signature) + std::string(c.signature.value_or("")));
  std::vector<ValueType> generic;
  while (reader.is_before(')')) generic.push_back(reader.next());
  std::vector<ValueType> all;
  for (std::size_t i = 0; i < m.type->parameters.size(); ++i) {
    all.push_back(erased_type(m.type->parameters[i]));
    if (generic.size() == m.type->parameters.size()) all.back().arguments = generic[i].arguments;
  }
  return all;
}

ValueType field_type(const classfile::ClassFile& c, const classfile::Field& f) {
  ValueType type = erased_type(f.type);
  if (f.signature)
    type.arguments =
        TypeReader(*f.signature, std::string(c.signature.value_or(""))).next().arguments;
  return type;
}

}  // namespace heapsum::programs
