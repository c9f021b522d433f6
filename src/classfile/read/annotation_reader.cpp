// SPDX-License-Identifier: Apache-2.0
#include "annotation_reader.hpp"

#include <optional>
#include <utility>

namespace heapsum::classfile {

namespace {

class AnnotationReader {
 public:
  AnnotationReader(Bytes content, const Lookup& lookup)
      : at_(content, 0, trouble_), lookup_(lookup) {}

  std::vector<ParameterElement> all() {
    const std::size_t parameters = at_.u1("number of parameters");
    for (parameter_ = 0; parameter_ < parameters; ++parameter_)
      for (std::size_t left = at_.count(4, "annotations"); left > 0; --left) annotation(0);
    if (trouble_.any()) all_.clear();
    return std::move(all_);
  }

 private:
  static constexpr unsigned kDeepest = 16;  // values in values

  void annotation(unsigned depth) {
    const std::string_view of = lookup_.text(at_, "the type of an annotation").text;
    for (std::size_t left = at_.count(5, "elements"); left > 0 && !trouble_.any(); --left) {
      const std::string_view name = lookup_.text(at_, "the name of an element").text;
      const auto constant = value(depth);
      if (constant && depth == 0 && constant->index() < lookup_.pool().size())
        all_.push_back({parameter_, of, name, *constant});
    }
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
};

}  // namespace

std::vector<ParameterElement> read_parameter_elements(Bytes content, const Lookup& lookup) {
  return AnnotationReader(content, lookup).all();
}

}  // namespace heapsum::classfile
