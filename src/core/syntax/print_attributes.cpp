// SPDX-License-Identifier: Apache-2.0
// Prints the attributes of declarations, in the forms that read/attribute_parser.cpp reads.
#include <algorithm>
#include <set>

#include <fmt/format.h>

#include <heapsum/syntax/standard.hpp>

#include "pieces.hpp"
#include "read/attribute_words.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

void add_flag(Pieces& p, std::string_view word, bool is_set) {
  if (is_set) p.blank().text(word);
}

template <typename T>
void add_value(Pieces& p, std::string_view word, const T& value) {
  p.put(Fill{}).text(fmt::format("{} {}", word, value));
}

template <typename T>
void add_list(Pieces& p, std::string_view word, const std::set<T>& values) {
  if (values.empty()) return;
  p.put(Fill{}).text(word).blank().open(1);
  for (const T& value : values) {
    if (value != *values.begin()) p.put(Fill{});
    p.text(fmt::format("{}", value));
  }
  p.close();
}

}  // namespace

void add_attributes(Pieces& p, const Field& field) {
  add_flag(p, attribute::kGhost, field.is_ghost);
  add_flag(p, attribute::kOwned, field.is_part);
  add_flag(p, attribute::kUnshared, field.is_sole);
}

void add_attributes(Pieces& p, const Program& program, const Class& declared) {
  add_flag(p, attribute::kStream, declared.is_stream);
  std::set<std::string_view> never_as;
  for (const std::string& name : declared.never_as)  // a type that the program lacks has no effect
    if (name == kObject || std::ranges::count(program.classes, name, &Class::name) > 0)
      never_as.insert(name);
  add_list(p, attribute::kNeverAs, never_as);
}

void add_attributes(Pieces& p, const Method& method) {
  add_flag(p, attribute::kConstructor, method.role == Method::Role::constructor);
  add_flag(p, attribute::kWrapper, method.role == Method::Role::wrapper);
  add_flag(p, attribute::kLibrary, method.is_library);
  add_flag(p, attribute::kIntrinsic, method.is_intrinsic);
}

void add_attributes(Pieces& p, const Program& program) {
  if (program.entry_called != program.entry_method && is_member_name(program.entry_called))
    add_value(p, attribute::kShownAs, program.entry_called);
  if (program.independent_iterations > 0)
    add_value(p, attribute::kIterations, program.independent_iterations);
  if (program.stack) add_value(p, attribute::kStack, *program.stack);
  add_list(p, attribute::kArrayLengths, program.lengths);
  add_list(p, attribute::kTemporaries, program.temporaries);
}

}  // namespace heapsum::syntax
