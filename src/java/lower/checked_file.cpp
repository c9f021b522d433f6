// SPDX-License-Identifier: Apache-2.0
#include "checked_file.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/analysis/jdk.hpp>

namespace heapsum::lower {
namespace {

using analysis::Point;
using classfile::Opcode;

std::string source_of(const classfile::ClassFile& c) {
  std::string outermost = classfile::top_level(std::string(c.name));
  if (!c.source_file) return outermost;
  return fmt::format("{}{}", outermost.substr(0, outermost.rfind('/') + 1), *c.source_file);
}

std::vector<const classfile::ClassFile*> checked_classes(World& world, const Start& start) {
  std::vector<const classfile::ClassFile*> all;
  const auto add = [&](std::string name) -> const classfile::ClassFile* {
    std::ranges::replace(name, '.', '/');
    const classfile::ClassFile* file = name.empty() ? nullptr : world.hierarchy.find(name).file;
    if (file != nullptr) all.push_back(file);
    return file;
  };
  for (const std::string& invariant : start.assumed) {
    const std::string method = invariant.substr(0, invariant.find('('));
    const std::size_t dot = method.rfind('.');
    if (const classfile::ClassFile* owner = add(method.substr(0, dot)))
      for (const classfile::Method& m : owner->methods)
        if (m.name == method.substr(dot + 1) && m.flags.is_static() && !m.type->parameters.empty())
          add(std::string(m.type->parameters[0].class_name));
  }
  return all;
}

bool is_store(const Point& at) {
  return at.op() == Opcode::putfield || at.op() == Opcode::putstatic;
}

const classfile::Field* outer_field_of(const Klass& k) {
  const auto f = std::ranges::find_if(k.file->fields, [](const classfile::Field& one) {
    return one.flags.is_synthetic() && one.name.starts_with("this$");
  });
  return f == k.file->fields.end() ? nullptr : &*f;
}

}  // namespace

CheckedFile::CheckedFile(World& world, const Start& start, const JavaNames& names)
    : world_(world),
      checked_(checked_classes(world, start)),
      files_(std::from_range, checked_ | std::views::transform([](const classfile::ClassFile* c) {
                                return source_of(*c);
                              })),
      code_(world.hierarchy, classes_for(start, names)) {}

bool CheckedFile::is_checked(const classfile::ClassFile& c) const {
  return files_.contains(source_of(c));
}

/// Returns the nests of the checked classes, and of all other known ones that are not the JDK's.
std::vector<std::string> CheckedFile::classes_for(const Start& start, const JavaNames& names) {
  std::vector<std::string> all;
  std::set<std::string> seen;
  const auto add = [&](const std::string& name, bool must_be_checked) {
    const Klass& k = world_.hierarchy.find(name);
    if (k.file != nullptr && !k.is_made() && (!must_be_checked || is_checked(*k.file)) &&
        seen.insert(name).second)
      all.push_back(name);
  };
  for (const std::string& name : start.beside) add(name, classfile::is_of_the_runtime(name));
  for (const std::string& name : names.classes | std::views::values)
    add(name, classfile::is_of_the_runtime(name));
  for (std::size_t next = 0; next < all.size();) {
    const classfile::ClassFile& file = *world_.hierarchy.find(all[next]).file;
    const std::string outermost = classfile::top_level(all[next++]);
    add(outermost, false);
    for (const classfile::InnerClass& nested : file.inner_classes)
      if (nested.inner.starts_with(outermost + "$")) add(std::string(nested.inner), false);
  }
  return all;
}

/// The store goes into an object that its method has allocated or constructs.
bool CheckedFile::initializes(const Point& store) {
  const std::string_view in = store.in.method->name;
  if (store.op() == Opcode::putstatic) return in == "<clinit>";
  // The initializer of an enum makes all its objects.
  if (in == "<clinit>" && store.file().flags.is_enum() &&
      store.field().owner.name == store.file().name)
    return true;
  return std::ranges::all_of(code_.operands(store).at(0).defs, [&](analysis::Def def) {
    return def >= 0 ? store.def(def).op() == Opcode::new_
                    : def == analysis::parameter(0) && in == "<init>";
  });
}

void CheckedFile::add_writers(JavaNames& names) {
  for (const auto& [key, member] : names.fields) {
    const Klass& k = world_.hierarchy.find(member.owner);
    if (k.file == nullptr) continue;
    const auto f = std::ranges::find(k.file->fields, member.name, &classfile::Field::name);
    if (f == k.file->fields.end()) continue;
    if (!code_.is_own(k.name)) {
      if (!f->flags.is_final()) names.for_keeps.mutated_elsewhere.insert(key);
      continue;
    }
    if (f->flags.is_public() && code_.is_nameable(k)) names.for_keeps.visible.insert(key);
    if (f->type.is_reference() && !classfile::is_of_the_runtime(k.name) &&
        (world_.assumed.of({k.name, &*f}).is_immutable || is_immutable_constant(*f)))
      names.for_keeps.frozen.insert(key);
    for (const Point& at : code_.accesses(*f))
      if (is_store(at) && !initializes(at))
        (is_unchecked_write(at, k) ? names.for_keeps.mutated_elsewhere : names.for_keeps.written)
            .insert(key);
  }
}

/// The field is final, and each store to it takes a new immutable collection.
bool CheckedFile::is_immutable_constant(const classfile::Field& f) {
  const auto makes_one = [](const Point& at) {
    if (at.op() != Opcode::invokestatic) return false;
    const classfile::MethodRef& call = at.called();
    return analysis::is_in(call.owner.name, "java/util/", "List Set Map") ||
           (call.owner.name == "java/util/Collections" &&
            analysis::is_in(call.name, "", "singleton* empty*"));
  };
  return f.flags.is_final() && std::ranges::all_of(code_.accesses(f), [&](const Point& at) {
           return !is_store(at) ||
                  std::ranges::all_of(code_.operands(at).back().defs, [&](analysis::Def def) {
                    return def >= 0 && makes_one(at.def(def));
                  });
         });
}

/// A field of a part may be written by any code. One of the checked object itself is written only through its own methods.
bool CheckedFile::is_unchecked_write(const Point& store, const Klass& declaring) {
  if (is_checked(store.file())) return false;
  const bool is_of_part = std::ranges::none_of(checked_, [&](const classfile::ClassFile* c) {
    return world_.hierarchy.is_below(std::string(c->name), declaring.name);
  });
  const std::string& writer = store.in.owner->name;
  return is_of_part || (!is_checked(*declaring.file) &&
                        (world_.hierarchy.is_below(writer, declaring.name) ||
                         classfile::top_level(writer) == classfile::top_level(declaring.name)));
}

/// Follows a value back through parameters and results. A key that is read from a node is not null, by induction on the calls.
struct CheckedFile::NullFlow {
  analysis::Code& code;
  const classfile::FieldPlace& key;
  bool has_sentinel;
  std::set<std::pair<const classfile::Method*, analysis::Def>> seen{};

  [[nodiscard]] bool builds_sentinel(const Point& at) const {
    return has_sentinel && at.in.method->name.starts_with('<') &&
           (at.in.owner != key.owner || at.in.method->flags.is_static());
  }

  bool may_be_null(const Point& at, std::size_t word) {
    const analysis::Word& value = code.operands(at).at(word);
    return value.may_be_null && !builds_sentinel(at) &&
           std::ranges::any_of(value.defs, [&](analysis::Def def) {
             if (def == analysis::kUnknownDef) return true;
             if (!seen.emplace(at.in.method, def).second) return false;
             return def < 0 ? may_get_null(at.in, static_cast<std::size_t>(-1 - def))
                            : may_yield_null(at.def(def));
           });
  }

  bool may_get_null(const MethodPlace& m, std::size_t slot) {
    // A node that a caller builds or changes is the matter of the rule of ownership.
    const bool is_internal = m.method->flags.is_private() || m.method->flags.is_synthetic() ||
                             m.owner == key.owner || !code.is_nameable(*m.owner);
    return !is_internal || std::ranges::any_of(code.calls(*m.method), [&](const Point& call) {
      return call.op() == Opcode::invokedynamic || may_be_null(call, slot);
    });
  }

  bool may_yield_null(const Point& at) {
    if (at.op() == Opcode::getfield)
      return !std::ranges::contains(code.accesses(*key.field), &at.instruction(),
                                    [](const Point& p) { return &p.instruction(); });
    if (!classfile::is_call(at.op()) || at.op() == Opcode::invokedynamic) return true;
    const std::vector<MethodPlace> bodies = code.bodies(at.called(), at.op());
    return bodies.empty() || std::ranges::any_of(bodies, [&](const MethodPlace& m) {
             return std::ranges::any_of(analysis::points_of(m), [&](const Point& exit) {
               return exit.instruction().opcode == Opcode::areturn && may_be_null(exit, 0);
             });
           });
  }
};

bool CheckedFile::may_store_null(const classfile::FieldPlace& key, bool has_sentinel) {
  NullFlow flow{code_, key, has_sentinel};
  std::set<const classfile::Method*> storing;
  for (const Point& at : code_.accesses(*key.field)) {
    if (!is_store(at)) continue;
    if (flow.may_be_null(at, 1)) return true;
    storing.insert(at.in.method);
  }
  // A constructor without the key leaves it to the method that calls it.
  return std::ranges::any_of(key.owner->file->methods, [&](const classfile::Method& m) {
    return m.name == "<init>" && !storing.contains(&m) &&
           std::ranges::any_of(code_.calls(m), [&](const Point& call) {
             return !storing.contains(call.in.method) && !flow.builds_sentinel(call) &&
                    !std::ranges::any_of(analysis::points_of(MethodPlace{key.owner, &m}),
                                         [&](const Point& p) {
                                           return p.op() == Opcode::invokespecial &&
                                                  p.called().owner.name == key.owner->name;
                                         });
           });
  });
}

bool has_own_throw(const World& world) {
  return std::ranges::any_of(world.reached(), [](const classfile::Method* m) {
    return m->code && std::ranges::contains(m->code->instructions, Opcode::athrow,
                                            &classfile::Instruction::opcode);
  });
}

JavaNames::ForKeeps request_new_object(World& world, const std::string& of_entry) {
  const Klass* k = &world.hierarchy.find(of_entry);
  if (const classfile::Field* outer = k->file != nullptr ? outer_field_of(*k) : nullptr)
    k = &world.hierarchy.find(std::string(outer->type.class_name));
  JavaNames::ForKeeps found;
  if (k->file == nullptr || k->is_abstract() || !world.classes.has(k->name)) return found;
  const auto copies = [&](const classfile::Method& m) {
    return std::ranges::contains(m.type->parameters, k->name, &classfile::FieldType::class_name);
  };
  auto constructors =
      k->file->methods | std::views::filter([&](const classfile::Method& m) {
        return m.name == "<init>" && m.code && !m.flags.is_synthetic() && !copies(m);
      });
  const auto simplest = std::ranges::min_element(constructors, {}, [](const classfile::Method& m) {
    return std::pair(m.flags.is_private(), m.type->parameters.size());
  });
  if (simplest == constructors.end()) return found;
  const std::string name = world.methods.request_constructor({k, &*simplest}, k->name).name;
  found.constructor.emplace(static_cast<std::size_t>(
      std::ranges::find(world.program.methods, name, &syntax::Method::name) -
      world.program.methods.begin()));
  for (const classfile::Method& other : constructors)
    if (!other.flags.is_private()) world.methods.request_constructor({k, &other}, k->name);
  for (const auto& [query, descriptor] : {std::pair("isEmpty", "()Z"), std::pair("size", "()I")})
    if (const auto m = world.hierarchy.method(k->name, query, descriptor);
        !found.emptiness && m && m->method->code && !m->method->flags.is_static()) {
      world.methods.call_on_objects(k->name, *m);
      found.emptiness = world.methods.id_of(*m);
    }
  return found;
}

}  // namespace heapsum::lower
