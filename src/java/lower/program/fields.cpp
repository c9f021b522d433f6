// SPDX-License-Identifier: Apache-2.0
#include "fields.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>

#include "java/left_out.hpp"
#include "models/braces.hpp"

namespace heapsum::lower {

namespace {

using classfile::FieldType;

FieldType type_described(std::string_view descriptor) {
  const auto type = classfile::parse_field_descriptor(descriptor);
  HS_CHECK(type.has_value());
  return *type;
}

/// It holds what the runtime's code put there in this run: a static field, one of a class that no program can name, a part of a stream.
bool is_runtimes_own(const FieldPlace& place) {
  const Klass& of = *place.owner;
  return classfile::is_of_the_runtime(of.name) &&
         (place.field->flags.is_static() || !of.file->flags.is_public() || of.is_made() ||
          is_only_made(of));
}

/// The characters of a modelled string or builder.
bool is_content_of_string(const FieldPlace& place) {
  return models::is_model(place.field->flags) && place.field->name == "value" &&
         place.field->descriptor == "[C";
}

}  // namespace

std::string empty_value(const FieldType& type) {
  return type.is_reference() ? "null" : std::string(primitive(type.kind).zero);
}

/// Javalite knows a field by its name: a class has none that one above or below it has.
bool Fields::is_taken(const std::string& owner, const std::string& wish) {
  const auto meets = [&](const std::string& other) {
    return hierarchy_.is_below(owner, other) || hierarchy_.is_below(other, owner);
  };
  const auto [first, end] = owners_.equal_range(wish);
  return std::any_of(first, end, [&](const auto& f) { return meets(f.second); });
}

/// Returns false if the field was added before.
bool Fields::add_name(const std::string& owner, const std::string& name) {
  const bool is_new = added_.emplace(owner, name).second;
  if (is_new) owners_.emplace(name, owner);
  return is_new;
}

std::string Fields::java_name(const std::string& owner, const std::string& name) const {
  const auto at = java_names_.find({owner, name});
  return at == java_names_.end() ? "" : at->second;
}

/// Nobody has written to the static field before the program runs.
bool Fields::has_first_value(const FieldPlace& place) {
  const std::string& owner = place.owner->name;
  if (classfile::is_of_the_runtime(owner)) return false;
  if (is_first_) return true;
  // ecj computes the table of a switch on an enum at its first use, always with the same result.
  if (place.field->flags.is_synthetic() && place.field->name.starts_with("$SWITCH_TABLE$"))
    return true;
  return facts_.state_of({owner, place.field}).starts_empty;
}

/// No object of the input takes the place of the one that the initialiser puts there.
bool Fields::is_as_initialised(const FieldPlace& place) {
  const assumptions::StaticState& state = facts_.state_of({place.owner->name, place.field});
  return !is_first_ && state.starts_empty &&
         std::ranges::none_of(state.cells, [](const auto& cell) { return cell.path.size() == 1; });
}

syntax::Class& Fields::holder_of(const FieldPlace& place) {
  const bool is_constant = place.field->flags.is_static() && place.owner->is_interface();
  return is_constant ? classes_.constants_of(place.owner->name)
                     : classes_.reach(place.owner->name).as;
}

std::string Fields::name(const FieldPlace& place) {
  const std::string& owner = place.owner->name;
  const Key key{owner, std::string(place.field->name)};
  if (models::is_model(place.field->flags) && key.second.ends_with('$'))
    return added(owner, key.second.substr(0, key.second.size() - 1) + '!',
                 std::string(place.field->descriptor), place.field->flags.is_static());
  if (const auto at = names_.find(key); at != names_.end()) return at->second;
  std::string wish = member_name(place.field->name);
  if (is_taken(owner, wish)) wish += "-" + classes_.reach(owner).as.name;
  for (std::size_t n = 2; is_taken(owner, wish); ++n) wish += fmt::format("-{}", n);
  const bool is_static = place.field->flags.is_static();
  syntax::Class& in = holder_of(place);
  auto& all = is_static ? in.of_class : in.fields;
  names_.emplace(key, wish);
  java_names_.emplace(Key(owner, wish), key.second);
  owners_.emplace(wish, owner);
  syntax::TypeName type{classes_.type_name(place.field->type), {}};
  if (!is_stored_ && place.field->type.kind == classfile::TypeKind::reference &&
      !place.owner->is_lambda() && !lambda_in(place) && !(is_static && is_as_initialised(place))) {
    if (!is_runtimes_own(place)) types_.emplace(place.field->type.class_name);
    if (!classfile::is_of_the_runtime(owner)) own_types_.emplace(place.field->type.class_name);
  }
  all.push_back({std::move(type), wish, {}});
  all.back().is_part = all.back().is_sole = is_content_of_string(place);
  if (is_static && has_first_value(place)) starts_empty({in.name, wish, {}}, place.field->type);
  return wish;
}

JavaNames::Member member_of(const assumptions::Path& path) {
  std::string name;
  for (const assumptions::FieldName& step : path) name += fmt::format(".{}", step.field->name);
  return {path[0].owner, name.substr(1), path.size() > 1 ? path.back().field : nullptr};
}

void Fields::is_read(const FieldPlace& place) {
  if (read_.insert(place.field->name.data()).second && place.field->flags.is_static())
    statics_read_.push_back({place.owner->name, place.field});
}

bool Fields::has_all(const assumptions::Path& path) const {
  return std::ranges::none_of(path, [&](const auto& step) {
    return known(step.owner, std::string(step.field->name)).empty();
  });
}

std::string Fields::value_at(const assumptions::Path& path) {
  const Member last = field(place_of(path.back()));
  if (path.size() == 1) return fmt::format("({} $ {})", last.owner, last.name);
  return fmt::format(
      "(var Object step{0} := {1} in (if (step{0} instanceof {2}) ((cast {2} step{0}) $ {3}) else "
      "null))",
      path.size(), value_at({path.begin(), path.end() - 1}), last.owner, last.name);
}

std::string Fields::left_by_earlier_calls(const assumptions::Cell& cell) {
  const JavaNames::Member java = member_of(cell.path);
  std::string wish = member_name(java.name) + "-before";
  while (is_taken(java.owner, wish)) wish += "-";
  syntax::Class& in = holder_of(place_of(cell.path[0]));
  in.of_class.push_back({{classes_.type_name(cell.path.back().field->type), {}}, wish, {}});
  add_name(java.owner, wish);
  left_[{in.name, wish}] = java;
  if (cell.changed == assumptions::Cell::Changed::value) always_left_.emplace(in.name, wish);
  return fmt::format("({} $ {})", in.name, wish);
}

std::optional<LambdaSite> Fields::lambda_in(const FieldPlace& place) {
  for (const assumptions::Fact& fact : facts_.of({place.owner->name, place.field}).facts)
    if (const auto* holds = std::get_if<assumptions::HoldsLambda>(&fact.predicate)) {
      const LambdaSite site =
          lambda_site(*holds->lambda.file, *holds->lambda.method, *holds->lambda.instruction);
      if (std::holds_alternative<LambdaTypes>(lambda_types(site))) return site;
    }
  return {};
}

Member Fields::field(const FieldPlace& place) {
  const bool is_unknown = place.field->flags.is_static() && !place.field->constant_value &&
                          is_not_initialised(*place.owner);
  if ((is_left_out(hierarchy_, *place.owner) || is_unknown) && !is_modelled(place))
    return {
        {},
        {},
        fmt::format("the field {}.{}", classfile::java_name(place.owner->name), place.field->name)};
  std::string written = name(place);
  return {holder_of(place).name, std::move(written), {}};
}

std::string Fields::added(const std::string& in, const std::string& name_wanted,
                          const std::string& descriptor, bool of_class) {
  if (!in.starts_with('#'))
    if (const auto place = hierarchy_.field(in, name_wanted, descriptor)) {
      std::string written = name(*place);
      if (of_class) starts_empty({classes_.reach(in).as.name, written, {}}, place->field->type);
      return written;
    }
  // Javalite models name the content of a string by the JDK's type.
  if (descriptor == "[B" && !in.starts_with('#'))
    if (const auto chars = hierarchy_.field(in, name_wanted, "[C")) return name(*chars);
  if (!add_name(in, name_wanted)) return name_wanted;
  const FieldType type = type_described(descriptor);
  std::string type_written = classes_.type_name(type);
  syntax::Class& c = classes_.home(in);
  (of_class ? c.of_class : c.fields).push_back({{std::move(type_written), {}}, name_wanted, {}});
  if (of_class) starts_empty({c.name, name_wanted, {}}, type);
  return name_wanted;
}

std::string Fields::known(const std::string& owner, const std::string& java_name) const {
  const auto at = names_.find({owner, java_name});
  return at == names_.end() ? "" : at->second;
}

bool Fields::has_added(const std::string& owner, const std::string& name_wanted) const {
  return added_.contains({owner, name_wanted});
}

void Fields::starts_empty(const Member& field, const FieldType& type) {
  empty_.insert({field.owner, field.name, empty_value(type)});
}

void Fields::add_static(syntax::Class& in, const std::string& written, const FieldType& type) {
  in.of_class.push_back({{classes_.type_name(type), {}}, written, {}});
  starts_empty({in.name, written, {}}, type);
}

bool Fields::has_modelled_strings() {
  return hierarchy_.field(std::string(kString), "value", "[C").has_value();
}

std::string Fields::resolved(std::string_view text) {
  return with_names(text, [&](const std::vector<std::string>& words) { return named(words); });
}

std::string Fields::named(const std::vector<std::string>& words) {
  if (words[0] == "field" || words[0] == "static")
    return added(words[1], words[2], words[3], words[0] == "static");
  if (words[0] == "coder")
    return has_modelled_strings() ? "0"
                                  : fmt::format("({} $ {})", words[1],
                                                added(std::string(kString), "coder", "B", false));
  if (words[0] == "input") {
    inputs_.emplace(words[1], words[2]);
    if (add_name(words[1], words[2]))
      classes_.home(words[1]).of_class.push_back(
          {{classes_.type_name(type_described(words[3])), {}}, words[2], {}});
    return words[2];
  }
  if (words[0].starts_with('[')) return classes_.type_name(type_described(words[0]));
  return classes_.home(words[0]).name;
}

std::map<std::pair<std::string, std::string>, JavaNames::Member> Fields::java_names() {
  std::map<std::pair<std::string, std::string>, JavaNames::Member> all;
  for (const auto& [place, written] : names_) {
    const auto& [owner, java_name] = place;
    all.emplace(std::pair(classes_.home(owner).name, written), JavaNames::Member{owner, java_name});
    if (const syntax::Class* constants = classes_.known_constants_of(owner))
      all.emplace(std::pair(constants->name, written), JavaNames::Member{owner, java_name});
  }
  all.insert(left_.begin(), left_.end());
  return all;
}

}  // namespace heapsum::lower
