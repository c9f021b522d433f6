// SPDX-License-Identifier: Apache-2.0
#include "stored_code.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>

#include "made/literals.hpp"
#include "models/graft.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

using syntax::MethodId;

bool is_dispatched(const Job& job) {
  const auto flags = job.place.method->flags;
  return !job.is_constructor && !job.is_own && !flags.is_static() && !flags.is_private();
}

std::string generated_key(const std::string& owner, const std::string& name) {
  return (owner == kObject ? std::string(kObjectMethods) : owner) + " " + name;
}

}  // namespace

StoredCode::StoredCode(std::shared_ptr<classfile::ClassPath> path)
    : path_(std::move(path)),
      no_facts_(*path_, {}, {}),
      world_(models::applied_to(*path_, models::Selection::all), no_facts_, /*makes_stubs=*/true,
             /*has_input=*/false, /*is_first=*/true,
             /*is_stored=*/true) {
  world_.fields.pass_over();
  const std::string object(kObject);
  get_class_ = world_.methods.id_of(
      world_.hierarchy.method(object, "getClass", "()Ljava/lang/Class;").value());
  copy_ = MethodId(world_.program.methods.size());
  generated_[generated_key(object, world_.object_methods.copy())] = copy_;
  world_.methods.add_method(kObjectMethods, world_.object_methods.copy(), "Object", "null");
}

/// A whole program would get the bodies of these methods next. Here they wait for a call.
void StoredCode::take_requests() {
  while (world_.methods.has_job()) {
    const Job job = world_.methods.next_job();
    methods_[job.id] = {job.place.owner->name, job};
    by_name_.try_emplace(world_.program[job.id].name, job.id);
  }
  for (Methods::Text& text : world_.methods.take_texts()) {
    if (const syntax::Method& m = world_.program[text.id]; m.kind == syntax::Method::Kind::of_class)
      generated_[generated_key(text.owner, m.name)] = text.id;
    methods_[text.id] = {text.owner, {}, [body = std::move(text.body)] { return body; }};
  }
}

StoredCode::Stored& StoredCode::stored(MethodId id) {
  take_requests();
  return methods_.at(id);
}

const Job* StoredCode::job(MethodId id) {
  const std::optional<Job>& job = stored(id).job;
  return job ? &*job : nullptr;
}

const std::vector<syntax::Field>& StoredCode::fields_of(const std::string& of) {
  if (const auto known = fields_.find(of); known != fields_.end()) return known->second;
  const classfile::ClassFile* file = of.starts_with('#') ? nullptr : world_.hierarchy.find(of).file;
  std::vector<syntax::Field> all;
  const auto add = [&](const std::string& name, const std::string& descriptor) {
    const std::string written = world_.fields.added(of, name, descriptor, false);
    if (std::ranges::count(all, written, &syntax::Field::name) > 0) return;
    all.push_back(
        *std::ranges::find(world_.classes.home(of).fields, written, &syntax::Field::name));
    all.back().is_ghost = is_ghost_name(written);
  };
  for (const auto& [name, descriptor] : model_fields(of))
    if (file == nullptr || !world_.hierarchy.field(of, name, descriptor)) add(name, descriptor);
  if (file != nullptr)
    for (const classfile::Field& f : file->fields)
      if (!f.flags.is_static() &&
          std::ranges::count(file->fields, f.name, &classfile::Field::name) == 1)
        add(std::string(f.name), std::string(f.descriptor));
  return fields_[of] = std::move(all);
}

/// Which overrides were requested so far must not matter, so the class files resolve a call.
std::optional<MethodId> StoredCode::find_method(const std::string& in, const std::string& name) {
  take_requests();
  if (const auto at = generated_.find(generated_key(in, name)); at != generated_.end())
    return at->second;
  const auto namesake = by_name_.find(name);
  if (namesake == by_name_.end()) return {};
  const Job& any = *job(namesake->second);
  if (!is_dispatched(any)) return any.id;
  const std::pair call(in, any.id);
  if (const auto known = resolved_.find(call); known != resolved_.end()) return known->second;
  const classfile::Method& m = *any.place.method;
  for (const Klass* k : world_.hierarchy.above_of(in.starts_with('#') ? std::string(kObject) : in))
    if (const auto place = world_.hierarchy.method(k->name, m.name, m.descriptor))
      if (const MethodId id = world_.methods.id_of(*place); world_.program[id].name == name)
        return resolved_[call] = id;
  return {};
}

MethodId StoredCode::implementation(const std::string& of, MethodId declared) {
  const std::pair call(of, declared);
  if (const auto known = selected_.find(call); known != selected_.end()) return known->second;
  return selected_[call] =
             declared == get_class_ || declared == copy_
                 ? add_override(of, declared)
                 : world_.methods.selected_in(world_.hierarchy.find(of), job(declared)->place);
}

MethodId StoredCode::add_override(const std::string& of, MethodId declared) {
  const std::string text = declared == copy_ ? copy_of(of) : world_.constants.class_object(of);
  const syntax::Method like = world_.program[declared];
  world_.methods.add_method(of, like.name, like.result.name, text);
  return MethodId(world_.program.methods.size() - 1);
}

std::string StoredCode::copy_of(const std::string& of) {
  std::string all;
  for (const Klass* k = &world_.hierarchy.find(of); k->file != nullptr;
       k = &world_.hierarchy.find(k->super))
    for (const syntax::Field& f : fields_of(k->name))
      all += fmt::format("(n $ {0} := (this $ {0})) ", f.name);
  return fmt::format("(var {0} n := (new {0}) in (begin {1}n))", world_.classes.home(of).name, all);
}

syntax::Library::Declaration StoredCode::declaration(MethodId id) {
  const Stored& one = stored(id);
  syntax::Library::Declaration made{syntax::Library::Key(id.index()),
                                    world_.classes.home(one.owner).name, world_.program[id]};
  made.method.overridden =
      id == get_class_ || id == copy_ ||
      (one.job && is_dispatched(*one.job) && !one.job->place.method->flags.is_final() &&
       !one.job->place.owner->file->flags.is_final());
  return made;
}

MethodId StoredCode::add_entry(const MethodPlace& place) {
  const MethodId id = world_.methods.id_of(place);
  stored(id).job.value().is_entry = true;
  return id;
}

void StoredCode::add_function(const ModelName& name, std::function<std::string()> text) {
  if (generated_.contains(generated_key(name.owner, name.name))) return;
  const auto type = classfile::parse_method_descriptor(name.descriptor).value();
  world_.methods.add_function(name.owner, name.name, type.parameters,
                              world_.classes.type_name(type.returns.value()), {});
  stored(MethodId(world_.program.methods.size() - 1)).text = std::move(text);
}

StoredBody StoredCode::body(MethodId id) {
  const auto shared = [](LoweredBody body) {
    return std::make_shared<const LoweredBody>(std::move(body));
  };
  Stored& one = stored(id);
  if (!one.job && !one.text) return nullptr;
  if (one.job && one.job->is_entry) return shared(lowered(*one.job));
  StoredBody& kept = one.job ? bodies_[{one.job->place.owner, one.job->place.method}] : one.body;
  if (!kept) kept = shared(one.job ? lowered(*one.job) : body_from(id, one.text()));
  return kept;
}

LoweredBody StoredCode::lowered(const Job& job) {
  const auto unsupported = [&](const std::string& what) {
    return body_from(job.id, fmt::format("(unsupported {})", literal_of(what)));
  };
  if (job.is_missing) return unsupported("the missing method " + java_name(job.place));
  begin_body();
  if (const auto wrong = lower_job(world_, job, {false, Bodies::own}, resumption_))
    return unsupported(wrong->substr(0, wrong->find('\n')));
  // A frame is about the objects that were there at the entry, which has none that can change.
  for (syntax::Expr& e : world_.program.exprs)
    if (std::holds_alternative<syntax::Unchanged>(e.node)) e.node = syntax::Boolean{true};
  resumption_.finish_alone(job.id, &job.place);
  return take_body(job.id);
}

LoweredBody StoredCode::body_from(MethodId id, const std::string& text) {
  begin_body();
  world_.program.methods[id.index()].body =
      graft(world_.program, text, world_.places.model_span(stored(id).owner));
  resumption_.finish_alone(id, nullptr);
  return take_body(id);
}

/// The world's program holds the expressions of one body at a time. Its first line is the same for all.
void StoredCode::begin_body() {
  world_.program.exprs.clear();
  world_.remarks = {};
  world_.places.take_lines();
  world_.places.model_span(std::string(kConstants));
}

LoweredBody StoredCode::take_body(MethodId id) {
  std::vector<syntax::Expr>& exprs = world_.program.exprs;
  LoweredBody body{{{std::move_iterator(exprs.begin()), std::move_iterator(exprs.end())},
                    world_.program[id].body,
                    {},
                    world_.places.take_lines()},
                   std::move(world_.remarks.instructions)};
  for (const syntax::Parameter& p : world_.program[id].parameters)
    body.parameters.push_back(p.name);
  return body;
}

}  // namespace heapsum::lower
