// SPDX-License-Identifier: Apache-2.0
#include "companion.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "clause_writer.hpp"

namespace heapsum::jml {

namespace {

class CompanionWriter {
 public:
  CompanionWriter(const Outline& outline, const std::vector<Insertion>& inserted,
                  const Specified& of, Ledger& ledger)
      : outline_(outline), inserted_(inserted), of_(of), ledger_(ledger) {}

  Made write() {
    copy({0, outline_.behind_imports});
    types_in("");
    return std::move(made_);
  }

 private:
  void add(std::string text, Span where) {
    made_.push_back({Text(std::move(text)), ledger_.line(where)});
  }

  /// The user's text, line by line.
  void copy(Span all) {
    for (std::uint32_t at = all.begin; at < all.end;) {
      const auto end = static_cast<std::uint32_t>(
          std::min<std::size_t>(ledger_.source().text().find('\n', at), all.end));
      const Token line{Token::Kind::text, {at, end}, ledger_.source().text_of({at, end})};
      made_.push_back({joined(line), ledger_.line(line.where)});
      at = end + 1;
    }
  }

  [[nodiscard]] const Made* inserted_at(std::uint32_t at) const {
    const auto found = std::ranges::find(inserted_, at, &Insertion::at);
    return found == inserted_.end() ? nullptr : &found->lines;
  }

  void types_in(const std::string& outer) {
    for (const TypeOutline& type : outline_.types) {
      if (type.name != outer + type.simple) continue;
      if (type.is_static && type.kind != TypeOutline::Kind::enumeration)
        companion(type, outer.empty() ? "" : "static ");
      else if (inserted_at(type.close) != nullptr)
        ledger_.wrong({{type.where, "contracts of an enum or an inner class need its source", {}}});
    }
  }

  void companion(const TypeOutline& type, const char* modifier) {
    const bool is_interface = type.kind == TypeOutline::Kind::interface;
    add(fmt::format("{0}{1} {2}{3}{4} extends {2}{5} {{", modifier,
                    is_interface ? "interface" : "abstract class", type.simple, kCompanion,
                    type.type_parameters, arguments_of(type.type_parameters)),
        type.where);
    add(padding(), type.where);
    if (!is_interface)
      add(fmt::format("{}{}() throws Throwable {{}}", type.simple, kCompanion), type.where);
    for (const Variable& f : type.fields)
      if (f.kind == Variable::Kind::java)
        add(fmt::format("{0}{1} {2}{3}() {{ return {3}; }}", f.is_static ? "static " : "", f.type,
                        kForJavac, f.name),
            f.where);
    for (const MethodOutline& m : type.methods)
      if (!m.is_implicit) method(type, m);
    if (const Made* lines = inserted_at(type.close))
      made_.insert(made_.end(), lines->begin(), lines->end());
    types_in(type.name + "$");
    add("}", type.where);
  }

  /// javac numbers constants as it meets them. These take the numbers that the class has given away.
  [[nodiscard]] std::string padding() const {
    constexpr std::size_t kUnusual = 1'937'460'281, kInMethod = 10'000;
    std::string text;
    for (std::size_t from = 0; from < of_.constants; from += kInMethod) {
      text += fmt::format("static void {}{}(int n) {{", kForJavac, from);
      for (std::size_t i = from; i < std::min(from + kInMethod, of_.constants); ++i)
        text += fmt::format("n={};", kUnusual + i);
      text += "} ";
    }
    return text;
  }

  /// One with a body is new, for clauses to call. Another is declared, so that it is looked for in the class.
  void method(const TypeOutline& type, const MethodOutline& m) {
    if (m.has_body) {
      add(heading(type, m, m.name) + " {", m.where);
      return copy({m.body, m.end});
    }
    const std::string code = (m.is_constructor() ? "new" : m.name) + std::string(kCode);
    add(heading(type, m, code) + " { throw null; }", m.where);
    const Made* asserted = inserted_at(m.body);
    if (m.is_constructor() || asserted == nullptr || !of_.guards_calls) return;
    add(heading(type, m, m.name) + " {", m.where);
    made_.insert(made_.end(), asserted->begin(), asserted->end());
    add(fmt::format("{}{}({}); }}", m.result == "void" ? "" : "return ", code, m.argument_list()),
        m.where);
  }

  const Outline& outline_;
  const std::vector<Insertion>& inserted_;
  const Specified& of_;
  Ledger& ledger_;
  Made made_{};
};

}  // namespace

std::string heading(const TypeOutline& type, const MethodOutline& m, const std::string& name) {
  return fmt::format("{}{} {}({})", head_of({type, &m, {}, m.is_static}),
                     m.is_constructor() ? "void" : m.result, name, m.parameter_list());
}

Made companions(const Outline& outline, const std::vector<Insertion>& inserted, const Specified& of,
                Ledger& ledger) {
  return CompanionWriter(outline, inserted, of, ledger).write();
}

}  // namespace heapsum::jml
