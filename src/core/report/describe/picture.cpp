// SPDX-License-Identifier: Apache-2.0
// Breadth first from the roots, through every case of every field.
#include <heapsum/report/describe/picture.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/semantics/breadth_first.hpp>
#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/semantics/unknown.hpp>
#include <heapsum/syntax/print.hpp>

namespace heapsum::report {

namespace {

using guard::Formula;
using semantics::Config;
using semantics::Location;
using semantics::Reference;
using semantics::Value;

class Painter {
 public:
  Painter(const syntax::Program& program, const Naming& naming, const Config& c)
      : program_(program), naming_(naming), config_(c), source_(naming.source()) {}

  HeapPicture paint() {
    const syntax::Method& entry = program_[program_.entry];
    if (program_.has_this())
      root("this", {naming_.type(program_.entry_owner), FieldKind::reference}, (*config_.roots)[0]);
    for (std::size_t i = 0; i < entry.parameters.size(); ++i)
      root(source_.variable_name(entry.parameters[i].name), shape(entry.parameters[i].type),
           (*config_.roots)[i + 1]);
    if (has_result(naming_, config_)) root("result", shape(entry.result), config_.outcome().value);
    if (program_.statics)
      statics(config_.heap[std::get<Reference>(config_.roots->back()).location()]);
    objects_.walk([&](Location l, std::size_t number) { fields(l, number); });
    return std::move(picture_);
  }

 private:
  struct Shape {
    std::string type;
    FieldKind kind;
  };
  [[nodiscard]] Shape shape(const syntax::TypeName& type) const {
    std::string name = source_.type_name(type);
    if (type.resolved.kind == syntax::Type::Kind::boolean)
      return {std::move(name), FieldKind::truth};
    return {std::move(name), type.resolved.is_number() ? FieldKind::number : FieldKind::reference};
  }
  FieldPicture field(std::string name, Shape shape, const Value& v) {
    const auto* r = std::get_if<Reference>(&v);
    return {std::move(name),
            std::move(shape.type),
            shape.kind,
            cases(v),
            false,
            false,
            naming_.is_deferred() && r != nullptr && r->of_input()};
  }

  void root(std::string name, Shape shape, const Value& v) {
    picture_.roots.push_back(field(std::move(name), std::move(shape), v));
  }

  void statics(const semantics::Object& holder) {
    const auto& declared = program_[holder.of].fields;
    for (std::size_t f = 0; f < declared.size(); ++f) {
      const semantics::FieldSlot slot(f);
      std::string name = source_.field_name(holder.of, slot);
      if (name.empty() || is_enum_constant(name, holder.fields[f])) continue;
      const Value& value = holder.fields[shown_slot(slot).index()];
      picture_.statics.push_back(field(std::move(name), shape(declared[f].type), value));
      picture_.statics.back().is_blank = source_.has_generated_parts() && is_blank(value);
    }
  }

  [[nodiscard]] semantics::FieldSlot shown_slot(semantics::FieldSlot slot) const {
    const bool is_start =
        config_.outcome().bound == semantics::Bound::inputs && config_.kont.empty();
    return is_start ? source_.initial_slot(slot) : slot;
  }

  /// "Color.RED: Color.RED" would say nothing.
  [[nodiscard]] bool is_enum_constant(const std::string& name, const Value& v) const {
    const auto* r = std::get_if<Reference>(&v);
    return r != nullptr && r->is_certain() && r->location().is_object() &&
           !r->location().is_input() && naming_.values().is_value(r->location()) &&
           naming_.object(r->location()) == name;
  }

  static bool is_blank(const Value& v) {
    if (const auto* r = std::get_if<Reference>(&v))
      return r->is_certain() && r->location().is_null();
    if (const auto* t = std::get_if<guard::NumberTerm>(&v))
      return t->is_literal() && t->value() == 0;
    const auto* f = std::get_if<Formula>(&v);
    return f != nullptr && f->is_false();
  }

  [[nodiscard]] std::string guard_of(Formula f) const {
    return naming_.settled().value(f) == true ? "" : naming_.guard_text(f);
  }

  std::size_t visit(Location l) {
    const auto [number, is_new] = objects_.reach(l);
    if (is_new) {
      const Formula exists =
          l.is_input() ? naming_.at_end(config_.heap.input(l).exists) : guard::yes();
      picture_.objects.push_back({.name = naming_.object(l),
                                  .of = naming_.class_of(l),
                                  .input = l.is_input(),
                                  .exists = guard_of(exists),
                                  .fields = {}});
    }
    return number;
  }

  /// One of the classes that the object may be of has the field, and it is not for the machine's own books.
  [[nodiscard]] bool has_field(Location l, std::size_t f) const {
    const semantics::FieldSlot slot(f);
    if (syntax::field(program_, config_.heap[l].of, slot).is_ghost) return false;
    return std::ranges::any_of(naming_.classes(l), [&](syntax::ClassId of) {
      return syntax::has_slot(program_, of, semantics::FieldSlot(f));
    });
  }

  void fields(Location l, std::size_t object) {
    if (naming_.values().is_value(l)) return;
    if (const auto all = naming_.values().elements(l)) return elements(*all, object);
    if (std::string text = naming_.values().built_string(l); !text.empty())
      return picture_.objects[object].fields.push_back(
          {"toString()", "String", FieldKind::reference, {{"", std::move(text), std::nullopt}}});
    const semantics::Object& known = config_.heap[l];
    for (std::size_t f = 0; f < known.fields.size(); ++f) {
      const semantics::FieldSlot slot(f);
      if (!has_field(l, f)) continue;
      std::string name = source_.field_name(known.of, slot);
      if (name.empty()) continue;
      FieldPicture seen = field(
          std::move(name), shape(syntax::field(program_, known.of, slot).type), known.fields[f]);
      const auto* r = std::get_if<Reference>(&known.fields[f]);
      seen.of_input = l.is_input() && r != nullptr && r->of_input();
      picture_.objects[object].fields.push_back(std::move(seen));
    }
  }

  void elements(const ValueNames::Elements& all, std::size_t object) {
    const std::size_t size = all.values.size() / (all.is_map ? 2 : 1);
    std::vector<FieldPicture> lines{
        {"size", "int", FieldKind::number, {{"", std::to_string(size), std::nullopt}}}};
    for (std::size_t i = 0; i < all.values.size(); ++i) {
      std::string name = all.is_map ? fmt::format("{}[{}]", i % 2 == 0 ? "key" : "value", i / 2)
                                    : fmt::format("[{}]", i);
      lines.push_back(field(std::move(name), {"Object", FieldKind::reference}, all.values[i]));
    }
    picture_.objects[object].fields = std::move(lines);
  }

  std::vector<Case> cases(const Value& v) {
    return std::visit(match{
                          [&](semantics::Unread) -> std::vector<Case> {
                            return {{"", "?", std::nullopt}};
                          },
                          [&](const Reference& r) { return cases(r); },
                          [&](Formula f) -> std::vector<Case> {
                            return {{"", naming_.truth(f), std::nullopt}};
                          },
                          [&](guard::NumberTerm t) -> std::vector<Case> {
                            return {{"", naming_.integer(t), std::nullopt}};
                          },
                      },
                      v);
  }

  std::vector<Case> cases(const Reference& r) {
    std::vector<guard::Cell<Location>> left;
    for (const auto& [guard, l] : config_.current(r).set())
      if (const Formula when = naming_.at_end(guard); naming_.settled().value(when) != false)
        left.push_back({when, l});
    if (naming_.is_deferred()) {
      // Exactly one guard holds, though the path may show that of only one side.
      const auto sure = std::ranges::find(left, guard::yes(), &guard::Cell<Location>::guard);
      if (sure != left.end()) left = {*sure};
      if (left.size() == 1) left[0].guard = guard::yes();
    }
    std::vector<Case> all;
    all.reserve(left.size());
    for (const auto& [guard, l] : left) {
      Case one{guard_of(guard), naming_.object(l), std::nullopt};
      if (l.is_object() && !is_constant(l)) one.object = visit(l);
      all.push_back(std::move(one));
    }
    return all;
  }

  /// A string that the program has is told by its text alone, and so is a value of Java that does not depend on the input.
  [[nodiscard]] bool is_constant(Location l) const {
    if (naming_.values().is_value(l)) return !l.is_input() || !naming_.values().literal(l).empty();
    return l.is_input() && semantics::constant_at(program_, l.index()) != nullptr;
  }

  const syntax::Program& program_;
  const Naming& naming_;
  const Config& config_;
  const FrontEnd& source_;
  semantics::BreadthFirst<Location> objects_;
  HeapPicture picture_;
};

}  // namespace

bool has_result(const Naming& naming, const Config& ended) {
  return ended.outcome().kind == semantics::OutcomeKind::returned && naming.source().has_result();
}

HeapPicture picture(const syntax::Program& program, const Naming& naming, const Config& ended) {
  return Painter(program, naming, ended).paint();
}

std::string in_one_line(const std::vector<Case>& cases) {
  std::string text;
  for (const Case& c : cases) {
    if (!text.empty()) text += " | ";
    text += c.guard.empty() ? c.value : c.value + " if " + c.guard;
  }
  return text;
}

}  // namespace heapsum::report
