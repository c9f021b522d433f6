// SPDX-License-Identifier: Apache-2.0
#include "ages.hpp"

#include <vector>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>
#include <heapsum/lower/origin.hpp>

namespace heapsum::lower {

namespace {

constexpr std::string_view kHasAge = "has-age";

}  // namespace

/// Each test in the condition of Ages::by_age leads to its variable.
bool compares_ages(const syntax::Program& program, syntax::ExprId at) {
  using namespace syntax;
  const auto leads_there = [&](ExprId part) { return compares_ages(program, part); };
  return std::visit(
      match{[](const Variable& e) { return e.name == kHasAge; },
            [&](const Assume& e) { return leads_there(e.condition); },
            [&](const Equal& e) { return leads_there(e.left); },
            [&](const ReadField& e) { return !e.of_class && leads_there(e.object); },
            [&](const Cast& e) { return leads_there(e.object); },
            [&](const Invoke& e) { return !e.arguments.empty() && leads_there(e.arguments[0]); },
            [](const auto&) { return false; }},
      program[at].node);
}

/// Each object of the input has a symbolic age. A test for null would split the flows of the program, so intrinsics select p1 in
/// the place of a p0 without an age.
std::string Ages::by_age() {
  if (!by_age_.empty()) return by_age_;
  const std::string aged = classes_.class_of_objects(),
                    any = classes_.type_name(type_named(kObject));
  const auto intrinsic = [&](const std::string& name, const std::vector<std::string>& parameters,
                             const std::string& result, const std::string& body) {
    const std::string written = methods_.name("#" + name, {name});
    syntax::Method& m = methods_.add_method(kObjectMethods, written, result, body);
    m.kind = syntax::Method::Kind::of_class;
    m.is_intrinsic = true;
    for (const std::string& type : parameters)
      m.parameters.push_back({{type, {}}, fmt::format("p{}", m.parameters.size()), {}});
    return fmt::format("{} @ {}", aged, written);
  };
  const std::string has_age =
      intrinsic("isA-with-age", {any, aged}, "bool", fmt::format("(p0 instanceof {})", aged));
  const std::string select =
      intrinsic("select-with-age", {"bool", any, any}, any, "(if p0 p1 else p2)");
  return by_age_ = fmt::format(
             "(var bool {4} := ({0} p0 null) in "
             "(assume ({4} = (((cast {2} ({1} {4} p0 p1)) $ {3}) > (p1 $ {3})))))",
             has_age, select, aged,
             fields_.added(std::string(kObjectMethods), "object-age", "I", false), kHasAge);
}

/// The recorded edges never have a cycle, so the search ends.
std::string Ages::by_search(const FieldPlace& field) {
  const std::string in = classes_.home(field.owner->name).name;
  const auto ghost = [&](std::string_view what, std::string_view descriptor) {
    return fields_.added(field.owner->name,
                         fmt::format("{}-{}-of-{}!", what, member_name(field.field->name), in),
                         std::string(descriptor), false);
  };
  const std::string edge = ghost("edge", field.field->descriptor),
                    is_known = ghost("has-edge", "Z");
  edges_.emplace(in, edge);
  const std::string home = classes_.class_of_objects();
  return fmt::format(
      "((p1 $ {0}) or ((not ({2} @ {3} p0 p1)) and (begin (p1 $ {1} := p0) (p1 $ {0} := true))))",
      is_known, edge, home, name_of_search());
}

void Ages::add_search() {
  if (edges_.empty()) return;
  const std::string home = classes_.class_of_objects(), name = name_of_search();
  std::string body = "(p0 = p1)";
  for (const auto& [in, edge] : edges_)
    body = fmt::format("({0} or ((p0 instanceof {1}) and ({2} @ {3} ((cast {1} p0) $ {4}) p1)))",
                       body, in, home, name, edge);
  methods_.add_function(kObjectMethods, name, {type_named(kObject), type_named(kObject)}, "bool",
                        body);
}

}  // namespace heapsum::lower
