// SPDX-License-Identifier: Apache-2.0
#include "annotation_reader.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <heapsum/classfile/annotations.hpp>

namespace heapsum::classfile {

namespace {

class AnnotationReader {
 public:
  AnnotationReader(Bytes content, const Lookup& lookup)
      : at_(content, 0, trouble_), lookup_(lookup) {}

  /// Returns the elements of the annotations.
  std::vector<ParameterElement> of_parameters(Method& into) {
    const std::size_t parameters = at_.u1("number of parameters");
    for (parameter_ = 0; parameter_ < parameters; ++parameter_)
      for (std::size_t left = at_.count(4, "annotations"); left > 0; --left)
        named_.push_back({parameter_, annotation(0)});
    if (trouble_.any()) return {};
    std::ranges::copy(named_, std::back_inserter(into.parameter_annotations));
    return std::move(all_);
  }

  void of_method(Method& into) {
    for (std::size_t left = at_.count(4, "annotations"); left > 0; --left)
      named_.push_back({kWholeMethod, annotation(0)});
    if (!trouble_.any()) into.parameter_annotations.append_range(named_);
  }

  void of_types(Method& into) {
    constexpr std::uint8_t kParameter = 0x16;
    for (std::size_t left = at_.count(6, "annotations"); left > 0 && !trouble_.any(); --left) {
      const std::uint8_t target = at_.u1("target of an annotation");
      if (target == kParameter)
        parameter_ = at_.u1("index of a parameter");
      else
        at_.take(target_size(target), "target of an annotation");
      const std::size_t steps = at_.u1("length of a type path");
      at_.take(2 * steps, "a type path");
      const std::string_view of = annotation(0);
      if (target == kParameter && steps == 0) named_.push_back({parameter_, of});
    }
    if (!trouble_.any()) std::ranges::copy(named_, std::back_inserter(into.parameter_annotations));
  }

  void exceptions(Method& into) {
    for (std::size_t left = at_.count(2, "exceptions"); left > 0; --left)
      into.exceptions.push_back(lookup_.class_name(at_, "the class of an exception"));
    if (trouble_.any()) into.exceptions.clear();
  }

 private:
  static constexpr unsigned kDeepest = 16;  // values in values

  /// In bytes, for the other targets that a method has: a type parameter, its bound, a thrown type, result and receiver.
  static std::size_t target_size(std::uint8_t target) {
    if (target == 0x01) return 1;
    return target == 0x12 || target == 0x17 ? 2 : 0;
  }

  /// Returns the descriptor of its class.
  std::string_view annotation(unsigned depth) {
    const std::string_view of = lookup_.text(at_, "the type of an annotation").text;
    for (std::size_t left = at_.count(5, "elements"); left > 0 && !trouble_.any(); --left) {
      const std::string_view name = lookup_.text(at_, "the name of an element").text;
      const auto constant = value(depth);
      if (constant && depth == 0 && constant->index() < lookup_.pool().size())
        all_.push_back({parameter_, of, name, *constant});
    }
    return of;
  }

  /// Where it is a number or a text.
  std::optional<PoolIndex> value(unsigned depth) {
    if (depth > kDeepest) at_.fail("expected fewer values in each other");
    const char tag = static_cast<char>(at_.u1("tag of a value"));
    if (std::string_view("BCDFIJSZs").find(tag) != std::string_view::npos)
      return lookup_.index(at_, "a constant");
    if (tag == '@') {
      annotation(depth + 1);
    } else if (tag == '[') {
      for (std::size_t left = at_.count(3, "values"); left > 0 && !trouble_.any(); --left)
        value(depth + 1);
    } else {
      at_.take(tag == 'e' ? 4 : 2, "a class, or a constant of an enum");
    }
    return {};
  }

  Trouble trouble_{""};
  Cursor at_;
  const Lookup& lookup_;
  std::size_t parameter_ = 0;
  std::vector<ParameterElement> all_{};
  std::vector<ParameterAnnotation> named_{};
};

}  // namespace

bool read_declaration(std::string_view name, Cursor& content, const Lookup& lookup, Method& into) {
  const auto reader = [&] { return AnnotationReader(content.take(content.left(), name), lookup); };
  if (name == "RuntimeVisibleParameterAnnotations")
    into.parameter_elements = reader().of_parameters(into);
  else if (name == "RuntimeInvisibleParameterAnnotations")
    reader().of_parameters(into);
  else if (name == "RuntimeVisibleTypeAnnotations" || name == "RuntimeInvisibleTypeAnnotations")
    reader().of_types(into);
  else if (name == "RuntimeVisibleAnnotations" || name == "RuntimeInvisibleAnnotations")
    reader().of_method(into);
  else if (name == "Exceptions")
    reader().exceptions(into);
  else
    return false;
  return true;
}

}  // namespace heapsum::classfile
