// SPDX-License-Identifier: Apache-2.0
#include "classes.hpp"

#include <fmt/format.h>

#include <heapsum/callers/structures.hpp>
#include <heapsum/classfile/constant_table.hpp>
#include <heapsum/closure/twins.hpp>
#include <heapsum/projects/selection.hpp>

#include "java/calls.hpp"
#include "serialization.hpp"

namespace heapsum::equiv {
namespace {

using classfile::ClassFile;

bool is_main(const classfile::Method& m) {
  return m.name == "main" && m.descriptor == "([Ljava/lang/String;)V" && m.flags.is_static();
}

/// A class without fields and instance methods gives its constructor nothing to build.
bool has_state(const ChangedClasses& all, const std::string& name) {
  const ClassFile* c = all.files.before->file(name);
  if (c == nullptr) return false;
  const auto needs_state = [&](const classfile::Method& m) {
    return !m.name.starts_with('<') && !m.flags.is_synthetic() &&
           !callers::is_stateless(all.api, *c, m);
  };
  return std::ranges::any_of(c->methods, needs_state) || c->super_name != classfile::kObject ||
         std::ranges::any_of(c->fields, [](const auto& f) { return !f.flags.is_static(); });
}

/// A factory builds a state, although it gets none.
bool needs_state(const ChangedClasses& all, const ClassFile& c, const classfile::Method& m) {
  const std::string result(m.type->returns ? m.type->returns->class_name : "");
  return !callers::is_stateless(all.api, c, m) ||
         (all.files.names.contains(result) && has_state(all, std::string(c.name)));
}

bool needs_state(const ChangedClasses& all, const MemberName& method) {
  const auto place =
      all.files.before->hierarchy.method(method.owner, method.name, method.descriptor);
  if (!place || method.name.starts_with('<')) return has_state(all, method.owner);
  return needs_state(all, *place->owner->file, *place->method);
}

class ClassChoice {
 public:
  ClassChoice(const ChangedClasses& all, const std::vector<std::string>& excluded,
              Versions& versions)
      : all_(all), selection_(wanted_without(excluded)), versions_(versions) {
    for (const std::string& name : files_.names)
      for (const Side side : {Side::before, Side::after})
        if (const ClassFile* c = files_[side].file(name))
          for (const std::string& used : mentioned_classes(*c))
            if (files_.names.contains(used) &&
                classfile::top_level(used) != classfile::top_level(name))
              users_[classfile::top_level(used)].insert(classfile::top_level(name));
  }

  BuiltClasses classes() && {
    for (Subject& subject : versions_.subjects)
      if (subject.method) consider(subject, *subject.method);
    // The methods of a class that could not be merged have no subjects, and neither have their callers.
    for (const auto& [of, why] : all_.merged.changes.obstacles)
      for (const std::string& name : all_.scope.objects)
        if (users_of(of).contains(classfile::top_level(name)) && has_state(all_, name)) add(name);
    for (Subject& subject : versions_.subjects)
      if (!subject.of.empty()) consider_reason(subject);
    for (const auto& [method, name] : all_.merged.changed)
      if (versions_.changed.contains(name) && is_covered(method.owner)) take_edit(method, name);
    return std::move(built_);
  }

 private:
  static programs::Wanted wanted_without(const std::vector<std::string>& excluded) {
    programs::Wanted wanted{};
    java_options(wanted).exclude = excluded;
    return wanted;
  }

  /// Returns the top-level classes that lead to the class, its own among them.
  [[nodiscard]] std::set<std::string> users_of(const std::string& name) const {
    std::set<std::string> all{classfile::top_level(name)};
    for (std::vector<std::string> pending(all.begin(), all.end()); !pending.empty();) {
      const auto direct = users_.find(pending.back());
      pending.pop_back();
      if (direct == users_.end()) continue;
      for (const std::string& user : direct->second)
        if (all.insert(user).second) pending.push_back(user);
    }
    return all;
  }

  /// Only other classes of the program use it: it is new, it is not public, or it is the abstract part of one.
  bool is_helper(const std::string& name) {
    const ClassFile* c = files_.before->file(name);
    if (c == nullptr || files_.after->file(name) == nullptr)
      return c == nullptr || !callers::is_public(*c);
    const auto is_concrete = [&](const std::string& heir) {
      const ClassFile* below = files_.before->file(heir);
      return below != nullptr && !below->flags.is_abstract() && all_.scope.objects.contains(heir) &&
             callers::built_structure_of(all_.api, heir) != name;
    };
    if (c->flags.is_abstract() && std::ranges::any_of(files_.subtypes(name), is_concrete))
      return true;
    const std::string top = classfile::top_level(name);
    return !callers::is_public(*files_.before->file(top)) &&
           std::ranges::any_of(users_of(top), [&](const std::string& user) {
             const ClassFile* of = files_.before->file(user);
             return user != top && of != nullptr && all_.scope.objects.contains(user) &&
                    has_state(all_, user) &&
                    (of->flags.is_public() || !users_of(user).contains(top));
           });
  }

  void add(const std::string& name) {
    const std::string of =
        files_.before->file(name) == nullptr ? name : callers::built_structure_of(all_.api, name);
    if (!seen_.insert(of).second || files_.before->file(of) == nullptr) return;
    if (selection_.excludes(of, "")) {
      built_.left_out.insert({classfile::java_name(of), "--exclude names it"});
    } else if (!is_helper(of)) {
      if (files_.after->file(of) != nullptr) built_.compared.push_back({of});
    } else {
      if (files_.after->file(of) != nullptr)
        built_.left_out.insert(
            {classfile::java_name(of), "it runs only within the classes that use it"});
      for (const std::string& user : users_of(of))
        if (all_.scope.objects.contains(user) && has_state(all_, user)) add(user);
      for (const std::string& heir : files_.subtypes(of)) add(heir);
    }
  }

  [[nodiscard]] bool is_covered(const std::string& name) const {
    return files_.before->file(name) == nullptr ||
           seen_.contains(callers::built_structure_of(all_.api, name));
  }

  void consider(Subject& subject, const MemberName& method) {
    const classfile::Method* m = files_.before->declared(method);
    const bool is_demo =
        m != nullptr && is_main(*m) && has_state(all_, method.owner) && !needs_state(all_, method);
    const bool is_excluded = selection_.excludes(method.owner, method.name + method.descriptor);
    if (is_demo || is_excluded) {
      built_.left_out.insert(
          {subject.name, is_demo ? "it is a caller of the class" : "--exclude names it"});
      versions_.changed.erase(subject.name);
    }
    subject.is_by_states = is_demo || is_excluded || needs_state(all_, method);
    if (!needs_state(all_, method)) return;
    add(method.owner);
    for (const std::string& receiver : subject.receivers) add(receiver);
  }

  /// The rows of static methods rest on the merged classes, so a reason stays if it may concern one of those.
  void consider_reason(Subject& subject) {
    const std::string& of = subject.of;
    const std::set<std::string> users = all_.merged.changes.obstacles.contains(of)
                                            ? users_of(of)
                                            : std::set{classfile::top_level(of)};
    const auto has_static_row = [&](const std::string& name) {
      const ClassFile* c = files_.before->file(name);
      return c != nullptr && users.contains(classfile::top_level(name)) && !is_helper(name) &&
             std::ranges::any_of(c->methods, [&](const classfile::Method& m) {
               const bool is_concerned = all_.merged.changes.obstacles.contains(of) ||
                                         subject.name == shown_method(files_, member_of(*c, m));
               return is_concerned && m.name != "<clinit>" && callers::is_accessible(*c, m.flags) &&
                      !is_main(m) &&
                      !selection_.excludes(name, fmt::format("{}{}", m.name, m.descriptor)) &&
                      !needs_state(all_, *c, m);
             });
    };
    if (files_.before->file(of) != nullptr && !has_state(all_, of) && !is_helper(of)) return;
    if (std::ranges::any_of(all_.scope.objects, has_static_row)) return;
    add(of);
    subject.is_by_states = true;
  }

  /// An edit that some code calls has to run in a search, unless it has a row of its own.
  void take_edit(const MemberName& method, const std::string& name) {
    const auto has_row = [&](const Subject& s) { return s.method == method && !s.is_by_states; };
    if (std::ranges::any_of(versions_.subjects, has_row)) return;
    if (all_.affected.called.contains(method) &&
        !selection_.excludes(method.owner, method.name + method.descriptor))
      built_.edits.emplace(name, method);
    else
      versions_.changed.erase(name);
  }

  const ChangedClasses& all_;
  ClassFiles& files_ = all_.files;
  const programs::Selection selection_;
  Versions& versions_;
  std::map<std::string, std::set<std::string>> users_{};  // by top-level class
  std::set<std::string> seen_{};
  BuiltClasses built_{};
};

/// Writes the classes of the new version under the names of their twins. Returns what is wrong, or nothing.
std::string add_twins(const ChangedClasses& all, BuiltClasses& built) {
  built.notes = uncompared_edits(all.files, all.merged.changes, all.scope.objects);
  std::map<std::string, std::string> twins;
  for (const std::string& name : all.files.names)
    if (all.files.after->file(name) != nullptr) twins[name] = closure::twin_name(name);
  const std::string folder = all.merged.scratch + "/twins";
  for (const auto& [name, twin] : twins)
    if (!write_class(folder, twin,
                     classfile::with_class_names(all.files.after->bytes(name), twins)))
      return fmt::format("heapsum: error: cannot write to {}\n", folder);
  const programs::JavaPlace &was = all.files.before->place, &now = all.files.after->place;
  built.both = {fmt::format("{}:{}:{}", folder, was.class_path, now.class_path), was.home};
  built.is_unchanged = [&merged = all.merged](const std::string& of, const classfile::Method& m) {
    return !merged.changes.obstacles.contains(of) && !merged.one_sided.contains(of) &&
           !merged.changes.methods.contains(
               {of, std::string(m.name), closure::without_twins(std::string(m.descriptor))});
  };
  return {};
}

}  // namespace

bool has_container(const ChangedClasses& all, const std::vector<Subject>& subjects) {
  std::set<std::string> classes;
  for (const Subject& subject : subjects)
    if (subject.method ? needs_state(all, *subject.method) : has_state(all, subject.of))
      classes.insert(classfile::top_level(subject.method ? subject.method->owner : subject.of));
  return std::ranges::any_of(classes, [&](const std::string& name) {
    return all.files.before->file(name) != nullptr && callers::only_stores_elements(all.api, name);
  });
}

std::string add_built_classes(const ChangedClasses& all, const std::vector<std::string>& excluded,
                              Versions& versions) {
  return add_twins(all, versions.built.emplace(ClassChoice(all, excluded, versions).classes()));
}

std::map<std::string, std::set<std::string>> edited_containers(
    const ChangedClasses& all, const std::set<MemberName>& edits,
    const std::vector<Subject>& subjects) {
  const auto structure_of = [&](const std::string& name) {
    return all.files.before->file(name) == nullptr ? ""
                                                   : callers::built_structure_of(all.api, name);
  };
  std::map<std::string, std::set<std::string>> rows;
  for (const MemberName& edit : edits)
    if (const std::string of = structure_of(edit.owner);
        has_state(all, of) && all.files.after->file(of) != nullptr &&
        callers::only_stores_elements(all.api, classfile::top_level(of)))
      rows[of] = {name_of_sequences(of)};
  for (const Subject& subject : subjects) {
    const std::string of = subject.method ? structure_of(subject.method->owner) : "";
    const auto is_inside = [&](const std::string& name) { return structure_of(name) == of; };
    // The search of a pair builds no object of a class that inherits the method.
    if (rows.contains(of) && subject.reasons.empty() && needs_state(all, *subject.method) &&
        std::ranges::all_of(subject.receivers, is_inside))
      rows[of].insert(subject.name);
  }
  return rows;
}

std::string add_chosen_classes(const ChangedClasses& all, const std::vector<std::string>& chosen,
                               Versions& versions) {
  BuiltClasses& built = versions.built.emplace();
  built.are_chosen = true;
  for (const std::string& name : chosen) built.compared.push_back({name});
  for (const auto& [method, name] : all.merged.changed)
    if (versions.changed.contains(name) && all.files.before->file(method.owner) != nullptr &&
        built.has(callers::built_structure_of(all.api, method.owner)))
      built.edits.emplace(name, method);
  return add_twins(all, built);
}

}  // namespace heapsum::equiv
