// SPDX-License-Identifier: Apache-2.0
#include "pieces.hpp"

#include <regex>

namespace heapsum::closure {
namespace {

constexpr std::string_view kJoiner = "java/util/StringJoiner";

Pieces pieces_of_number(NumberTerm n) {
  if (n.is_float()) return {{n, "f"}};
  return n.is_literal() ? characters_of(std::to_string(n.value())) : one_piece(n, "d");
}

void append(Pieces& to, const Pieces& more) { to.insert(to.end(), more.begin(), more.end()); }

/// The conversion takes an object of this class, whatever its value is.
bool fits(char conversion, const std::string& of) {
  const auto is = [&](std::string_view names) {
    return of.starts_with("java/lang/") && analysis::is_among(of.substr(of.rfind('/') + 1), names);
  };
  if (conversion == 'd' || conversion == 'x') return is("Integer Long Short Byte");
  if (conversion == 'f') return is("Double Float");
  return conversion == 's' || conversion == 'b' || (conversion == 'c' && is("Character"));
}

/// Returns none if the argument may not fit the specifier, or runs code.
std::optional<Pieces> converted(World& world, const Run& run, const std::string& specifier,
                                Location argument) {
  if (argument.is_object()) {
    const ClassFacts& of = world.facts(run.config.heap[argument].of);
    if (!(run.is_opaque(argument) || of.is_value) || !fits(specifier.back(), of.name)) return {};
  }
  std::optional<Pieces> text = pieces_of(world, run, Reference(argument));
  if (!text) return Pieces{{Reference(), {}}};
  // The other conversions depend on the locale or pad, so they match only themselves.
  if (specifier != "s") {
    const bool shows_class =
        specifier.back() != 's' && specifier.back() != 'd' && argument.is_object();
    const std::string of = shows_class ? world.facts(run.config.heap[argument].of).name : "";
    text->insert(text->begin(), {Reference(), "%" + specifier + of});
    text->push_back({Reference(), "%"});
  }
  return text;
}

}  // namespace

Pieces characters_of(std::string_view ascii) {
  Pieces all;
  all.reserve(ascii.size());
  for (const char c : ascii) all.push_back({NumberTerm::literal(c), "c"});
  return all;
}

std::optional<Pieces> units_of(World& world, const Run& run, Location text) {
  const semantics::Object& object = run.config.heap[text];
  const ClassFacts& of = world.facts(object.of);
  if (of.name != classfile::kString && !of.is_builder) return {};
  // The models of strings and builders have no spare room in this array.
  const Location units = location_of(world.field(object, "value"));
  if (!units.is_object()) return {};
  const semantics::Fields& fields = run.config.heap[units].fields;
  const auto* length = std::get_if<NumberTerm>(&fields[0]);
  if (length == nullptr || !length->is_literal()) return {};
  Pieces all;
  for (std::size_t n = 1; std::cmp_less_equal(n, length->value()); ++n)
    all.push_back({n < fields.size() ? fields[n] : Value(NumberTerm()), "c"});
  return all;
}

std::optional<Pieces> pieces_of(World& world, const Run& run, const Value& value) {
  if (const auto* n = std::get_if<NumberTerm>(&value)) return pieces_of_number(*n);
  if (const auto* f = std::get_if<Formula>(&value))
    return f->is_constant() ? characters_of(f->is_true() ? "true" : "false") : one_piece(*f, "b");
  const Location l = location_of(value);
  if (!l.is_object()) return characters_of("null");
  const semantics::Object& object = run.config.heap[l];
  const ClassFacts& of = world.facts(object.of);
  if (const std::size_t n = run.element_at(l); n < run.elements.size() && !of.is_builder)
    return of.name == "java/lang/Integer" ? pieces_of_number(run.elements[n].hash)
                                          : one_piece(value, "s");
  if (run.is_opaque(l)) return run.texts.contains(l) ? run.texts.at(l).pieces : std::nullopt;
  if (of.name == classfile::kString || of.is_builder) return units_of(world, run, l);
  const auto slot = of.is_value ? world.slot_of(object, "value") : std::nullopt;
  if (!slot) return {};
  const Value& boxed = object.fields[slot->index()];
  return of.name == "java/lang/Character" ? one_piece(boxed, "c") : pieces_of(world, run, boxed);
}

/// The text of a joiner includes its suffix. Its fields stay readable, except the first, which marks it as opaque.
std::optional<Pieces> with_piece(World& world, const Run& run, Location builder,
                                 const Pieces& part) {
  const semantics::Object& object = run.config.heap[builder];
  if (world.facts(object.of).name != kJoiner) {
    std::optional<Pieces> text = pieces_of(world, run, Reference(builder));
    if (text) append(*text, part);
    return text;
  }
  const auto text_in = [&](std::string_view field) {
    const Location l = location_of(world.field(object, field));
    return l.is_object() ? pieces_of(world, run, Reference(l)) : std::nullopt;
  };
  const auto delimiter = text_in("delimiter"), suffix = text_in("suffix");
  std::optional<Pieces> text =
      run.is_opaque(builder) ? pieces_of(world, run, Reference(builder)) : text_in("prefix");
  if (!text || !delimiter || !suffix ||
      (!run.is_opaque(builder) && !is_blank(world.field(object, "size"))))
    return {};
  if (run.is_opaque(builder)) {
    text->resize(text->size() - suffix->size());
    append(*text, *delimiter);
  }
  append(*text, part);
  append(*text, *suffix);
  return text;
}

std::optional<Pieces> formatted_pieces(World& world, const Run& run, Location format,
                                       Location arguments) {
  // Only those specifiers that Formatter always accepts.
  static const std::regex kSpecifier(
      R"(%(?:([%n])|(?:([1-9])\$)?((?:-?[1-9]\d?)?[sbcdx]|0[1-9]\d?[dx]|,d|(?:-?[1-9]\d?)?(?:\.\d)?f)))");
  if (!format.is_object() || !arguments.is_object() || run.is_opaque(format) ||
      run.is_opaque(arguments))
    return {};
  const auto units = units_of(world, run, format);
  if (!units) return {};
  std::string text;
  for (const Piece& unit : *units) {
    const auto* n = std::get_if<NumberTerm>(&unit.value);
    if (n == nullptr || !n->is_literal()) return {};
    text += n->value() < 0x80 ? static_cast<char>(n->value()) : '?';
  }
  const semantics::Fields& given = run.config.heap[arguments].fields;
  Pieces all;
  std::size_t used = 0;
  for (std::size_t at = 0; at < text.size();) {
    if (text[at] != '%') {
      all.push_back((*units)[at++]);
      continue;
    }
    std::cmatch found;
    if (!std::regex_search(text.c_str() + at, found, kSpecifier,
                           std::regex_constants::match_continuous))
      return {};
    at += static_cast<std::size_t>(found.length());
    if (found[1].matched) {
      append(all, found[1] == "%" ? characters_of("%") : one_piece(Reference(), "%n"));
      continue;
    }
    const std::size_t index = found[2].matched ? std::stoul(found[2]) : ++used;
    const auto part = index < given.size()
                          ? converted(world, run, found[3], location_of(given[index]))
                          : std::nullopt;
    if (!part) return {};
    append(all, *part);
  }
  return all;
}

}  // namespace heapsum::closure
