// SPDX-License-Identifier: Apache-2.0
#include "calls.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "entries.hpp"

namespace heapsum::equiv {

namespace {

constexpr std::size_t kMostSequences = 500, kMostListed = 20'000;

/// A driver is a class of Java 5, which cannot call a static method of an interface.
bool is_callable_in_both(const ClassFiles& files, const drivers::Step& step) {
  const MemberName& m = step.member;
  if (step.opcode == classfile::Opcode::getstatic) {
    const auto now = files.after->hierarchy.field(m.owner, m.name, m.descriptor);
    return now && now->field->flags.is_static() && !now->field->flags.is_private();
  }
  const bool is_static = step.opcode == classfile::Opcode::invokestatic;
  if (!has_body(*files.before, m) || !has_body(*files.after, m) ||
      (is_static && step.is_of_interface))
    return false;
  const classfile::AccessFlags now =
      files.after->hierarchy.method(m.owner, m.name, m.descriptor)->method->flags;
  return now.is_static() == is_static && !now.is_private();
}

bool takes_shared_types(const Changes& changes, const MemberName& member,
                        const std::string& driven) {
  const auto type = classfile::parse_method_descriptor(member.descriptor);
  return !type || std::ranges::none_of(type->parameters, [&](const classfile::FieldType& p) {
    return p.class_name == driven || changes.reshaped.contains(std::string(p.class_name));
  });
}

bool is_wished(const drivers::Sequence& sequence, const CallsWish& wish) {
  const MemberName& m = wish.method;
  const auto is_it = [&](const drivers::Step& step) {
    return step.member.name == m.name && step.member.descriptor == m.descriptor;
  };
  if (wish.part == CallsWish::Part::all || (m.name == "<init>" && m.owner != wish.of)) return true;
  if (wish.part == CallsWish::Part::ending_in_method)
    return is_it((sequence.calls.empty() ? sequence.creation : sequence.calls).back());
  return std::ranges::any_of(sequence.creation, is_it) ||
         std::ranges::any_of(sequence.calls, is_it);
}

}  // namespace

Subject sequences_of(const CalledVersions& versions, const CallsWish& wish, std::size_t calls) {
  const std::string& of = wish.of;
  Subject subject{name_of_sequences(of)};
  subject.bound = fmt::format(
      "{} only a constructor and up to {} calls were compared (--calls)",
      wish.part == CallsWish::Part::all ? "its fields differ, so" : "for such objects,", calls);
  const auto is_usable = [&](const drivers::Step& step) {
    if (!is_callable_in_both(versions.files, step)) return false;
    const bool fits = takes_shared_types(versions.merged.changes, step.member, of);
    if (!fits && step.member.owner == of && step.opcode != classfile::Opcode::invokestatic &&
        wish.part == CallsWish::Part::all)
      subject.reasons.push_back(shown_method(versions.files, step.member) +
                                " takes an object whose fields differ, so it was not called");
    return fits;
  };
  std::vector<drivers::Sequence> all =
      drivers::call_sequences(versions.api, {of, calls, kMostListed, is_usable});
  const std::size_t listed = all.size();
  std::erase_if(all, [&](const drivers::Sequence& s) { return !is_wished(s, wish); });
  if (all.empty())
    subject.reasons.emplace_back(
        listed > 0 ? "no call sequence runs it"
                   : "both versions have no constructor or factory in common that can be called");
  if (all.size() > kMostSequences || listed == kMostListed) {
    all.resize(std::min(all.size(), kMostSequences));
    subject.reasons.push_back(
        fmt::format("only the first {} call sequences were compared", all.size()));
  }
  if (std::ranges::any_of(all, [](const drivers::Sequence& s) { return s.creation.size() > 1; }))
    subject.reasons.emplace_back(
        "another object creates it, and no other method of that one was called");
  for (const drivers::Sequence& sequence : all)
    subject.cases.emplace_back(
        [&merged = versions.merged, wish, sequence](const PairWish& of_pair) {
          return java_pair(merged,
                           {{wish.of, {}, {}}, {}, sequence_driver(wish.of, sequence), wish.opaque},
                           of_pair);
        });
  return subject;
}

}  // namespace heapsum::equiv
