// SPDX-License-Identifier: Apache-2.0
#include "earlier_calls.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::lower {

using assumptions::Cell;

std::string EarlierCalls::after_initialiser(const std::string& of) {
  const Klass& k = hierarchy_.find(of);
  if (is_first_ || k.file == nullptr) return {};
  std::string& method = setters_[of];
  if (std::ranges::all_of(k.file->fields, [&](const classfile::Field& f) {
        return !f.flags.is_static() || facts_.state_of({of, &f}).cells.empty();
      }))
    return {};
  const std::string in = classes_.home(of).name;
  method = methods_.name("left-by-earlier-calls " + of, {"left-by-earlier-calls-" + in});
  return fmt::format("({} @ {})", in, method);
}

std::vector<Cell> EarlierCalls::cells_read() {
  std::map<JavaNames::Member, Cell> found;
  for (const assumptions::FieldName& root : fields_.statics_read())
    for (const Cell& cell : facts_.state_of(root).cells)
      if (fields_.reads(cell.path.back().field) && fields_.has_all(cell.path))
        found.emplace(member_of(cell.path), cell);
  std::vector<Cell> all;
  for (auto& [name, cell] : found) all.push_back(std::move(cell));
  return all;
}

void EarlierCalls::note_doubts() {
  const auto is_read = [&](const classfile::Field* f) { return f == nullptr || fields_.reads(f); };
  for (const assumptions::FieldName& root : fields_.statics_read()) {
    const assumptions::StaticState& state = facts_.state_of(root);
    const std::string of = classfile::java_name(root.owner), name(root.field->name);
    if (root.field->flags.is_synthetic()) continue;
    for (const auto& [field, doubt] : state.doubts)
      if (is_read(field)) remarks_.doubts.insert(doubt);
    if (state.ground == assumptions::Ground::trusted)
      remarks_.trust(assumptions::Trust::direct_writes,
                     root.field->flags.is_enum() ? of : fmt::format("{}.{}", of, name));
    else if (state.is_immutable && !root.field->flags.is_enum())
      remarks_.used.proved.insert({of, "immutable", name});
  }
  for (const auto& [of, method] : setters_)
    for (const assumptions::InitialiserDoubt& doubt : facts_.doubts_of_initialiser(of))
      if (std::ranges::any_of(doubt.fields, is_read)) remarks_.doubts.insert(doubt.sentence);
}

void EarlierCalls::add_bodies() {
  if (is_first_) return remarks_.trust(assumptions::Trust::first_call);
  note_doubts();
  const std::vector<Cell> cells = cells_read();
  for (const auto& [of, method] : setters_)
    if (!method.empty()) methods_.add_function(of, method, {}, "bool", body(of, cells));
}

/// The facts about the holder's class apply to it from here on, as they do to an object of the input.
std::string EarlierCalls::assigned(const Cell& cell, const std::string& value) {
  const assumptions::Path& path = cell.path;
  const FieldPlace place = fields_.place_of(path.back());
  const Member field = fields_.field(place);
  if (path.size() == 1) return fmt::format("({} $ {} := {}) ", field.owner, field.name, value);
  const std::string view = cell.changed == Cell::Changed::value ? kept_.view_left_in(path) : "";
  return fmt::format(
      "(var Object holder := {0} in (if (holder instanceof {1}) (var {1} it := (cast {1} holder) "
      "in "
      "(begin (it $ {2} := {3}) {4}true)) else true)) ",
      fields_.value_at({path.begin(), path.end() - 1}), field.owner, field.name, value,
      view + kept_.as_input(*place.owner));
}

std::string EarlierCalls::replaced(const Cell& cell, const std::string& input) {
  const bool is_array = cell.of.starts_with('[');
  const std::string type = classes_.type_name(object(cell.of));
  const auto fits = [&](const char* it) {
    return fmt::format("({} {})", arrays_.is_exactly(cell.of), it);
  };
  if (cell.length > 0 && cell.length <= assumptions::kLongestInputArray)
    lengths_.insert(static_cast<std::uint32_t>(cell.length));
  const std::string length =
      is_array
          ? fmt::format("(assume (((cast {0} now) $ length) = ((cast {0} first) $ length))) ", type)
          : "";
  return fmt::format(
      "(var Object first := {} in (var Object now := {} in (if {} (begin (assume {}) {}{}true) "
      "else true))) ",
      fields_.value_at(cell.path), input, fits("first"), fits("now"), length,
      assigned(cell, input));
}

/// The initial objects may be larger than any input within the bounds, so they remain a case of their own: the one in
/// which the first replacement is null.
std::string EarlierCalls::body(const std::string& of, const std::vector<Cell>& cells) {
  std::string values, objects;
  std::vector<std::pair<const Cell*, std::string>> inputs;
  for (const Cell& cell : cells) {
    const bool is_value = cell.changed == Cell::Changed::value;
    if (cell.path[0].owner != of ||
        !(is_value || cell.of.starts_with('[') || cell.of == kObject || classes_.has(cell.of)))
      continue;
    const std::string input = fields_.left_by_earlier_calls(cell);
    if (is_value) {
      values += (cell.may_be_null ? "" : fmt::format("(assume ({} != null)) ", input)) +
                assigned(cell, input);
      continue;
    }
    objects += replaced(cell, input);
    for (const auto& [other, theirs] : inputs)
      if (other->of == cell.of &&
          std::ranges::find_first_of(cell.sites, other->sites) == cell.sites.end())
        objects +=
            fmt::format("(var Object other := {} in (assume ((other = null) or (other != {})))) ",
                        theirs, input);
    inputs.emplace_back(&cell, input);
  }
  if (!inputs.empty())
    values += fmt::format("(if ({} = null) true else (begin {}true)) ", inputs[0].second, objects);
  return fmt::format("(begin {}true)", values);
}

}  // namespace heapsum::lower
