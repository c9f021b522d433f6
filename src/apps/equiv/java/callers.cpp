// SPDX-License-Identifier: Apache-2.0
#include "callers.hpp"

#include <algorithm>
#include <map>
#include <vector>

#include <heapsum/classfile/bytecode.hpp>

#include "callbacks.hpp"
#include "initializer_reach.hpp"

namespace heapsum::equiv {

namespace {

using classfile::ClassFile;
using classfile::Opcode;

bool may_call_back(const classfile::MethodRef& ref) {
  return classfile::is_of_the_runtime(ref.owner.name) &&
         (ref.name != "<init>" || !ref.type->parameters.empty());
}

/// Changed methods are affected anyway, and the others have the same calls in both versions. So one version is indexed.
class CallerIndex {
 public:
  CallerIndex(const ClassFiles& files, const std::set<MemberName>& proved, CalledBack reach)
      : files_(files), proved_(proved), reach_(reach) {
    for (const std::string& name : files.names) {
      const ClassFile* file = files.after->file(name);
      if (file == nullptr) continue;
      for (const std::string& other : mentioned_classes(*file)) mentioning_[other].push_back(name);
      for (const classfile::Method& m : file->methods) {
        if (!m.code) continue;
        const std::size_t id = methods_.size();
        methods_.push_back({name, std::string(m.name), std::string(m.descriptor)});
        initialising_[name].push_back(id);
        for (const classfile::Instruction& i : m.code->instructions) add(*file, i, id);
      }
    }
  }

  Affected from(const std::set<MemberName>& changed) && {
    changed_ = changed;
    for (const MemberName& m : changed) reach(m);
    while (!pending_.empty()) {
      const MemberName m = std::move(pending_.back());
      pending_.pop_back();
      if (m.name == "<clinit>")
        add_initialising(m.owner);
      else
        add_callers(m);
    }
    return std::move(found_);
  }

 private:
  struct Call {
    std::size_t caller;
    std::string_view owner;
    bool is_lambda;
  };

  void add(const ClassFile& file, const classfile::Instruction& i, std::size_t id) {
    const auto* operand = std::get_if<classfile::PoolOperand>(&i.operand);
    if (operand == nullptr) return;
    const classfile::Constant& constant = file.pool[operand->constant];
    if (const auto* ref = std::get_if<classfile::MethodRef>(&constant))
      add_call(*ref, {id, ref->owner.name, false});
    if (i.opcode == Opcode::getstatic || i.opcode == Opcode::putstatic)
      initialising_[std::string(field_of(file, i).owner.name)].push_back(id);
    const auto* site = std::get_if<classfile::InvokeDynamic>(&constant);
    if (site == nullptr) return;
    calling_jdk_[methods_[id].owner].insert(id);
    for (const classfile::PoolIndex argument :
         file.bootstrap_methods[site->bootstrap_method].arguments)
      if (const auto* handle = std::get_if<classfile::MethodHandle>(&file.pool[argument]))
        if (const auto* ref = std::get_if<classfile::MethodRef>(&file.pool[handle->reference]))
          add_call(*ref, {id, ref->owner.name, true});
  }

  void add_call(const classfile::MethodRef& ref, Call call) {
    if (!classfile::is_of_the_runtime(ref.owner.name)) {
      calls_[{ref.name, ref.descriptor}].push_back(call);
      initialising_[std::string(ref.owner.name)].push_back(call.caller);
    } else if (may_call_back(ref)) {
      calling_jdk_[methods_[call.caller].owner].insert(call.caller);
    }
  }

  void reach(const MemberName& m) {
    if (!proved_.contains(m) && found_.methods.insert(m).second) pending_.push_back(m);
  }

  /// An affected initializer affects each user of its class, so it gets a closer look.
  void reach_caller(const MemberName& m) {
    const auto may_run_change = [&](Side side) {
      const auto run = run_by_initializer(files_[side], m.owner);
      return !run || std::ranges::any_of(
                         *run, [&](const MemberName& one) { return changed_.contains(one); });
    };
    if (m.name != "<clinit>" || (examined_.insert(m.owner).second &&
                                 (may_run_change(Side::before) || may_run_change(Side::after))))
      reach(m);
  }

  void add_initialising(const std::string& of) {
    for (const std::size_t id : initialising_[of]) reach(methods_[id]);
    for (const std::string& below : files_.subtypes(of))
      for (const std::size_t id : initialising_[below]) reach(methods_[id]);
  }

  /// Some class is a subtype of both.
  [[nodiscard]] bool meet(const std::string& a, const std::string& b) const {
    const std::set<std::string>& below = files_.subtypes(b);
    return a == b || below.contains(a) ||
           std::ranges::any_of(files_.subtypes(a),
                               [&](const std::string& c) { return c == b || below.contains(c); });
  }

  void add_callers(const MemberName& m) {
    if (const auto calls = calls_.find({m.name, m.descriptor}); calls != calls_.end())
      for (const Call& call : calls->second) {
        if (m.name == "<init>" ? m.owner != call.owner : !meet(m.owner, std::string(call.owner)))
          continue;
        found_.called.insert(m);
        reach_caller(methods_[call.caller]);
        if (call.is_lambda)
          found_.of_lambdas.insert({std::string(call.owner), m.name, m.descriptor});
      }
    for (const Side side : {Side::before, Side::after})
      found_.is_called_back |= !std::ranges::includes(files_.names, overridden_in(files_[side], m));
    for (const Side side : {Side::before, Side::after})
      if (std::ranges::any_of(overridden_in(files_[side], m), classfile::is_of_the_runtime))
        add_calling_back(m.owner);
  }

  /// The JDK may call an object back from any method that passes it an object.
  void add_calling_back(const std::string& of) {
    const auto add_from = [&](const std::string& name) {
      if (!called_back_.insert(name).second) return;
      for (const std::size_t id : calling_jdk_[name])
        if (!found_.methods.contains(methods_[id]) && passes_objects_to_jdk(methods_[id]))
          reach_caller(methods_[id]);
    };
    if (reach_ == CalledBack::anywhere) std::ranges::for_each(files_.names, add_from);
    std::ranges::for_each(mentioning_[of], add_from);
  }

  /// A lambda may be a reference to a method of the JDK, which then gets any object.
  [[nodiscard]] bool passes_objects_to_jdk(const MemberName& method) const {
    const ClassFile& file = *files_.after->file(method.owner);
    const classfile::Method& m = *files_.after->declared(method);
    CallOperands operands(file, m);
    return std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
      if (i.opcode != Opcode::invokedynamic)
        return is_call(i.opcode) && may_call_back(called(file, i)) && !operands.are_inert(i);
      return !operands.is_inert_concatenation(i);
    });
  }

  const ClassFiles& files_;
  const std::set<MemberName>& proved_;
  CalledBack reach_;
  std::vector<MemberName> methods_{}, pending_{};
  std::map<std::pair<std::string_view, std::string_view>, std::vector<Call>> calls_{};
  std::map<std::string, std::vector<std::size_t>> initialising_{};  // methods, by the class
  std::map<std::string, std::set<std::size_t>> calling_jdk_{};      // methods, by their class
  std::map<std::string, std::vector<std::string>> mentioning_{};
  std::set<std::string> called_back_{};  // classes whose calls of the JDK are examined
  std::set<std::string> examined_{};     // classes, for their initializers
  std::set<MemberName> changed_{};
  Affected found_{};
};

}  // namespace

Affected affected_by(const std::set<MemberName>& changed, const ClassFiles& files,
                     const std::set<MemberName>& proved, CalledBack called_back) {
  return changed.empty() ? Affected{} : CallerIndex(files, proved, called_back).from(changed);
}

std::set<std::string> overridden_in(JavaVersion& version, const MemberName& method) {
  std::set<std::string> all;
  if (method.name.starts_with('<')) return all;
  // A hierarchy lists Object without its members.
  const std::string object = "java/lang/Object";
  if (version.hierarchy.method(object, method.name, method.descriptor)) all.insert(object);
  for (const classfile::Klass* above : version.hierarchy.above_of(method.owner)) {
    const classfile::Method* m = version.declared({above->name, method.name, method.descriptor});
    if (above->name != method.owner && m != nullptr && !m->flags.is_private() &&
        !m->flags.is_static())
      all.insert(above->name);
  }
  return all;
}

}  // namespace heapsum::equiv
