// SPDX-License-Identifier: Apache-2.0
#include "read.hpp"

#include <algorithm>
#include <filesystem>
#include <memory>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/base/unicode.hpp>
#include <heapsum/programs/deadline.hpp>
#include <heapsum/programs/omitted_fields.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/racket.hpp>

#include "contracts/regions.hpp"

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
  return {};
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

Result<Target, std::string> javalite_target(const Wanted& wanted, const Source& source,
                                            const std::string& entry, Unfit unfit) {
  const auto contracts = contracts_of(wanted);
  auto program = syntax::load(source, entry, wanted.assumed, unfit, contracts);
  if (!program) return Failure{rendered(program.error(), source)};
  Target target{.file = wanted.program, .program = std::move(program).value()};
  target.assumed = assumed_of(target.program, wanted);
  if (std::string wrong = set_regions(target, wanted.regions); !wrong.empty())
    return Failure{std::move(wrong)};
  if (target.program.by_contract.empty()) return target;
  auto code = syntax::load(source, entry, wanted.assumed, unfit, syntax::ByContract{});
  if (!code) return Failure{rendered(code.error(), source)};
  target.code = std::make_shared<const syntax::Program>(std::move(code).value());
  return target;
}

Target java_target(const Wanted& wanted, lower::Lowered lowered) {
  Target target{.file = wanted.program, .program = std::move(lowered.program)};
  target.assumed = assumed_of(target.program, wanted);
  target.java = std::move(lowered.names);
  target.purpose = wanted.purpose;
  target.encoding = wanted.encoding;
  target.printing = std::move(lowered.printing);
  target.unsupported = std::move(lowered.unsupported);
  return target;
}

Result<Targets, std::string> read_with_classes(const Wanted& wanted, double timeout_seconds) {
  Targets one{.file = wanted.program};
  if (!is_java(wanted.program)) {
    auto target = read_javalite(wanted);
    if (!target) return Failure{target.error()};
    one.methods.push_back(std::move(target).value());
    return one;
  }
  const Clock::time_point asked = Clock::now();
  auto opened = JavaSubject::open(wanted);
  if (!opened) return Failure{opened.error()};
  const Clock::time_point begin = counted_from(timeout_seconds, asked);
  const Deadline end = deadline_after(timeout_seconds, begin);
  opened.value()->end_at(end);
  auto lowered = opened.value()->lowered(wanted.entry, syntax::Unfit::wrong, end);
  if (!lowered) return Failure{lowered.error()};
  Target target = java_target(wanted, std::move(lowered).value());
  if (std::string wrong = set_regions(target, opened.value()->regions()); !wrong.empty())
    return Failure{std::move(wrong)};
  target.took = Clock::now() - begin;
  one.methods.push_back(std::move(target));
  one.java = std::move(opened).value();
  return one;
}

Result<Target, std::string> read(const Wanted& wanted, double timeout_seconds) {
  auto one = read_with_classes(wanted, timeout_seconds);
  if (!one) return Failure{one.error()};
  return std::move(std::move(one).value().methods.front());
}

}  // namespace heapsum::programs
