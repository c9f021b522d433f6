// SPDX-License-Identifier: Apache-2.0
#include "lockstep.hpp"

#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/verify.hpp>

#include "cursor.hpp"

namespace heapsum::equiv {

namespace {

constexpr std::size_t kMostCursorPairs = 20'000, kMostLocals = 256;

bool has_verified_code(const classfile::ClassFile& file, const classfile::Method& m) {
  return m.code && m.code->max_locals <= kMostLocals &&
         !classfile::verify(file, m, [](std::string_view) { return nullptr; });
}

class Lockstep {
 public:
  enum class Helpers : std::uint8_t { one_sided, all };

  Lockstep(const ClassFiles& files, const MemberName& method, Helpers helpers)
      : files_(files), method_(method), helpers_(helpers) {}

  bool holds() && {
    std::set<Cursors> seen;
    for (std::vector<Cursors> pending{Cursors{start(Side::before), start(Side::after)}};
         !pending.empty();) {
      Cursors both = std::move(pending.back());
      pending.pop_back();
      auto& [was, now] = both;
      was.advance(numbers_, [&](const Activation& in) { return helper(Side::before, in); });
      now.advance(numbers_, [&](const Activation& in) { return helper(Side::after, in); });
      if (was.is_lost || now.is_lost || seen.size() > kMostCursorPairs) return false;
      if (was.has_looped || now.has_looped) generalise(both);
      if (!seen.insert(both).second) continue;
      if (was.operation(numbers_) != now.operation(numbers_)) return false;
      const ValueNumber result = result_at(was);
      std::vector<Cursor::Exit> first = was.exits(result), second = now.exits(result);
      if (!std::ranges::equal(first, second, {}, &Cursor::Exit::caught, &Cursor::Exit::caught))
        return false;
      for (std::size_t n = 0; n < first.size(); ++n)
        pending.push_back({std::move(first[n].cursor), std::move(second[n].cursor)});
    }
    return !numbers_.constants.is_too_large();
  }

 private:
  using Cursors = std::array<Cursor, 2>;

  Cursor start(Side side) {
    const classfile::Method& m = *files_[side].declared(method_);
    Activation first{files_[side].file(method_.owner), &*m.code};
    if (!m.flags.is_static()) first.locals.push_back(ValueNumbers::kThis);
    for (const classfile::FieldType& parameter : m.type->parameters)
      first.locals.insert(first.locals.end(), parameter.slots(),
                          numbers_.any(std::ssize(first.locals)));
    first.locals.resize(m.code->max_locals, ValueNumbers::kUnset);
    return {.frames = {std::move(first)}, .is_constructing = method_.name == "<init>"};
  }

  /// Keeps only the constants and which words are equal, so that a loop has finitely many states.
  void generalise(Cursors& both) {
    std::map<ValueNumber, ValueNumber> renamed;
    for (Cursor& cursor : both) {
      cursor.has_looped = false;
      cursor.heap = ValueNumbers::kUnset;  // no word mentions it any longer
      for (Activation& frame : cursor.frames)
        for (auto* words : {&frame.locals, &frame.stack})
          for (ValueNumber& word : *words)
            if (word > ValueNumbers::kUnset)
              word = renamed.try_emplace(word, numbers_.any(std::ssize(renamed))).first->second;
    }
  }

  /// A position comes again only after a jump back, and then `generalise` has renamed its earlier result.
  ValueNumber result_at(const Cursor& cursor) {
    Operation position{-2};
    for (const Activation& frame : cursor.frames)
      position.push_back(static_cast<std::int64_t>(frame.at));
    return numbers_.of(position);
  }

  /// A call of a helper does nothing but run its body: it selects no method, takes no lock and initializes no class.
  std::optional<Activation> helper(Side side, const Activation& caller) {
    const MemberName name = named_by(called(*caller.file, caller.instruction()));
    if (!files_.names.contains(name.owner) || name.name == "<init>") return {};
    const classfile::Method* m = files_[side].declared(name);
    if (m == nullptr || m->flags.is_synchronized() ||
        (helpers_ == Helpers::one_sided && !is_one_sided_helper(files_, name)))
      return {};
    const classfile::ClassFile& file = *files_[side].file(name.owner);
    const bool is_plain =
        file.super_name == classfile::kObject && file.interfaces.empty() && !has_initialiser(file);
    const bool is_direct =
        caller.instruction().opcode == classfile::Opcode::invokestatic
            ? m->flags.is_static() && (name.owner == method_.owner || is_plain)
            : !m->flags.is_static() && name.owner == method_.owner &&
                  (m->flags.is_private() || m->flags.is_final() || file.flags.is_final());
    if (!is_direct || !(verified_.contains(m) || has_verified_code(file, *m))) return {};
    verified_.insert(m);
    return Activation{&file, &*m->code};
  }

  const ClassFiles& files_;
  const MemberName& method_;
  Helpers helpers_;
  ValueNumbers numbers_{};
  std::set<const classfile::Method*> verified_{};
};

}  // namespace

bool runs_in_lockstep(const ClassFiles& files, const MemberName& method) {
  const classfile::Method *was = files.before->declared(method),
                          *now = files.after->declared(method);
  return was != nullptr && now != nullptr && was->flags.is_static() == now->flags.is_static() &&
         was->flags.is_synchronized() == now->flags.is_synchronized() &&
         has_verified_code(*files.before->file(method.owner), *was) &&
         has_verified_code(*files.after->file(method.owner), *now) &&
         (Lockstep(files, method, Lockstep::Helpers::one_sided).holds() ||
          Lockstep(files, method, Lockstep::Helpers::all).holds());
}

bool is_one_sided_helper(const ClassFiles& files, const MemberName& method) {
  const bool is_old = files.before->declared(method) != nullptr;
  const classfile::Method* m = (is_old ? files.before : files.after)->declared(method);
  JavaVersion& other = is_old ? *files.after : *files.before;
  return m != nullptr && (m->flags.is_private() || m->flags.is_static()) &&
         !m->flags.is_synthetic() && !method.name.starts_with('<') &&
         !other.hierarchy.method(method.owner, method.name, method.descriptor);
}

}  // namespace heapsum::equiv
