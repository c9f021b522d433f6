// SPDX-License-Identifier: Apache-2.0
// Structures as pictures, laid out by graphviz: a box for an object, with its class, numbers and bools; an arrow for a
// reference that is not null.
#include <fmt/format.h>

#include <heapsum/findings/enumeration.hpp>
#include <heapsum/report/escape.hpp>

#include <heapsum/report/dot_text.hpp>
#include <heapsum/report/json/literal_value.hpp>

namespace heapsum::report {

namespace {

HeapLiteral::Named as_values(const std::vector<FieldPicture>& fields) {
  HeapLiteral::Named all;
  for (const FieldPicture& field : fields) {
    const Case& only = field.cases.front();
    if (only.object)
      all.emplace_back(field.name, *only.object);
    else if (only.value == "null")
      all.emplace_back(field.name, HeapLiteral::Null{});
    else
      all.emplace_back(field.name, HeapLiteral::Constant{only.value});
  }
  return all;
}

/// Requires the picture of a concrete heap.
HeapLiteral as_literal(const HeapPicture& picture) {
  HeapLiteral literal;
  for (const ObjectPicture& object : picture.objects)
    literal.objects.push_back({object.of, as_values(object.fields)});
  literal.arguments = as_values(picture.roots);
  std::erase_if(literal.arguments, [](const auto& root) { return root.first == "this"; });
  return literal;
}

std::string label_text(const HeapLiteral::Value& value) {
  const auto* constant = std::get_if<HeapLiteral::Constant>(&value);
  return constant != nullptr ? constant->literal : literal_text(value);
}

class StructureDot final : public StructureWriter {
 public:
  explicit StructureDot(std::ostream& out) : out_(out) {}

  void begin(const EnumerationHead& /*head*/) override {
    out_ << "digraph structures {\n"
            "graph [color=\"#cccccc\", fontname=\"Helvetica\", fontsize=\"12\", "
            "labeljust=\"l\"];\n"
            "node [color=\"#3b6ea5\", fillcolor=\"#eaf2fb\", fontname=\"Helvetica\", "
            "fontsize=\"11\", shape=\"box\", style=\"rounded,filled\"];\n"
            "edge [color=\"#666666\", fontcolor=\"#1f4e79\", fontname=\"Helvetica\", "
            "fontsize=\"10\"];\n";
  }

  void structure(std::uint64_t number, const HeapLiteral& heap) override {
    out_ << fmt::format("subgraph cluster_{} {{\ngraph [label=\"{}\"];\n", number, number);
    const HeapLiteral drawn = heap.java ? as_literal(heap.java->picture) : HeapLiteral{};
    const HeapLiteral& shown = heap.java ? drawn : heap;
    for (std::size_t i = 0; i < shown.objects.size(); ++i) object(number, i, shown.objects[i]);
    for (std::size_t i = 0; i < shown.arguments.size(); ++i)
      argument(number, i, shown.arguments[i]);
    out_ << "}\n";
  }

  void end(const EnumerationTail& tail) override {
    if (!tail.complete()) out_ << dot_note(tail.reasons);
    out_ << "}\n";
  }

 private:
  void object(std::uint64_t number, std::size_t i, const HeapLiteral::Object& object) {
    std::string label = object.of, arrows;
    for (const auto& [field, value] : object.fields) {
      if (const auto* to = std::get_if<std::size_t>(&value)) {
        arrows += fmt::format("n{}_{} -> n{}_{} [label=\"{}\"];\n", number, i, number, *to,
                              dot_escaped(field));
      } else if (!std::holds_alternative<HeapLiteral::Null>(value)) {
        label += fmt::format("\n{}: {}", field, label_text(value));
      }
    }
    out_ << fmt::format("n{}_{} [label=\"{}\"];\n{}", number, i, dot_escaped(label), arrows);
  }

  /// A name without a box; its value, or an arrow to its object.
  void argument(std::uint64_t number, std::size_t i,
                const std::pair<std::string, HeapLiteral::Value>& argument) {
    const auto& [name, value] = argument;
    const auto* to = std::get_if<std::size_t>(&value);
    const std::string label = to != nullptr ? name : name + " = " + label_text(value);
    out_ << fmt::format("n{}_p{} [label=\"{}\", shape=\"plaintext\", style=\"\"];\n", number, i,
                        dot_escaped(label));
    if (to != nullptr) out_ << fmt::format("n{}_p{} -> n{}_{};\n", number, i, number, *to);
  }

  std::ostream& out_;
};

}  // namespace

std::unique_ptr<StructureWriter> make_structure_dot(std::ostream& out) {
  return std::make_unique<StructureDot>(out);
}

}  // namespace heapsum::report
