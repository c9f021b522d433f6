// SPDX-License-Identifier: Apache-2.0
#include "question.hpp"

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/question_names.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>

namespace heapsum::programs {
namespace {

std::optional<syntax::MethodId> lowered_method(const syntax::Program& program,
                                               std::string_view name) {
  const auto at = std::ranges::find_if(program.methods, [&](const syntax::Method& m) {
    return lower::may_be_lowered_as(name, m.name);
  });
  if (at == program.methods.end()) return std::nullopt;
  return syntax::MethodId(static_cast<std::size_t>(at - program.methods.begin()));
}

/// Each wrapper ends with the call of the next method.
syntax::MethodId method_under_test(const syntax::Program& program) {
  syntax::MethodId m = program.entry;
  while (program[m].role == syntax::Method::Role::wrapper) {
    const syntax::Node* last = &program[program[m].body].node;
    while (const auto* steps = std::get_if<syntax::Begin>(last))
      last = &program[steps->body.back()].node;
    const auto* call = std::get_if<syntax::Invoke>(last);
    if (call == nullptr) break;
    m = call->of_class ? call->target
                       : syntax::implementation(program, program.entry_owner, call->target);
  }
  return m;
}

}  // namespace

jml::Asked asked_method(const Target& target, JavaSubject& subject) {
  const lower::JavaNames& names = java_of(target).value();
  const std::string& owner = names.entry_declared_in;
  jml::Asked asked{owner.substr(owner.rfind('/') + 1), names.entry_method};
  const auto [unused, method] =
      method_of(subject.classes(), owner + "." + names.entry_method + names.entry_descriptor);
  if (method == nullptr || !method->code) return asked;
  asked.parameters = method->type->parameters.size();
  asked.line = method->code->line_of(0).value_or(0);
  return asked;
}

Result<Contracted, std::string> with_question(const Wanted& wanted, const std::string& folder) {
  auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  if (!text) return Failure{text.error()};
  Source source(wanted.program, std::move(text).value());
  source.add_file(std::string(syntax::kQuestionFile), wanted.question);
  auto woven =
      jml::weave_question(source, java_options(wanted).asked.value(), {jml::Null::by_default});
  if (!woven) return Failure{woven.error()};
  Contracted made{std::move(source),
                  std::move(woven).value(),
                  {},
                  std::filesystem::path(wanted.program).filename().replace_extension(".java")};
  write_sources(made, folder + "/sources");
  return made;
}

Result<syntax::Question, std::string> question_of(const Target& target, const std::string& text) {
  const syntax::Program& program = target.program;
  const auto test = lowered_method(program, kQuestionTest);
  const syntax::MethodId method = method_under_test(program);
  if (!test || program[method].role == syntax::Method::Role::wrapper)
    return Failure{std::string("heapsum: error: --where cannot be used with this entry\n")};
  syntax::Question question{
      text, method, {}, *test, !java_of(target)->entry_descriptor.ends_with('V')};
  while (const auto old =
             lowered_method(program, fmt::format("{}{}", kQuestionOld, question.old_values.size())))
    question.old_values.push_back(*old);
  return question;
}

}  // namespace heapsum::programs
