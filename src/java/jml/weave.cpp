// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jml/weave.hpp>

#include <algorithm>
#include <utility>

#include "made/companion.hpp"
#include "made/members.hpp"
#include "made/question.hpp"
#include "read/outline.hpp"

namespace heapsum::jml {

namespace {

constexpr std::string_view kRuntime =
#include <embedded/jml/Jml.java.inc>
    ;
constexpr std::size_t kMostLines = 60'000;  // that a class file can number, with clauses

/// Copies the user's text, with lines of ours in between.
class Weaver {
 public:
  Weaver(std::string_view text, Woven& woven) : text_(text), woven_(woven) {}

  void weave(std::vector<Insertion> inserted) {
    std::ranges::stable_sort(inserted, {}, &Insertion::at);
    for (const Insertion& i : inserted) {
      if (i.at < at_) continue;  // inside a moved loop condition
      copy(i.at);
      end_line(line_);
      for (const MadeLine& line : i.lines) {
        for (const TextPart& part : line.text.parts()) add(part);
        end_line(line.number);
      }
      line_ += static_cast<std::uint32_t>(std::ranges::count(text_.substr(at_, i.removes), '\n'));
      at_ += i.removes;
    }
    copy(text_.size());
    woven_.lines.push_back(line_);
  }

 private:
  void copy(std::size_t to) {
    for (; at_ < to; ++at_) {
      woven_.text += text_[at_];
      if (text_[at_] == '\n') woven_.lines.push_back(line_++);
    }
  }
  void end_line(std::uint32_t number) {
    woven_.text += '\n';
    woven_.lines.push_back(number);
  }
  void add(const TextPart& part) {
    if (part.from) woven_.origins.push_back({woven_.text.size(), part.text.size(), *part.from});
    woven_.text += part.text;
  }

  std::string_view text_;
  Woven& woven_;
  std::size_t at_ = 0;
  std::uint32_t line_ = 1;
};

/// Gives each type and method the defaults of the command where it sets none. Without JML, only annotations count.
void set_defaults(Outline& outline, const Options& options) {
  const auto complete = [&](Defaults& d) {
    if (d.nullness == Nullness::usual && outline.has_jml)
      d.nullness = options.null == Null::by_annotation ? Nullness::non_null : Nullness::nullable;
    if (!d.math) d.math = options.math;
  };
  for (TypeOutline& type : outline.types) {
    complete(type.defaults);
    for (MethodOutline& m : type.methods) complete(m.defaults);
  }
}

/// A ghost field that cannot be a Java field has no value, like a model field without a represents clause.
void drop_ghost_fields(Outline& outline, Ledger::Of of) {
  for (TypeOutline& type : outline.types) {
    const bool takes_fields =
        of == Ledger::Of::source &&
        (type.kind == TypeOutline::Kind::plain || type.kind == TypeOutline::Kind::enumeration);
    for (Variable& f : type.fields)
      if (f.kind == Variable::Kind::ghost && (!takes_fields || java_type(f.type).empty()))
        f.kind = Variable::Kind::model;
  }
}

/// The clauses of other top-level types may read a spec_public field, which javac allows only if it is not private.
void open_fields(const std::vector<Source>& sources, const Types& types, std::size_t file,
                 std::vector<Insertion>& into) {
  const auto top_level = [](const TypeOutline& t) { return t.name == t.simple; };
  const Outline& outline = types.files()[file];
  if (sources.size() == 1 && std::ranges::count_if(outline.types, top_level) == 1 &&
      std::ranges::all_of(outline.types, [](const TypeOutline& t) { return t.above.empty(); }))
    return;
  for (const TypeOutline& type : outline.types)
    for (const Variable& f : type.fields)
      if (f.hidden_by)
        into.push_back({f.hidden_by->begin,
                        {{"public", sources[file].place(f.hidden_by->begin).line}},
                        f.hidden_by->end - f.hidden_by->begin});
}

void report_strays(const Outline& outline, Ledger& ledger) {
  ledger.report(outline.stray, {});
  const auto stray = [&](Span where) {
    ledger.not_checked({where, "JML outside of the members of a named class"}, {});
  };
  for (const Case& c : outline.stray.cases)
    for (const Said& s : c.clauses) stray(s.where);
  for (const Said& s : outline.stray.of_type) stray(s.where);
  for (const Span comment : outline.unread) {
    const Tokens words = read_annotation(ledger.source().text(), comment);
    const auto is_free = [](const Token& t) { return t.is("nullable") || t.is("spec_public"); };
    if (!std::ranges::all_of(words, is_free)) stray(comment);
  }
}

/// `of`: null for sources.
Result<std::vector<Woven>, std::string> woven_of(const std::vector<Source>& sources,
                                                 std::vector<Outline> outlines,
                                                 const Options& options, const Specified* of) {
  const Ledger::Of kind = of != nullptr ? Ledger::Of::specification : Ledger::Of::source;
  std::uint32_t first = 0;
  for (std::size_t file = 0; file < sources.size(); ++file) {
    first = std::max(
        first, static_cast<std::uint32_t>(std::ranges::count(sources[file].text(), '\n')) + 2);
    for (TypeOutline& type : outlines[file].types) type.file = file;
    set_defaults(outlines[file], options);
    drop_ghost_fields(outlines[file], kind);
  }
  if (of != nullptr) first = of->first;
  const Types types(outlines);
  Ledger ledger(sources, first, kind);
  std::vector<Members> made = members(types, options.exits, ledger);
  std::vector<Woven> all(sources.size());
  for (std::size_t file = 0; file < sources.size(); ++file) {
    Woven& woven = all[file];
    std::vector<Insertion>& inserted = made[file].inserted;
    ledger.turn_to(file);
    report_strays(outlines[file], ledger);
    woven.regions = regions(outlines[file], ledger);
    if (of != nullptr)
      inserted = {{0, companions(outlines[file], inserted, *of, ledger)}};
    else
      open_fields(sources, types, file, inserted);
    Weaver(of != nullptr ? "" : sources[file].text(), woven).weave(std::move(inserted));
    woven.first = first;
    woven.callees = std::move(made[file].callees);
    woven.methods = std::move(made[file].methods);
    woven.with_invariants = std::move(made[file].with_invariants);
    woven.not_checked = ledger.take_not_checked();
    woven.package = outlines[file].package;
    std::ranges::replace(woven.package, '.', '/');
  }
  if (!ledger.messages().empty()) return Failure{ledger.messages()};
  if (first + ledger.clauses().size() > kMostLines)
    return Failure{sources[0].name() + ": error: is too long for contracts to be read\n"};
  for (Woven& woven : all) woven.clauses = ledger.clauses();
  return all;
}

}  // namespace

Result<std::vector<Woven>, std::string> weave(const std::vector<Source>& sources,
                                              const Options& options) {
  std::vector<Outline> outlines;
  for (const Source& source : sources) outlines.push_back(outline_of(source.text()));
  if (std::ranges::none_of(outlines, [](const Outline& o) { return o.has_jml || o.says_null; }))
    return std::vector<Woven>{};
  return woven_of(sources, std::move(outlines), options, nullptr);
}

Result<Woven, std::string> weave_question(const Source& source, const Asked& asked,
                                          const Options& options) {
  const std::string_view text = source.text_of(source.files().front().where);
  const std::vector<Source> sources{source};
  std::vector<Outline> outlines{outline_of(text)};
  set_defaults(outlines[0], options);
  // Only the contracts give a ghost field its values.
  drop_ghost_fields(outlines[0], Ledger::Of::specification);
  Woven woven;
  woven.first = static_cast<std::uint32_t>(std::ranges::count(text, '\n')) + 2;
  Ledger ledger(sources, woven.first, Ledger::Of::source);
  Members made = question_members(Types(outlines), asked, source.files().back().where, ledger);
  if (!ledger.messages().empty()) return Failure{ledger.messages()};
  if (const auto left_out = ledger.take_not_checked(); !left_out.empty()) {
    const NotChecked& part = left_out.front();
    return Failure{"heapsum: error: --where: this cannot be evaluated" +
                   part.what.substr(part.what.find(':', part.location.size() + 1)) + "\n"};
  }
  Weaver(text, woven).weave(std::move(made.inserted));
  woven.methods = std::move(made.methods);
  woven.clauses = ledger.clauses();
  woven.package = outlines[0].package;
  std::ranges::replace(woven.package, '.', '/');
  return woven;
}

Result<Woven, std::string> weave_specification(const Source& source, const Options& options,
                                               const Specified& of) {
  const std::vector<Source> sources{source};
  std::vector<Outline> outlines{outline_of(sources[0].text())};
  outlines[0].has_jml = true;
  auto woven = woven_of(sources, std::move(outlines), options, &of);
  if (!woven) return Failure{woven.error()};
  return woven.value()[0];
}

std::string warnings(const Source& source) {
  std::string all;
  for (const Diagnostic& d : misread_comments(source.text())) all += render_warning(d, source);
  return all;
}

std::string runtime_source() { return std::string(kRuntime); }

}  // namespace heapsum::jml
