// SPDX-License-Identifier: Apache-2.0
#include "structure.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/naming/java_view.hpp>

namespace heapsum::check {

using semantics::Location;
using semantics::Value;

Location object_in(const Value& value) {
  const auto* r = std::get_if<semantics::Reference>(&value);
  return r != nullptr && r->is_certain() && r->location().is_object() ? r->location() : Location();
}

class StructurePrinter::Walk {
 public:
  Walk(StructurePrinter& printer, const guard::Terms& terms, const semantics::Config& c)
      : printer_(printer), places_(printer.places_), terms_(terms), c_(c) {}

  ShownStructure of(const Roots& roots) && {
    for (const auto& [name, value] : roots) {
      const Location object = object_in(value);
      if (object.is_null() || is_plain(object)) continue;
      if (!all_.index.contains(object)) {
        printer_.names_.try_emplace(object, name);
        visit(object, printer_.name_of(object) == name ? "" : name, 0);
      }
      all_.picture.roots.push_back(link_to(name, object));
    }
    // The nodes of a long chain need no further indentation.
    constexpr std::size_t kFewRows = 5;
    const bool is_long_chain = inner_links_.size() <= 1 && rows_.size() > kFewRows;
    for (const Row& row : rows_) {
      const std::size_t depth = is_long_chain ? std::min<std::size_t>(row.depth, 1) : row.depth;
      all_.lines.push_back(fmt::format("{:{}}{}{}{}", "", 2 * depth, row.head,
                                       row.values.empty() ? "" : "  ",
                                       fmt::join(row.values, ", ")));
    }
    return std::move(all_);
  }

  [[nodiscard]] std::string text_of(const Value& value) const {
    const Location l = object_in(value);
    if (l.is_null()) return report::describe(places_, terms_, c_, value);
    if (std::string name = name_of_constant(l); !name.empty()) return name;
    std::vector<std::string> parts;
    for (const auto& [name, part] : fields_of(l)) parts.push_back(text_of(part));
    if (syntax::is_array(places_.program(), c_.heap[l].of))
      return fmt::format("[{}]", fmt::join(parts, ", "));
    return fmt::format("{}({})", places_.source().class_name(c_.heap[l].of),
                       fmt::join(parts, ", "));
  }

 private:
  static constexpr std::size_t kMostNodes = 200;

  struct Row {
    std::size_t depth;
    std::string head;
    std::vector<std::string> values{};
  };

  [[nodiscard]] Roots fields_of(Location l) const {
    const semantics::Object& object = c_.heap[l];
    const syntax::Program& program = places_.program();
    const bool is_array = syntax::is_array(program, object.of);
    Roots all;
    for (std::size_t i = is_array ? 1 : 0; i < object.fields.size(); ++i) {
      const syntax::FieldSlot slot(i);
      if (!syntax::has_slot(program, object.of, slot)) continue;
      std::string name = is_array ? syntax::field_name(program, object.of, slot)
                                  : places_.source().field_name(object.of, slot);
      if (!name.empty()) all.emplace_back(std::move(name), object.fields[i]);
    }
    return all;
  }

  /// Returns "Tree.NIL" for the sentinel and "Colour.RED" for a constant of an enum, and for an input that stands for either.
  [[nodiscard]] std::string name_of_constant(Location l) const {
    const syntax::Program& program = places_.program();
    const report::JavaView* java = places_.java();
    const semantics::Object& object = c_.heap[l];
    if (java == nullptr || !program.statics || syntax::is_array(program, object.of)) return {};
    std::set<std::string> marks;
    std::optional<std::size_t> ordinal;
    for (syntax::FieldSlot f; f.index() < object.fields.size(); ++f.value) {
      if (!syntax::has_slot(program, object.of, f)) continue;
      if (syntax::field_name(program, object.of, f) == "ordinal" && program[object.of].extends &&
          java->internal_name(program[object.of].extends->resolved) == "java/lang/Enum")
        ordinal = f.index();
      const java::JavaField& mark = java->field(object.of, f);
      if (mark.role != java::JavaField::Role::stands_for) continue;
      if (std::get<guard::Formula>(object.fields[f.index()]).is_true()) return mark.text;
      marks.insert(mark.text);
    }
    const auto& statics = c_.heap[Location::input(program.has_this() ? 1 : 0)].fields;
    for (syntax::FieldSlot f; f.index() < statics.size(); ++f.value) {
      const Location held = object_in(statics[f.index()]);
      if (held.is_null() || held.is_input() || c_.heap[held].of != object.of) continue;
      const std::string name = places_.source().field_name(*program.statics, f);
      if (ordinal ? text_of(c_.heap[held].fields[*ordinal]) == text_of(object.fields[*ordinal])
                  : held == l && marks.contains(name))
        return name;
    }
    return {};
  }

  /// The object is a constant, a box, a string or an array of numbers, and stands in the line of its holder.
  [[nodiscard]] bool is_plain(Location l) const {
    const syntax::Program& program = places_.program();
    const syntax::ClassId of = c_.heap[l].of;
    if (!name_of_constant(l).empty()) return true;
    if (syntax::is_array(program, of)) return !syntax::element_type(program, of).is_reference();
    const report::JavaView* java = places_.java();
    if (java == nullptr || java->is_users(java->internal_name(of))) return of == program.string;
    return std::ranges::all_of(fields_of(l), [&](const auto& field) {
      const Location part = object_in(field.second);
      return part.is_null() || (syntax::is_array(program, c_.heap[part].of) && is_plain(part));
    });
  }

  [[nodiscard]] report::FieldPicture link_to(const std::string& name, Location l) const {
    const std::size_t at = all_.index.at(l);
    const report::ObjectPicture& object = all_.picture.objects[at];
    return {name, object.of, report::FieldKind::reference, {{"", object.name, at}}};
  }

  void visit(Location l, const std::string& link, std::size_t depth) {
    if (!printer_.names_.contains(l))
      printer_.names_[l] = l.is_input() ? fmt::format("n{}", ++printer_.old_nodes_)
                                        : fmt::format("new{}", ++printer_.new_nodes_);
    const std::string name = printer_.name_of(l);
    const std::size_t at = all_.index[l] = rows_.size();
    rows_.push_back({depth, link.empty() ? name : fmt::format("{}: {}", link, name)});
    all_.picture.objects.push_back(
        {name, places_.source().class_name(c_.heap[l].of), l.is_input(), "", {}});
    for (const auto& [field, value] : fields_of(l)) add_field(at, field, value);
  }

  void add_field(std::size_t at, const std::string& field, const Value& value) {
    const Location target = object_in(value);
    if (target.is_null() && std::holds_alternative<semantics::Reference>(value)) return;
    const bool is_node = !target.is_null() && !is_plain(target);
    if (is_node && all_.index.contains(target)) {
      rows_[at].values.push_back(fmt::format("{} = {}", field, printer_.name_of(target)));
    } else if (is_node && rows_.size() < kMostNodes) {
      if (rows_[at].depth > 0) inner_links_.insert(field);
      if (rows_[at].depth > 0 && rows_.size() > at + 1) inner_links_.insert("");
      visit(target, field, rows_[at].depth + 1);
    } else {
      const std::string text = is_node ? "..." : text_of(value);
      rows_[at].values.push_back(fmt::format("{} = {}", field, text));
      return all_.picture.objects[at].fields.push_back(
          {field, "", report::FieldKind::number, {{"", text, std::nullopt}}});
    }
    all_.picture.objects[at].fields.push_back(link_to(field, target));
  }

  StructurePrinter& printer_;
  const report::NamedPlaces& places_;
  const guard::Terms& terms_;
  const semantics::Config& c_;
  ShownStructure all_;
  std::vector<Row> rows_;
  std::set<std::string> inner_links_;  // along which the walk has left a node that is not a root
};

ShownStructure StructurePrinter::shown(const guard::Terms& terms, const semantics::Config& c,
                                       const Roots& roots) {
  return Walk(*this, terms, c).of(roots);
}

std::string StructurePrinter::text_of(const guard::Terms& terms, const semantics::Config& c,
                                      const Value& value) {
  const std::string name = name_of(object_in(value));
  return name.empty() ? Walk(*this, terms, c).text_of(value) : name;
}

std::string StructurePrinter::name_of(Location object) const {
  const auto known = names_.find(object);
  return known == names_.end() ? "" : known->second;
}

}  // namespace heapsum::check
