// SPDX-License-Identifier: Apache-2.0
#include "entry.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/assumptions/input_classes.hpp>

#include "models/graft.hpp"
#include "unknown/ranges.hpp"

namespace heapsum::lower {

namespace {

const syntax::Class& class_named(const syntax::Program& program, const std::string& name) {
  const auto c = std::ranges::find(program.classes, name, &syntax::Class::name);
  HS_CHECK(c != program.classes.end());
  return *c;
}

/// The class that the program begins in and those above it, then their interfaces and those above these.
std::vector<const syntax::Class*> above_entry(const syntax::Program& program) {
  std::vector<const syntax::Class*> all{&class_named(program, program.entry_class)};
  while (all.back()->extends) all.push_back(&class_named(program, all.back()->extends->name));
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const syntax::Super& interface : all[i]->interfaces)
      all.push_back(&class_named(program, interface.name));
  return all;
}

bool uses_first_local(const classfile::Code& code) {
  return std::ranges::any_of(code.instructions, [](const classfile::Instruction& i) {
    const auto* local = std::get_if<classfile::Local>(&i.operand);
    return local != nullptr && local->index == 0;
  });
}

/// What the entry point names: the nearest that has a body.
syntax::Method entry_method(const syntax::Program& program) {
  for (const syntax::Class* c : above_entry(program))
    for (const syntax::MethodId m : c->methods)
      if (program[m].name == program.entry_method &&
          program[m].kind != syntax::Method::Kind::abstract)
        return program[m];
  HS_CHECK(false);
  return {};
}

/// A method of the entry's class that calls the entry, and takes its place.
void become_entry(syntax::Program& program, syntax::Method made, const std::string& body) {
  made.body = graft(program, body, program[made.body].where);
  const auto in = std::ranges::find(program.classes, program.entry_class, &syntax::Class::name);
  in->methods.emplace_back(program.methods.size());
  made.role = syntax::Method::Role::wrapper;
  program.entry_method = made.name;
  program.methods.push_back(std::move(made));
}

}  // namespace

void Entry::enter(syntax::Program& program, const MethodPlace& place, const std::string& of) {
  is_about_runtime_ = classfile::is_of_the_runtime(of) && !parts_.elements.is_on();
  if (classfile::is_of_the_runtime(of)) {
    parts_.kept.leave_library_raw();
    parts_.implementations.use_all_chosen();
  }
  is_main_ = place.method->flags.is_static() && place.method->name == "main" &&
             place.method->descriptor == "([Ljava/lang/String;)V";
  asks_for_words_ = !is_main_ || uses_first_local(*place.method->code);
  initialises_ = parts_.initialisers.started(of, "");
  parts_.initialisers.begins_with(of);
  program.entry_class = classes_.reach(of).as.name;
  if (!place.method->flags.is_static()) parts_.shared.constant_for(of);
  for (const classfile::FieldType& type : place.method->type->parameters)
    if (type.is_reference()) {
      parts_.shared.constant_for(name_of(type));
      parts_.stubs.may_be_given(std::string(type.class_name));
    }
  place_ = place;
  parts_.elements.enter(place, of);
  if (has_input_ && !classfile::is_of_the_runtime(of)) note_types();
  is_constructor_ = place.method->name == "<init>";
  program.entry_method =
      is_constructor_ ? methods_.request_constructor(place, of).name : methods_.request(place).name;
}

void Entry::follow_streams() {
  if (!has_input_ || is_about_runtime_) return;
  const assumptions::InputClasses inputs = facts_.inputs_of(place_.owner->name, *place_.method);
  for (const assumptions::Upstream& upstream : inputs.upstreams) {
    std::string all = "true";
    for (const auto& [owner, method] : upstream.filters) {
      const Member filter = methods_.request({&hierarchy_.find(owner), method});
      // An element on which a filter fails gets no further. That failure is the filter's own.
      all = fmt::format("((try ({} @ {} {{0}}) (catch {} thrown! false)) and {})", filter.owner,
                        filter.name, classes_.type_name(object("java/lang/RuntimeException")), all);
    }
    for (const std::string& condition : upstream.conditions)
      all = fmt::format("({} and {})", condition, all);
    streamed_ = streamed_.empty() ? all : fmt::format("({} or {})", streamed_, all);
  }
}

void Entry::note_types() {
  const std::vector<Generic> all = parts_.generics.parameters(place_);
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::string of(place_.method->type->parameters[i].class_name);
    if (says_arguments(all[i]) && all[i]->name == of && classes_.wrong_class(of).empty())
      typed_[i] = {all[i], parts_.instantiations.noting(of, all[i])};
  }
}

/// What their types and annotations say, in Javalite; empty: nothing.
std::string Entry::promised_of_arguments(const syntax::Method& entry) {
  std::string all;
  for (const auto& [i, noted] : typed_)
    if (parts_.instantiations.has_contrary(noted.first))
      all += fmt::format("({} @ {} {}) ", noted.second.owner, noted.second.name,
                         entry.parameters[i].name);
  for (std::size_t i = 0; has_input_ && i < entry.parameters.size(); ++i)
    for (const std::string& limit : range_of(place_, i, entry.parameters[i].name))
      all += fmt::format("(assume {}) ", limit);
  return all;
}

void Entry::start_with_new(syntax::Program& program) {
  if (!is_constructor_) return;
  syntax::Method made = entry_method(program);
  std::string body = fmt::format("((new {}) @ {}", program.entry_class, made.name);
  for (const syntax::Parameter& p : made.parameters) body += " " + p.name;
  made.kind = syntax::Method::Kind::of_class;
  made.name = methods_.name("#new", {"start-" + made.name});
  become_entry(program, std::move(made), body + ")");
}

std::string Entry::asked(const MethodPlace& place, const std::string& of) {
  parts_.mentioned.by(*place.owner);
  methods_.call_on_objects(of, place);
  if (place.method->flags.is_static())
    initialises_ += parts_.initialisers.started(place.owner->name, "");
  const std::string name = methods_.request(place).name;
  return fmt::format("{}.{}", classes_.reach(of).as.name, name);
}

/// Calls the entry method, `made`, of which it takes away what it does not get from the input.
std::string Entry::start(const syntax::Program& program, syntax::Method& made) {
  std::string body = promised_of_arguments(made);
  for (const Fields::Empty& e : fields_.empty())
    body += fmt::format("({} $ {} := {}) ", e.owner, e.name, e.value);
  const std::string on = made.kind == syntax::Method::Kind::of_class
                             ? program.entry_class
                             : parts_.shared.constant_or(program.entry_class, "this");
  if (is_main_ && !gives_no_words())
    body += fmt::format("(assume ({} != null)) ", made.parameters[0].name);
  body += initialises_;
  if (!streamed_.empty()) {
    const syntax::Parameter& p = made.parameters[0];
    const std::string element = parts_.shared.constant_or(p.type.name, p.name);
    body += fmt::format(" (assume {})", fmt::format(fmt::runtime(streamed_), element));
  }
  body += fmt::format(" ({} @ {}", on, program.entry_method);
  if (gives_no_words()) {
    body += fmt::format(" (new {} 0)", made.parameters[0].type.name);
    made.parameters.clear();
  }
  for (const syntax::Parameter& p : made.parameters)
    body += " " + parts_.shared.constant_or(p.type.name, p.name);
  return fmt::format("(begin {}))", body);
}

void Entry::start_fresh(syntax::Program& program) {
  syntax::Method made = entry_method(program);
  if (fields_.empty().empty() && has_input_ && !is_main_ && streamed_.empty() &&
      promised_of_arguments(made).empty())
    return;
  const std::string body = start(program, made);
  made.name = methods_.name("#start", {"start-" + program.entry_method});
  become_entry(program, std::move(made), body);
}

}  // namespace heapsum::lower
