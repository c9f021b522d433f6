// SPDX-License-Identifier: Apache-2.0
// Two versions of a Javalite program: the methods whose code, or whose callees' code, differs. Calls are resolved by name.
#include <algorithm>
#include <map>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/print.hpp>

#include "merging.hpp"

namespace heapsum::equiv {

namespace {

using Names = std::set<std::string>;
/// The text of each declaration, by its class and its name.
using Declarations = std::map<FieldName, std::string>;

std::string signature_of(const syntax::Method& m) {
  std::string text = fmt::format("{} {}", m.kind == syntax::Method::Kind::of_class, m.result.name);
  for (const syntax::Parameter& p : m.parameters) text += " " + p.type.name;
  return text;
}

struct JavaliteVersion {
  syntax::Program program;
  Declarations methods{}, fields{};
  std::map<std::string, std::string> classes{};
  std::map<std::string, Names> calls{}, accesses{};  // by the name of a method

  explicit JavaliteVersion(syntax::Program parsed) : program(std::move(parsed)) {
    for (const syntax::Class& c : program.classes) {
      Names above;
      for (const syntax::Super& one : c.interfaces) above.insert(one.name);
      classes[c.name] = fmt::format("{} {} {} {} {}", static_cast<int>(c.kind), c.is_stream,
                                    c.extends ? c.extends->name : "", above, c.never_as);
      for (const auto* all : {&c.fields, &c.of_class})
        for (const syntax::Field& f : *all)
          fields[{c.name, f.name}] =
              fmt::format("{} {} {} {}", all == &c.fields, f.type.name, f.is_ghost, f.is_sole);
      for (const syntax::MethodId id : c.methods) add(c, program[id]);
    }
  }

  void add(const syntax::Class& c, const syntax::Method& m) {
    std::string& text = methods[{c.name, m.name}] = signature_of(m);
    if (m.kind == syntax::Method::Kind::abstract) return;
    for (const syntax::Parameter& p : m.parameters) text += " " + p.name;
    text += " " + syntax::print(program, m.body);
    for (std::vector<syntax::ExprId> pending{m.body}; !pending.empty();) {
      const syntax::Node& node = program[pending.back()].node;
      pending.pop_back();
      if (const auto* e = std::get_if<syntax::Invoke>(&node)) calls[m.name].insert(e->method);
      if (const auto* e = std::get_if<syntax::ReadField>(&node)) accesses[m.name].insert(e->field);
      if (const auto* e = std::get_if<syntax::WriteField>(&node)) accesses[m.name].insert(e->field);
      for (const syntax::ExprId child : syntax::children(node)) pending.push_back(child);
    }
  }

  /// Adds the methods that call one of these, directly or not.
  void add_callers(Names& all) const {
    std::map<std::string, Names> callers;
    for (const auto& [caller, callees] : calls)
      for (const std::string& callee : callees) callers[callee].insert(caller);
    for (std::vector<std::string> pending(all.begin(), all.end()); !pending.empty();) {
      const Names& next = callers[pending.back()];
      pending.pop_back();
      for (const std::string& caller : next)
        if (all.insert(caller).second) pending.push_back(caller);
    }
  }
};

std::set<FieldName> differing(const Declarations& a, const Declarations& b) {
  std::vector<Declarations::value_type> both;
  std::ranges::set_symmetric_difference(a, b, std::back_inserter(both));
  std::set<FieldName> all;
  for (const auto& [name, text] : both) all.insert(name);
  return all;
}

class JavaliteVersions : public Versions {
 public:
  JavaliteVersions(syntax::Program before, syntax::Program after, Sources given,
                   const std::vector<std::string>& ignored)
      : before_(std::move(before)), after_(std::move(after)), given_(std::move(given)) {
    for (const FieldName& m : differing(before_.methods, after_.methods)) {
      affected_.insert(m.second);
      if (!before_.methods.contains(m)) added.push_back(m.first + "." + m.second);
      if (!after_.methods.contains(m)) removed.push_back(m.first + "." + m.second);
    }
    for (const FieldName& f : differing(before_.fields, after_.fields)) {
      notes.push_back(
          fmt::format("The field {}.{} differs between the versions.", f.first, f.second));
      for (const JavaliteVersion* version : {&before_, &after_})
        for (const auto& [method, fields] : version->accesses)
          if (fields.contains(f.second))
            (is_among(ignored, f) ? affected_ : reshaped_).insert(method);
    }
    affected_.insert(reshaped_.begin(), reshaped_.end());
    for (const JavaliteVersion* version : {&before_, &after_}) {
      version->add_callers(affected_);
      version->add_callers(reshaped_);
    }
  }

  Subject call_sequences(const CallsWish& wish, std::size_t /*calls*/) override {
    return {.name = wish.of,
            .reasons = {"Javalite has no constructors to start call sequences with"}};
  }

  [[nodiscard]] bool has_field(const std::string& name) const override {
    const auto is_named = [&](const auto& field) { return names_field(name, field.first); };
    return std::ranges::any_of(before_.fields, is_named) ||
           std::ranges::any_of(after_.fields, is_named);
  }

  std::optional<Error> select() {
    for (const std::string& invariant : given_.before.assumed) {
      const auto found = resolved(before_, invariant, "--assume-method");
      if (!found) return with_candidates(found.error(), invariant);
      assumed_.push_back(found.value().of + "." + found.value().method);
    }
    for (const auto& [name, text] : before_.classes)
      if (const auto other = after_.classes.find(name);
          other != after_.classes.end() && other->second != text)
        subjects.push_back(
            {.name = name,
             .reasons = {"its kind or its supertypes differ, so no input fits both versions"}});
    if (!subjects.empty()) return {};
    if (!given_.before.entry.empty()) return select_entry();
    const JavaliteEntry own{before_.program.entry_class, before_.program.entry_method};
    if (can_start(before_, own) && !can_start(after_, own))
      subjects.push_back({.name = own.of + "." + own.method,
                          .reasons = {"the new version does not have this entry"}});
    for (const syntax::Class& c : before_.program.classes) {
      Names seen;
      for (const syntax::Class* above : supertypes(before_.program, c.name))
        for (const syntax::MethodId id : above->methods) {
          const JavaliteEntry entry{c.name, before_.program[id].name};
          if (affected_.contains(entry.method) && seen.insert(entry.method).second &&
              (above == &c || before_.program[id].kind != syntax::Method::Kind::of_class) &&
              can_start(before_, entry) && can_start(after_, entry))
            add_subject(entry, entry);
        }
    }
    return {};
  }

 private:
  static bool can_start(const JavaliteVersion& version, const JavaliteEntry& entry) {
    const syntax::Method* m = method_of(version.program, entry);
    return m != nullptr &&
           (m->kind == syntax::Method::Kind::of_class ||
            class_named(version.program, entry.of)->kind == syntax::Class::Kind::concrete);
  }

  /// Takes "C.m", or "m" if only one class declares it.
  static Result<JavaliteEntry, Error> resolved(const JavaliteVersion& version,
                                               const std::string& given, const char* option) {
    std::vector<JavaliteEntry> found;
    if (const std::size_t dot = given.rfind('.'); dot != std::string::npos)
      found.push_back({given.substr(0, dot), given.substr(dot + 1)});
    for (const auto& [name, text] : version.methods)
      if (name.second == given) found.push_back({name.first, given});
    if (found.size() == 1 && method_of(version.program, found[0]) != nullptr) return found[0];
    return Failure{Error{
        fmt::format("heapsum: error: {}: {} has {} {}\n", option, version.program.source.name(),
                    found.size() > 1 ? "several methods" : "no method", given),
        true}};
  }

  /// Adds the hint that `run` gives for an unknown invariant.
  [[nodiscard]] Error with_candidates(Error error, const std::string& invariant) const {
    const auto is_named = [&](const auto& method) { return method.first.second == invariant; };
    if (std::ranges::any_of(before_.methods, is_named)) return error;
    syntax::Program copy = before_.program;
    if (const auto refusal = syntax::assume_before_entry(copy, invariant))
      error.message += fmt::format("  hint: {}\n", refusal->hint);
    return error;
  }

  std::optional<Error> select_entry() {
    const std::string& name = given_.before.entry;
    const auto entry = resolved(before_, name, "--entry");
    if (!entry) return entry.error();
    const auto other =
        resolved(after_, given_.other_entry.empty() ? name : given_.other_entry, "--entry");
    if (!other) return other.error();
    if (!can_start(before_, entry.value()))
      return Error{fmt::format("heapsum: error: --entry: there is no object of {} to call {} on\n",
                               entry.value().of, entry.value().method),
                   true};
    added.clear();
    removed.clear();
    add_subject(entry.value(), other.value());
    return {};
  }

  void add_subject(const JavaliteEntry& entry, const JavaliteEntry& other) {
    const syntax::Method& was = *method_of(before_.program, entry);
    const syntax::Method& now = *method_of(after_.program, other);
    const Place place = after_.program.source.place(now.where.begin);
    const bool is_one = entry.of == other.of && entry.method == other.method;
    Subject& subject = subjects.emplace_back(
        Subject{entry.of + "." + entry.method +
                    (is_one ? "" : fmt::format(" = {}.{}", other.of, other.method)),
                {place.line, place.column, {}, after_.program.source.name()}});
    const bool has_receiver = was.kind != syntax::Method::Kind::of_class;
    if (signature_of(was) != signature_of(now) || (has_receiver && entry.of != other.of))
      subject.reasons.emplace_back(
          "the types of the receiver, the parameters or the result differ");
    else if (reshaped_.contains(entry.method) || reshaped_.contains(other.method))
      subject.reasons.emplace_back("it uses fields that differ, so no input fits both versions");
    else if (!is_one || affected_.contains(entry.method))
      subject.cases.emplace_back([this, entry, other](const PairWish&) {
        return merged(
            {before_.program, after_.program, entry, other, assumed_,
             given_.before.entry.empty() ? syntax::Unfit::nothing : syntax::Unfit::wrong});
      });
  }

  JavaliteVersion before_, after_;
  Sources given_;
  std::vector<std::string> assumed_{};
  Names affected_{}, reshaped_{};  // methods
};

/// Each version has to be a program by itself.
Result<syntax::Program, Error> parsed_program(const std::string& file,
                                              const programs::Wanted& like) {
  programs::Wanted wanted{};
  wanted.program = file;
  wanted.encoding = like.encoding;
  const auto target = programs::read(wanted, 0);
  if (!target) return Failure{Error{target.error()}};
  return syntax::parse(target.value().program.source).value();
}

}  // namespace

OpenedVersions javalite_versions(const Sources& sources, const std::vector<std::string>& ignored) {
  auto before = parsed_program(sources.before.program, sources.before);
  if (!before) return Failure{before.error()};
  auto after = sources.after.empty() ? before : parsed_program(sources.after, sources.before);
  if (!after) return Failure{after.error()};
  auto versions = std::make_shared<JavaliteVersions>(std::move(before).value(),
                                                     std::move(after).value(), sources, ignored);
  if (auto wrong = versions->select()) return Failure{*std::move(wrong)};
  return std::shared_ptr<Versions>(std::move(versions));
}

}  // namespace heapsum::equiv
