// SPDX-License-Identifier: Apache-2.0
#include "constants.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "literals.hpp"

namespace heapsum::lower {

Constants::Made Constants::make(const std::string& of, const std::string& body) {
  const syntax::Class& in = classes_.made(kConstants);
  const std::string name = fmt::format("constant-{}", ++count_);
  Made made{fmt::format("({} @ {})", in.name, name), fmt::format("({} $ {})", in.name, name), name};
  fields_.add_static(classes_.made(kConstants), name, type_named(of));
  methods_.add_function(kConstants, name, {}, classes_.home(of).name,
                        fmt::format("(begin (if ({0} = null) ({1} $ {2} := {3}) else null) {0})",
                                    made.field, in.name, name, body));
  return made;
}

std::string Constants::text(std::string_view literal) {
  if (const auto at = texts_.find(literal); at != texts_.end()) return at->second;
  const std::vector<std::uint32_t> units = units_of(literal);
  const bool has_chars = fields_.has_modelled_strings();
  const bool is_split =
      !has_chars && std::ranges::any_of(units, [](std::uint32_t u) { return u > 0xffU; });
  const std::string_view type = has_chars ? "char" : "byte";
  std::string fill;
  std::size_t length = 0;
  const auto add = [&](std::uint32_t n) {
    fill += fmt::format("(v at {} := ({} {})) ", length++, type, n);
  };
  for (const std::uint32_t u : units) {
    add(is_split ? u & 0xffU : u);
    if (is_split) add(u >> 8U);
  }
  fill += "(s $ {field java/lang/String value [B} := v) ";
  if (!has_chars)
    fill += fmt::format("(s $ {{field java/lang/String coder B}} := (byte {})) ", is_split ? 1 : 0);
  const std::string body = fields_.resolved(fmt::format(
      "(var (array {0}) v := (new (array {0}) {1}) in (var {{java/lang/String}} s := (new "
      "{{java/lang/String}}) in (begin {2}(s $ {{field java/lang/String shared! Z}} := true) "
      "(s $ {{field java/lang/String made-here! Z}} := true) s)))",
      type, length, fill));
  return texts_[std::string(literal)] = make(std::string(kString), body).call;
}

std::string Constants::pool(const std::string& equals) {
  equals_ = equals;
  return methods_.name("#pool", {"in-pool"});
}

void Constants::add_pool() {
  if (equals_.empty()) return;
  std::string all;
  for (const auto& [literal, call] : texts_)
    all += fmt::format("(if (p0 @ {0} {1}) (found := {1}) else null) ", equals_, call);
  const std::string string = classes_.home(std::string(kString)).name;
  methods_.add_function(kConstants, pool(equals_), {type_named(kString)}, string,
                        fmt::format("(var {} found := null in (begin {}found))", string, all));
}

std::string Constants::class_object(const std::string& name) {
  if (const auto at = of_classes_.find(name); at != of_classes_.end()) return at->second;
  const std::string body = fields_.resolved(
      fmt::format("(var {{java/lang/Class}} c := (new {{java/lang/Class}}) in (begin (c $ {{field "
                  "java/lang/Class name Ljava/lang/String;}} := {}) c))",
                  text(classfile::java_name(name))));
  Made made = make("java/lang/Class", body);
  classes_by_constant_.emplace(made.name, name);
  class_objects_.push_back({name, std::move(made.field)});
  return of_classes_[name] = std::move(made.call);
}

}  // namespace heapsum::lower
