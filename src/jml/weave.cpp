// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jml/weave.hpp>

#include <algorithm>
#include <utility>

#include "made/companion.hpp"
#include "made/members.hpp"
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
      copy(i.at);
      end_line(line_);
      for (const MadeLine& line : i.lines) {
        for (const TextPart& part : line.text.parts()) add(part);
        end_line(line.number);
      }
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

std::vector<Declared> declared(const Outline& outline) {
  std::vector<Declared> all;
  for (const TypeOutline& t : outline.types)
    for (const MethodOutline& m : t.methods)
      all.push_back({t.name, m.name, m.parameters.size(), m.is_pure});
  return all;
}

/// `of`: null for a source.
Result<Woven, std::string> woven_of(const Source& source, const Outline& outline, Null null,
                                    Exits exits, const Specified* of) {
  const auto lines = static_cast<std::uint32_t>(std::ranges::count(source.text(), '\n')) + 1;
  Woven woven;
  woven.first = of != nullptr ? of->first : lines + 1;
  Ledger ledger(source, woven.first,
                of != nullptr ? Ledger::Of::specification : Ledger::Of::source);
  Members made = members(outline, null, exits, ledger);
  woven.regions = regions(outline, ledger);
  if (of != nullptr) made.inserted = {{0, companions(outline, made.inserted, *of, ledger)}};
  if (std::string wrong = ledger.messages(); !wrong.empty()) return Failure{std::move(wrong)};
  Weaver(of != nullptr ? "" : source.text(), woven).weave(std::move(made.inserted));
  woven.callees = std::move(made.callees);
  woven.clauses = ledger.take_clauses();
  if (woven.first + woven.clauses.size() > kMostLines)
    return Failure{source.name() + ": error: is too long for contracts to be read\n"};
  woven.not_checked = ledger.take_not_checked();
  woven.methods = declared(outline);
  woven.package = outline.package;
  std::ranges::replace(woven.package, '.', '/');
  return woven;
}

}  // namespace

Result<std::optional<Woven>, std::string> weave(const Source& source, Null null, Exits exits) {
  const Outline outline = outline_of(source.text());
  if (!outline.has_jml && !outline.says_null) return std::optional<Woven>{};
  auto woven = woven_of(source, outline, null, exits, nullptr);
  if (!woven) return Failure{woven.error()};
  return std::optional(std::move(woven).value());
}

Result<Woven, std::string> weave_specification(const Source& source, Null null,
                                               const Specified& of) {
  Outline outline = outline_of(source.text());
  outline.has_jml = true;
  return woven_of(source, outline, null, Exits::in_turn, &of);
}

std::string runtime_source() { return std::string(kRuntime); }

}  // namespace heapsum::jml
