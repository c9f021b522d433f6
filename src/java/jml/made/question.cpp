// SPDX-License-Identifier: Apache-2.0
// The expression is written as two `ensures` clauses: one for a run that returns, and one in which each \result throws.
#include "question.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/question_names.hpp>

#include "clause_writer.hpp"

namespace heapsum::jml {
namespace {

constexpr std::string_view kNoResult = "where$fails";

/// Overloads with equally many parameters differ in their lines.
const MethodOutline* asked_method(const TypeOutline& type, const Asked& asked,
                                  const Source& source) {
  const MethodOutline* found = nullptr;
  for (const MethodOutline& m : type.methods)
    if ((m.is_constructor() ? "<init>" : m.name) == asked.method &&
        m.parameters.size() == asked.parameters &&
        (found == nullptr || source.place(m.where.begin).line <= asked.line))
      found = &m;
  return found;
}

Tokens without_result(const Tokens& words) {
  using enum Token::Kind;
  Tokens all;
  for (const Token& t : words) {
    const auto mark = [&](std::string_view text) { return Token{symbol, t.where, text}; };
    if (t.is("\\result"))
      all.append_range(Tokens{mark("("), Token{word, t.where, kNoResult}, mark("("), mark(")"),
                              mark("?"), t, mark(":"), t, mark(")")});
    else
      all.push_back(t);
  }
  return all;
}

class QuestionWriter {
 public:
  QuestionWriter(const Types& types, const TypeOutline& type, MethodOutline method, Ledger& ledger)
      : method_(std::move(method)),
        shape_{type, &method_, std::string(kQuestionPrefix) + "clause", method_.is_static},
        ledger_(ledger),
        writer_(types, ledger) {
    // The caller gives a constructor's object as the receiver.
    if (method_.is_constructor()) method_.result = "void";
    for (Variable& p : method_.parameters)
      if (p.type.ends_with("...")) p.type.replace(p.type.size() - 3, 3, "[]");
  }

  Made write(Span where) && {
    line_ = ledger_.add(where, std::string(ledger_.source().text_of(where)));
    const Tokens words = read_words(ledger_.source().text(), where);
    const std::string returned = test_of({ClauseKind::ensures, where, words});
    if (!ledger_.messages().empty()) return {};
    const Tokens others = without_result(words);
    const std::string failed =
        others.size() == words.size() ? returned : test_of({ClauseKind::ensures, where, others});
    add(fmt::format("boolean {}() {{ throw null; }}", kNoResult));
    std::string parameters = method_.parameter_list();
    if (!parameters.empty()) parameters += ", ";
    if (has_result()) parameters += fmt::format("{} {}, ", method_.result, kResult);
    add(fmt::format(
        "boolean {}({}boolean returned${}) throws Throwable {{ if (returned$ ? {} : {}) "
        "return true; return false; }}",
        kQuestionTest, parameters, old_parameters_, returned, failed));
    return std::move(made_);
  }

 private:
  [[nodiscard]] bool has_result() const { return method_.result != "void"; }
  void add(const std::string& method) { made_.push_back({head_of(shape_) + method, line_}); }

  /// A clause with old values is an object that is made at entry.
  std::string old_test(const ClauseMethod& clause) {
    const std::string type = after_type(method_.result);
    const std::size_t n = olds_++;
    add(fmt::format("{} {}{}({}) throws Throwable {{ return {}({}); }}", type, kQuestionOld, n,
                    method_.parameter_list(), clause.name, method_.argument_list()));
    old_parameters_ += fmt::format(", {0} at${1}, boolean has${1}", type, n);
    return fmt::format("has${0} && at${0}.test({1})", n, has_result() ? kResult : "");
  }

  std::string test_of(const Said& said) {
    std::string arguments = method_.argument_list();
    if (has_result()) arguments += fmt::format("{}{}", arguments.empty() ? "" : ", ", kResult);
    std::string all = "true";
    for (const ClauseMethod& clause : writer_.methods(said, shape_, made_))
      all += " && " +
             (clause.at_entry ? old_test(clause) : fmt::format("{}({})", clause.name, arguments));
    return all;
  }

  MethodOutline method_;
  Shape shape_;
  Ledger& ledger_;
  ClauseWriter writer_;
  Made made_;
  std::uint32_t line_ = 0;
  std::size_t olds_ = 0;
  std::string old_parameters_;
};

}  // namespace

Members question_members(const Types& types, const Asked& asked, Span where, Ledger& ledger) {
  Members made;
  for (const TypeOutline& type : types.files().front().types) {
    for (const MethodOutline& m : type.methods)
      made.methods.push_back({type.name, m.name, m.parameters.size(), m.is_pure});
    const MethodOutline* method =
        type.name == asked.type ? asked_method(type, asked, ledger.source()) : nullptr;
    if (method == nullptr) continue;
    Made lines = QuestionWriter(types, type, *method, ledger).write(where);
    if (!type.has_semicolon)
      lines.insert(lines.begin(), {";", ledger.line({type.close, type.close})});
    made.inserted.push_back({type.close, std::move(lines)});
  }
  if (made.inserted.empty())
    ledger.wrong({{where, "the source does not declare the method that this is about",
                   "name the file and the class that have its code"}});
  if (read_words(ledger.source().text(), where).empty())
    ledger.wrong({{where, "an expression is expected", {}}});
  return made;
}

}  // namespace heapsum::jml
