// SPDX-License-Identifier: Apache-2.0
#include <heapsum/calls/walks.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/callers/members.hpp>
#include <heapsum/calls/shared_state.hpp>
#include <heapsum/jvm/time_limits.hpp>

namespace heapsum::calls {
namespace {

constexpr std::size_t kMostWalkedClasses = 3;

/// Earlier calls can matter: the class has fields, its methods take objects of the program, or it is the factory of a hidden
/// class that has fields.
bool has_history(callers::Api& api, const classfile::ClassFile& c) {
  const auto has_state = [&](const classfile::Klass* k) {
    return k->file != nullptr &&
           std::ranges::any_of(k->file->fields, [&](const classfile::Field& f) {
             return !f.flags.is_static() ||
                    (k->file == &c && !f.type.is_array() && is_shared_state(c, f));
           });
  };
  const auto takes_objects = [&](const classfile::Method& m) {
    return std::ranges::any_of(m.type->parameters, [&](const classfile::FieldType& type) {
      return api.calls().is_own(type.class_name);
    });
  };
  const auto builds_hidden = [&](const classfile::Method& m) {
    const std::string type(m.type->returns ? m.type->returns->class_name : "");
    return m.flags.is_static() && m.flags.is_public() && api.calls().is_own(type) &&
           std::ranges::any_of(api.calls().subtypes(type), [&](const classfile::Klass* k) {
             return has_state(k) && k->name != type && !callers::is_public(*k->file);
           });
  };
  return std::ranges::any_of(api.hierarchy().above_of(std::string(c.name)), has_state) ||
         std::ranges::any_of(c.methods, takes_objects) ||
         std::ranges::any_of(c.methods, builds_hidden);
}

/// Returns the superclasses in the project or the package of the class, with their nested classes.
std::set<std::string> inherited_classes(callers::Api& api, const std::string& of_class) {
  std::set<std::string> all;
  for (const classfile::Klass* k : api.hierarchy().above_of(of_class))
    if (k->file != nullptr && (api.calls().is_own(k->name) ||
                               callers::package_of(k->name) == callers::package_of(of_class)))
      for (const classfile::ClassFile* c : api.nest(k->name)) all.emplace(c->name);
  return all;
}

}  // namespace

std::vector<std::string> walked_classes(callers::Api& api, const std::string& top_level) {
  std::vector<std::string> all;
  const std::string package = callers::package_of(top_level);
  const auto add = [&](const classfile::ClassFile& c) {
    const auto starts_walk = [&](const classfile::Method& m) {
      return (m.flags.is_static() || (m.name == "<init>" && !c.flags.is_abstract())) &&
             m.name != "main" && !m.flags.is_protected() && api.is_open(c, m, package);
    };
    const auto is_factory = [&](const callers::Producer& p) {
      return p.method != nullptr && p.method->flags.is_public() && p.yields == c.name &&
             classfile::top_level(std::string(p.owner->name)) != top_level;
    };
    if (all.size() < kMostWalkedClasses && !classfile::is_of_the_runtime(c.name) &&
        !c.flags.is_enum() && std::ranges::count(all, c.name) == 0 &&
        (std::ranges::any_of(c.methods, starts_walk) ||
         std::ranges::any_of(api.open_producers(std::string(c.name), package), is_factory)) &&
        has_history(api, c))
      all.emplace_back(c.name);
  };
  const std::vector<const classfile::ClassFile*> nest = api.nest(top_level);
  if (nest.empty()) return all;
  add(*nest.front());
  if (!all.empty() && !nest.front()->flags.is_abstract()) return all;
  for (const classfile::Klass* k : api.calls().subtypes(top_level)) add(*k->file);
  if (all.empty())
    for (const classfile::ClassFile* c : nest) add(*c);
  return all;
}

jvm::WalkWish walks_of(callers::Api& api, const std::string& of_class, jvm::WalkWish::Aim aim,
                       task::Work work) {
  jvm::WalkWish wish{aim, of_class, work};
  callers::Members usable = callers::members_around(api, of_class);
  if (usable.is_cut)
    jvm::note_cut(fmt::format("the random walks of {} use only the {} types nearest to it",
                              classfile::java_name(of_class), callers::kMostTypes));
  wish.members = std::move(usable.of_types);
  wish.producers = std::move(usable.producers);
  return wish;
}

std::optional<classfile::MethodPlace> method_behind(callers::Api& api, const std::string& member) {
  const std::size_t dot = member.find('.'), bracket = member.find('(');
  if (bracket == std::string::npos) return {};
  return api.hierarchy().method(member.substr(0, dot), member.substr(dot + 1, bracket - dot - 1),
                                member.substr(bracket));
}

void make_careful(jvm::WalkWish& wish, callers::Api& api,
                  const std::function<bool(std::string_view, std::string_view)>& is_excluded) {
  wish.is_careful = true;
  wish.iterators = callers::iterator_table(api, wish.members, callers::Iteration::careful);
  for (const auto& [type, members] : wish.members)
    for (const std::string& member : members) {
      const std::string_view method = std::string_view(member).substr(type.size() + 1);
      const auto place = method_behind(api, member);
      if (is_excluded(type, method) || (place && is_excluded(place->owner->name, method)))
        wish.excluded.insert(member);
    }
}

programs::Entry entry_of(const jvm::Walk::Call& call) {
  const std::size_t dot = call.member.find('.');
  return {call.member.substr(0, dot), call.member.substr(dot + 1)};
}

std::vector<drivers::JavaStatement> statements_of(const std::vector<jvm::Walk::Call>& calls) {
  std::vector<drivers::JavaStatement> all;
  all.reserve(calls.size());
  for (const jvm::Walk::Call& call : calls)
    all.push_back(
        {call.statement, drivers::Role::tested, call.expression, call.result, call.variable});
  return all;
}

Sequence sequence_of(const jvm::Walk& walk) {
  return {.entry = entry_of(walk.calls[walk.focus]),
          .statements = statements_of(walk.calls),
          .calls = walk.as_data,
          .walk = walk};
}

task::Work Pool::walk_for_tests(const std::vector<programs::Entry>& entries, task::Work work,
                                const cage::Patience& patience) {
  std::vector<std::string> classes = walked_classes(api_, class_);
  std::erase_if(classes, [&](const std::string& name) {
    return callers::package_of(name) != callers::package_of(class_);
  });
  task::Work spent = 0;
  for (const std::string& name : classes) {
    jvm::WalkWish wish = walks_of(api_, name, jvm::WalkWish::Aim::tests, work / classes.size());
    wish.names = goals_;
    for (const Sequence& known : sequences_)
      for (const std::string& fault : known.shown) wish.names.insert("shows " + fault);
    for (const Write& write : branches_.writes())
      wish.watched.insert(write.name.substr(0, write.name.find('.')));
    wish.watched.merge(inherited_classes(api_, name));
    const jvm::Fuzzed found = fuzzer_.walk(wish, patience);
    spent += found.work;
    for (const jvm::Walk& walk : found.walks) {
      Sequence& sequence = sequences_.emplace_back(calls::sequence_of(walk));
      sequence.shown.insert(walk.names.begin(), walk.names.end());
      // The test of an iterator counts for the method that has returned it.
      sequence.entry = entries.at(0);
      for (const jvm::Walk::Call& call : std::span(walk.calls).first(walk.focus + 1))
        if (const auto at =
                std::ranges::find(entries, entry_of(call).method, &programs::Entry::method);
            at != entries.end())
          sequence.entry = *at;
    }
  }
  return spent;
}

}  // namespace heapsum::calls
