// SPDX-License-Identifier: Apache-2.0
#include "queries/model_input.hpp"

namespace heapsum::certify {
namespace {

class ModelReader {
 public:
  ModelReader(Vocabulary& words, const ModelValues& value) : words_(words), value_(value) {}

  semantics::InputHeap read(std::span<const Term> terms) && {
    for (const Term t : terms) note(t);
    const auto& parameters = program_[program_.entry].parameters;
    for (std::size_t i = 0; i < parameters.size(); ++i)
      if (const Term t = words_.parameter(parameters[i]); std::ranges::count(terms, t) > 0)
        input_.arguments[i] = content(t);
    while (!unfilled_.empty()) {
      const Object& next = *unfilled_.back();
      unfilled_.pop_back();
      fill(next);
    }
    return std::move(input_);
  }

 private:
  struct Object {
    std::string of;  // empty for null
    std::optional<std::size_t> index;
    std::vector<Term> cells;
  };

  void note(Term t) {
    const Node& n = words_.terms[t];
    if (n.kind == Kind::has_class && value_(t) != 0) objects_[value_(n.operands[0])].of = n.name;
    if (is_unknown(n) && !n.owner.empty()) objects_[value_(n.operands[0])].cells.push_back(t);
    if (n.kind == Kind::object && words_.terms.is_allocated(t) == kFalse)
      unfilled_.emplace_back(&objects_[value_(t)])->index = static_cast<std::size_t>(n.value);
  }

  semantics::InputValue content(Term t) {
    if (words_.terms[t].sort == Sort::truth) return value_(t) != 0;
    if (words_.terms[t].sort == Sort::number) return value_(t);
    Object& object = objects_[value_(t)];
    if (object.of.empty()) return semantics::NullValue{};
    if (!object.index) {
      object.index = input_.objects.size();
      unfilled_.push_back(&object);
      input_.objects.push_back(semantics::default_object(program_, words_.class_named(object.of)));
    }
    return semantics::ObjectIndex(*object.index);
  }

  void fill(const Object& object) {
    semantics::InputHeap::Object made = input_.objects[object.index.value()];
    const bool has_elements = is_array(program_, made.of);
    // A longer array is beyond the bound, and one more element is enough to show that.
    const std::uint32_t most = words_.bounds.room_in(program_, made.of) + 1;
    if (has_elements)
      made.fields.resize(most + 1, semantics::default_input(element_type(program_, made.of)));
    for (const Term t : object.cells) {
      const auto [of, slot] = words_.field_of(words_.terms[t]);
      if ((has_elements ? of == made.of : is_subclass(program_, made.of, of)) &&
          slot.index() < made.fields.size())
        made.fields[slot.index()] = content(t);
    }
    if (has_elements) {
      auto& length = std::get<std::int64_t>(made.fields[0]);
      length = std::min<std::int64_t>(length, most);
      made.fields.resize(static_cast<std::size_t>(length) + 1);
    }
    input_.objects[object.index.value()] = std::move(made);
  }

  Vocabulary& words_;
  const ModelValues& value_;
  const syntax::Program& program_ = words_.program;
  semantics::InputHeap input_ = semantics::default_input_heap(program_);
  std::map<std::int64_t, Object> objects_;
  std::vector<Object*> unfilled_;
};

}  // namespace

semantics::InputHeap input_of_model(Vocabulary& words, std::span<const Term> terms,
                                    const ModelValues& value) {
  return ModelReader(words, value).read(terms);
}

}  // namespace heapsum::certify
