// SPDX-License-Identifier: Apache-2.0
#include <heapsum/programs/read.hpp>

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/base/unicode.hpp>
#include <heapsum/programs/build_files.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/syntax/asking.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/racket.hpp>

#include <heapsum/programs/regions.hpp>

namespace heapsum::programs {

namespace {

/// A comment may have any bytes, so only those in a word show that the encoding is wrong.
std::optional<std::size_t> malformed_in_word(Span where, const Source& source) {
  const std::string_view rest =
      source.text().substr(std::min<std::size_t>(where.begin, source.text().size()));
  if (rest.starts_with('(') || rest.starts_with('[')) return {};
  const std::size_t at = first_malformed(rest);
  if (at >= where.end - where.begin) return {};
  return where.begin + at;
}

}  // namespace

std::string rendered(const std::vector<Diagnostic>& wrong, const Source& source) {
  std::string message;
  for (const Diagnostic& d : wrong) {
    if (const auto at = malformed_in_word(d.where, source)) return render(not_utf8(*at), source);
    message += render(d, source);
  }
  return message;
}

std::vector<std::string> assumed_of(const syntax::Program& program, const Wanted& wanted) {
  std::vector<std::string> all;
  for (std::size_t i = 0; i < wanted.assumed.size(); ++i)
    if (std::ranges::find(program.unfit, i) == program.unfit.end())
      all.push_back(wanted.assumed[i]);
  return all;
}

std::optional<syntax::ByContract> contracts_of(const Wanted& wanted) {
  if (wanted.contracts == Contracts::ignored) return {};
  return wanted.by_contract;
}

using syntax::Unfit;

namespace {

/// What is no program, and what to do with it; empty: it may be one.
std::string not_a_program(const std::string& file) {
  for (const char* archive : {".jar", ".jmod", ".zip"})
    if (has_extension(file, archive))
      return fmt::format(
          "{}: error: is an archive of classes, not a program\n"
          "  hint: name a class in it: heapsum run p.Main -cp {}\n",
          file, file);
  return build_file_error(file, "check").value_or("");
}

std::string shown_name(const Wanted& wanted) {
  return wanted.program == "-" ? "<stdin>" : wanted.program;
}

/// The error is a part of a diagnostic about the file that requires it.
Result<std::string, std::string> required_text(const std::string& file, const Wanted& wanted) {
  std::error_code failed;
  if (!std::filesystem::is_regular_file(file, failed))
    return Failure{fmt::format("there is no file {}", file)};
  auto text = read_text_file(file, TextKind::brackets, wanted.encoding);
  if (text) return text;
  const std::string& why = text.error();
  return Failure{"in the required file: " + why.substr(0, why.size() - 1)};
}

}  // namespace

Result<Source, std::string> read_source(const Wanted& wanted) {
  if (std::string why = not_a_program(wanted.program); !why.empty()) return Failure{std::move(why)};
  auto text = read_text_file(wanted.program, TextKind::brackets, wanted.encoding);
  if (!text) return Failure{text.error()};
  Source source(shown_name(wanted), std::move(text).value());
  if (!syntax::is_racket(source)) return source;
  const auto wrong = syntax::add_required_files(
      source, [&](const std::string& file) { return required_text(file, wanted); });
  if (wrong) return Failure{rendered({*wrong}, source)};
  return source;
}

Result<Source, std::string> source_of_text(std::string text, const Wanted& wanted) {
  auto decoded =
      decode_text(shown_name(wanted), std::move(text), TextKind::brackets, wanted.encoding);
  if (!decoded) return Failure{decoded.error()};
  return Source(shown_name(wanted), std::move(decoded).value());
}

void print_warnings(const syntax::Program& program) {
  for (const Diagnostic& d : program.warnings)
    fmt::print(stderr, "{}", render_warning(d, program.source));
}

Result<Target, std::string> read_javalite(const Wanted& wanted) {
  const auto source = read_source(wanted);
  if (!source) return Failure{source.error()};
  auto target = javalite_target(wanted, source.value(), wanted.entry, Unfit::wrong);
  if (target) print_warnings(target.value().program);
  return target;
}

Result<Target, std::string> read_text(std::string text, const Wanted& wanted) {
  const auto source = source_of_text(std::move(text), wanted);
  if (!source) return Failure{source.error()};
  return javalite_target(wanted, source.value(), wanted.entry, Unfit::wrong);
}

namespace {

/// --entry replaces the file's entry line, so an error about the entry does not point at that line.
std::string load_error(const std::vector<Diagnostic>& wrong, const Source& source,
                       const Wanted& wanted) {
  if (wanted.entry.empty() || wrong.size() != 1) return rendered(wrong, source);
  const Diagnostic& d = wrong.front();
  const auto parsed = syntax::parse(source, wanted.entry);
  if (!parsed || parsed.value().entry_at.begin != d.where.begin) return rendered(wrong, source);
  return fmt::format("{}: error: {}\n{}", source.name(), d.message,
                     d.hint.empty() ? "" : fmt::format("  hint: {}\n", d.hint));
}

/// Loads the program of a target again, with the methods of the question. Returns what is wrong, or an empty string.
std::string add_question(Target& target, const Wanted& wanted, const std::string& entry) {
  Source source = target.program.source;
  syntax::Program parsed = syntax::parse(source, entry).value();
  source.add_file(std::string(syntax::kQuestionFile), wanted.question);
  const auto question = syntax::add_question(parsed, source, entry);
  if (!question) return rendered(question.error(), source);
  const syntax::ExprId body = parsed[question.value().method].body;
  auto program = syntax::load_parsed(std::move(parsed), entry, wanted.assumed, Unfit::wrong,
                                     contracts_of(wanted), wanted.keeps, wanted.assumes_tree);
  if (!program) return rendered(program.error(), source);
  target.program = std::move(program).value();
  target.question = question.value();
  // A contract may have moved the body into a method of its own.
  const std::vector<syntax::Method>& methods = target.program.methods;
  if (const auto at = std::ranges::find(methods, body, &syntax::Method::body); at != methods.end())
    target.question->method = syntax::MethodId(static_cast<std::size_t>(at - methods.begin()));
  return {};
}

}  // namespace

Result<Target, std::string> javalite_target(const Wanted& wanted, const Source& source,
                                            const std::string& entry, Unfit unfit) {
  const auto contracts = contracts_of(wanted);
  auto program = syntax::load(source, entry, wanted.assumed, unfit, contracts, wanted.keeps,
                              wanted.assumes_tree);
  if (!program) return Failure{load_error(program.error(), source, wanted)};
  Target target{.file = wanted.program, .program = std::move(program).value()};
  if (std::string wrong = wanted.question.empty() ? "" : add_question(target, wanted, entry);
      !wrong.empty())
    return Failure{std::move(wrong)};
  target.assumed = assumed_of(target.program, wanted);
  if (std::string wrong = set_regions(target, wanted.regions); !wrong.empty())
    return Failure{std::move(wrong)};
  if (target.program.by_contract.empty()) return target;
  auto code = syntax::load(source, entry, wanted.assumed, unfit, syntax::ByContract{}, wanted.keeps,
                           wanted.assumes_tree);
  if (!code) return Failure{rendered(code.error(), source)};
  target.code = std::make_shared<const syntax::Program>(std::move(code).value());
  return target;
}

}  // namespace heapsum::programs
