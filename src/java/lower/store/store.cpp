// SPDX-License-Identifier: Apache-2.0
#include <heapsum/lower/store.hpp>

#include <algorithm>
#include <utility>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/standard.hpp>

#include "attributes.hpp"
#include "stored_code.hpp"
#include "tables.hpp"

namespace heapsum::lower {

namespace {

/// A store as one program sees it. It notes Java's names of all that the program takes.
class ProgramLibrary final : public syntax::Library {
 public:
  ProgramLibrary(std::shared_ptr<StoredCode> code, const syntax::Program& program, JavaNames& names)
      : code_(std::move(code)),
        world_(code_->world()),
        program_(program),
        names_(names),
        tables_(*code_, program) {}

  std::optional<syntax::Class> find_class(const std::string& name) override {
    const auto lock = code_->lock();
    const auto found = world_.classes.named(name);
    if (!found) return {};
    const syntax::Class& known = *found->as;
    syntax::Class c{name, {}, {}, {}, known.kind, known.extends, known.interfaces};
    c.never_as = known.never_as;
    c.is_stream = known.is_stream;
    if (found->internal.starts_with('#')) return c;
    names_.classes.emplace(name, found->internal);
    if (!c.extends && c.kind != syntax::Class::Kind::interface)
      c.extends = syntax::Super{world_.classes.class_of_objects(), {}};
    return c;
  }

  std::vector<syntax::Field> fields_of(const std::string& of) override {
    const auto lock = code_->lock();
    const std::string owner = internal_name(of);
    std::vector<syntax::Field> all = code_->fields_of(owner);
    for (const syntax::Field& f : all) note_field(of, owner, f.name);
    return all;
  }

  std::optional<syntax::Field> find_static(const std::string& in,
                                           const std::string& name) override {
    const auto lock = code_->lock();
    const auto [owner, c] = world_.classes.named(in).value();
    const auto at = std::ranges::find(c->of_class, name, &syntax::Field::name);
    if (at == c->of_class.end()) return {};
    if (owner == kConstants) tables_.note_field(name);
    note_field(in, owner, name);
    syntax::Field field = *at;
    field.is_ghost = !world_.fields.is_input(owner, name);  // so it starts as in a fresh JVM
    return field;
  }

  std::optional<Declaration> find_method(const std::string& in, const std::string& name) override {
    const auto lock = code_->lock();
    const auto owner = world_.classes.named(in);
    if (!owner) return {};
    const auto id = code_->find_method(owner->internal, name);
    if (!id) return {};
    if (owner->internal == kConstants) tables_.note_method(world_.program[*id]);
    return code_->declaration(*id);
  }

  Declaration implementation(const std::string& of, Key declared) override {
    const auto lock = code_->lock();
    return code_->declaration(
        code_->implementation(internal_name(of), syntax::MethodId(declared.index())));
  }

  std::shared_ptr<const Body> body(Key of) override {
    const auto lock = code_->lock();
    const syntax::MethodId id(of.index());
    StoredBody stored = code_->body(id);
    if (const Job* job = code_->job(id)) note_unknown(job->place);
    if (!stored) return tables_.body(id);
    note_pooling(*stored);
    // The linker appends a final body to the program at once.
    for (const auto& [at, pc] : stored->instructions)
      names_.instructions.emplace(syntax::ExprId(program_.exprs.size() + at.index()), pc);
    return stored;
  }

 private:
  std::string internal_name(const std::string& of) {
    return world_.classes.named(of).value().internal;
  }

  void note_field(const std::string& in, const std::string& owner, const std::string& name) {
    if (std::string java = world_.fields.java_name(owner, name); !java.empty())
      names_.fields.try_emplace({in, name}, JavaNames::Member{owner, std::move(java)});
  }

  /// Reports tell pooled strings from others only if the program does.
  void note_pooling(const Body& body) {
    for (const syntax::Expr& e : body.exprs)
      if (const auto* read = std::get_if<syntax::ReadField>(&e.node);
          read && read->field == kIsShared)
        names_.stands_for.try_emplace({std::string(syntax::kString), read->field},
                                      JavaNames::Member{std::string(kString), {}});
  }

  void note_unknown(const MethodPlace& place) {
    for (const JavaNames::Unknown& one : world_.answers.asked())
      if (one.method == place.method->name && one.owner == place.owner->name &&
          one.descriptor == place.method->descriptor)
        names_.unknown.push_back(one);
  }

  std::shared_ptr<StoredCode> code_;
  World& world_;
  const syntax::Program& program_;
  JavaNames& names_;
  Tables tables_;
};

void name_entry(StoredCode& code, const std::string& owner, syntax::Program& program,
                JavaNames& names) {
  const auto lock = code.lock();
  World& world = code.world();
  const Klass& k = world.hierarchy.find(owner);
  HS_CHECK(k.file != nullptr);
  const classfile::Method* main = world.hierarchy.path().methods_named(*k.file, "main").at(0);
  const syntax::Library::Declaration entry = code.declaration(code.add_entry({&k, main}));
  program.entry_class = entry.owner;
  program.entry_method = entry.method.name;
  program.entry_called = names.entry_method = main->name;
  names.entry_owner = names.entry_declared_in = owner;
  names.entry_descriptor = main->descriptor;
  names.entry_is_static = true;
}

}  // namespace

std::shared_ptr<Store> empty_store(std::shared_ptr<classfile::ClassPath> classes) {
  return std::make_shared<Store>(std::move(classes));
}

std::optional<std::string> Store::add(const std::string& folder) {
  const std::lock_guard lock(mutex_);
  if (!code_) {
    if (const auto object = classes_->find(kObject); !object || object.value() == nullptr)
      return "there is no JDK class library";
    code_ = std::make_shared<StoredCode>(classes_);
    declare_tables(*code_);
  }
  classes_->add_directory(folder);
  return {};
}

Store::Link Store::link(const std::string& internal_name, syntax::Program& program,
                        JavaNames& names, std::function<void()> on_body) {
  name_entry(*code_, internal_name, program, names);
  program.source = Source(classfile::java_name(internal_name), std::vector<SourceLine>{});
  program.origin = syntax::Program::Origin::class_files;
  program.independent_iterations = kIndependentIterations;
  program.stack = kSureStack;
  names.are_shared = true;
  names.classes.emplace(syntax::kObject, kObject);
  Link made{std::make_unique<ProgramLibrary>(code_, program, names), {}};
  made.linker = syntax::link_entry(program, *made.library, std::move(on_body));
  return made;
}

}  // namespace heapsum::lower
