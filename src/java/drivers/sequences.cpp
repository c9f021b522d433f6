// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/sequences.hpp>

#include <algorithm>
#include <map>

namespace heapsum::drivers {

namespace {

using classfile::Opcode;
using Creation = std::vector<Step>;

constexpr std::size_t kLongestCreation = 3;

Step step_of(const classfile::ClassFile& c, const classfile::Method& m) {
  Opcode opcode = c.flags.is_interface() ? Opcode::invokeinterface : Opcode::invokevirtual;
  if (m.flags.is_static()) opcode = Opcode::invokestatic;
  if (m.name == "<init>") opcode = Opcode::invokespecial;
  return {{std::string(c.name), std::string(m.name), std::string(m.descriptor)},
          opcode,
          c.flags.is_interface()};
}

Step step_of(const Producer& p) {
  if (p.method != nullptr) return step_of(*p.owner, *p.method);
  return {
      {std::string(p.owner->name), std::string(p.field->name), std::string(p.field->descriptor)},
      Opcode::getstatic};
}

/// Returns the constructors and instance methods. Bytecode can also use those of a class that no source can name.
std::vector<Step> members_of(Api& api, const classfile::ClassFile& c) {
  std::map<classfile::MemberName, Step> sorted;
  for (const auto& [owner, m] : api.methods(c)) {
    if (m->flags.is_static() || m->flags.is_private() || m->flags.is_synthetic() ||
        (m->name == "<init>" && (owner != &c || c.flags.is_abstract())))
      continue;
    const Step step = step_of(c, *m);
    sorted.emplace(step.member, step);
  }
  std::vector<Step> all;
  all.reserve(sorted.size());
  for (const auto& [name, step] : sorted) all.push_back(step);
  return all;
}

/// The class's own members come first. Other classes, such as a builder, count only if it has none.
std::vector<Creation> creations_of(Api& api, const classfile::ClassFile& c,
                                   const SequenceWish& wish, std::size_t room) {
  std::vector<Creation> own, foreign;
  for (const Step& step : members_of(api, c))
    if (step.opcode == Opcode::invokespecial && wish.is_usable(step)) own.push_back({step});
  for (const Producer& p : api.open_producers(std::string(c.name), package_of(wish.of))) {
    const Step step = step_of(p);
    if (step.opcode == Opcode::invokespecial || p.yields != c.name ||
        (p.owner != &c && !own.empty()) || (c.flags.is_enum() && step.member.name == "valueOf") ||
        !wish.is_usable(step))
      continue;
    if (!p.needs_receiver())
      (p.owner == &c ? own : foreign).push_back({step});
    else if (room > 1)
      for (Creation& receiver : creations_of(api, *p.owner, wish, room - 1))
        foreign.emplace_back(std::move(receiver)).push_back(step);
  }
  return own.empty() ? foreign : own;
}

}  // namespace

std::vector<Sequence> call_sequences(Api& api, const SequenceWish& wish) {
  const classfile::ClassFile* c = api.find(wish.of);
  if (c == nullptr) return {};
  std::vector<Sequence> all;
  for (Creation& creation : creations_of(api, *c, wish, kLongestCreation))
    all.push_back({std::move(creation)});
  std::vector<Step> methods = members_of(api, *c);
  std::erase_if(methods, [&](const Step& step) {
    return step.opcode == Opcode::invokespecial || !wish.is_usable(step);
  });
  for (std::size_t i = 0;
       i < all.size() && all.size() < wish.most && all[i].calls.size() < wish.calls; ++i)
    for (const Step& method : methods) all.emplace_back(all[i]).calls.push_back(method);
  all.resize(std::min(all.size(), wish.most));
  return all;
}

}  // namespace heapsum::drivers
