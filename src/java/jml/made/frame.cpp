// SPDX-License-Identifier: Apache-2.0
#include "frame.hpp"

#include <string>
#include <utility>

#include <fmt/format.h>

#include "translate/location.hpp"

namespace heapsum::jml {

namespace {

using Part = StoreLocation::Part;

std::string without_arguments(const std::string& type) { return type.substr(0, type.find('<')); }

/// The method that makes the part. Its name and its type say all of it; its body is for a virtual machine.
std::string made_part(const StoreLocation& l, const std::string& name) {
  const std::string head =
      fmt::format("heapsum.Jml.Part {}(heapsum.Jml.Part more, {} of", name, l.type);
  switch (l.part) {
    case Part::field:
      return fmt::format("{}) {{ return heapsum.Jml.field(more, of, {}.class, \"{}\"); }}", head,
                         without_arguments(l.type), l.field);
    case Part::fields: return head + ") { return heapsum.Jml.fields(more, of); }";
    case Part::objects:
      return fmt::format("{}) {{ return heapsum.Jml.objects(more, {}.class); }}", head, l.type);
    case Part::element:
      return head + ", int index) { return heapsum.Jml.element(more, of, index); }";
    case Part::elements: return head + ") { return heapsum.Jml.elements(more, of); }";
  }
  return {};
}

std::string name_of_part(const StoreLocation& l, const std::string& number) {
  switch (l.part) {
    case Part::field: return fmt::format("field${}${}", number, l.field);
    case Part::fields: return "fields$" + number;
    case Part::objects: return "objects$" + number;
    case Part::element: return "element$" + number;
    case Part::elements: return "elements$" + number;
  }
  return {};
}

/// null where something on the way is.
std::string guarded(const StoreLocation& l) {
  std::string text;
  for (const std::string& step : l.steps) text += fmt::format("{} == null ? null : ", step);
  return text + l.object;
}

struct ArrayLocation {
  const Said* said;
  std::string array, first, last;  // as JML; empty: no limit
  std::string type;
  bool is_range;
};

class FrameWriter {
 public:
  FrameWriter(const Shape& shape, const Types& types, ClauseWriter& writer, Ledger& ledger,
              Made& into)
      : shape_(shape), types_(types), writer_(writer), ledger_(ledger), into_(into) {}

  std::optional<ContractFrame> write(const Case& c) {
    std::optional<ContractFrame> frame;
    bool is_whole = true;
    for (const Said& s : c.clauses) {
      if (s.kind != ClauseKind::assignable) continue;
      const std::string text = writer_.text(s, {0, s.words.size()});
      if (!frame) frame = {ledger_.add(s.where, text), {}};
      for (const Tokens& location : locations_in(s.words, types_, shape_.type, *shape_.method))
        is_whole = add(s, location, *frame) && is_whole;
    }
    if (!is_whole) return {};
    for (const ArrayLocation& a : arrays_)
      if (a.is_range) keep_other_elements(a, *frame);
    return frame;
  }

 private:
  bool add(const Said& s, const Tokens& words, ContractFrame& to) {
    if (words.size() == 1 && words[0].kind == Token::Kind::backslash) {
      if (words[0].is("\\everything")) return false;
      if (words[0].is("\\nothing") || words[0].is("\\strictly_nothing")) return true;
    }
    const Span where = words.empty() ? s.where : Span{words[0].where.begin, words.back().where.end};
    ReadLocation found =
        read_location(words, {0, words.size()}, types_, shape_.type, *shape_.method);
    if (!s.has_semicolon && !found.wrong.empty()) std::swap(found.wrong, found.why_not);
    if (!found.wrong.empty()) ledger_.wrong({{where, found.wrong, {}}});
    if (!found.why_not.empty())
      ledger_.not_checked({where, found.why_not}, {&shape_.type, shape_.method});
    if (!found.read) return false;
    const StoreLocation& l = *found.read;
    if (shape_.method->is_constructor() && l.is_of_this()) return true;  // a new object
    const std::string number = writer_.name("").substr(1);
    FramePart made{name_of_part(l, number),
                   l.type,
                   {},
                   {},
                   ledger_.add(where, "assignable " + written(words, 0, words.size()))};
    const std::string head = head_of(shape_), given = shape_.method->parameter_list();
    if (!l.object.empty()) {
      made.target = "target$" + number;
      into_.push_back({Text(fmt::format("{}{} {}({}) {{ return {}; }}", head, l.type, made.target,
                                        given, guarded(l))),
                       made.line});
    }
    if (l.part == Part::element) {
      const auto index =
          writer_.java(s, part_of(words, *l.index), {types_, shape_.type, shape_.method, s.kind});
      if (!index) return false;
      made.index = "index$" + number;
      into_.push_back(
          {joined(fmt::format("{}int {}({}) throws Throwable {{ return ", head, made.index, given),
                  as_index(index->value), "; }"),
           made.line});
    }
    into_.push_back({Text(head + made_part(l, made.name)), made.line});
    to.parts.push_back(std::move(made));
    const auto text = [&](std::optional<Stretch> in) {
      return in ? written(words, in->begin, in->end) : "";
    };
    if (!l.array.is_empty())
      arrays_.push_back({&s, text(l.array), text(l.index),
                         text(l.part == Part::element ? l.index : l.last), l.type,
                         l.last.has_value()});
    return true;
  }

  void keep_other_elements(const ArrayLocation& of, ContractFrame& to) {
    std::string jml = fmt::format(
        "\\forall int k$; 0 <= k$ && k$ < \\old({0} == null ? 0 : {0}.length)", of.array);
    for (const ArrayLocation& a : arrays_) {
      jml += &a == &of ? " && !(true"
                       : fmt::format(" && !((Object) \\old({}) == \\old({})", a.array, of.array);
      if (!a.first.empty()) jml += fmt::format(" && \\old({}) <= k$", a.first);
      if (!a.last.empty()) jml += fmt::format(" && k$ <= \\old({})", a.last);
      jml += ")";
    }
    const bool has_nan = of.type == "double[]" || of.type == "float[]";
    jml +=
        fmt::format(fmt::runtime(has_nan ? "; Double.compare(\\old({0})[k$], \\old({0}[k$])) == 0"
                                         : "; \\old({0})[k$] == \\old({0}[k$])"),
                    of.array);
    Said condition{ClauseKind::constraint, of.said->where,
                   read_words(jml, {0, static_cast<std::uint32_t>(jml.size())})};
    for (Token& t : condition.words) t.where = {condition.where.begin, condition.where.begin + 1};
    for (ClauseMethod& one : writer_.methods(condition, shape_, into_,
                                             writer_.text(*of.said, {0, of.said->words.size()})))
      to.conditions.push_back(std::move(one));
  }

  const Shape& shape_;
  const Types& types_;
  ClauseWriter& writer_;
  Ledger& ledger_;
  Made& into_;
  std::vector<ArrayLocation> arrays_{};
};

}  // namespace

std::optional<ContractFrame> frame_of(const Case& c, const Shape& shape, const Types& types,
                                      ClauseWriter& writer, Ledger& ledger, Made& into) {
  return FrameWriter(shape, types, writer, ledger, into).write(c);
}

}  // namespace heapsum::jml
