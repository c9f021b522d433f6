// SPDX-License-Identifier: Apache-2.0
#include "obligations.hpp"

#include <algorithm>
#include <map>

#include <fmt/format.h>

#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/children.hpp>

namespace heapsum::check {

namespace {

std::string without_qualifiers(const std::string& name) {
  return name.substr(name.find_last_of("./$") + 1);
}

/// Two programs may number the overloads of a method differently, so the line is a part of the name.
std::optional<verdict::Obligation> obligation_in(const report::Cause::Frame& frame,
                                                 std::string thrown) {
  if (!frame.instruction) return {};
  return verdict::Obligation{fmt::format("{}.{}:{}", frame.owner, frame.method, frame.line),
                             *frame.instruction, std::move(thrown)};
}

/// Returns the frame of each expression that has one of the user's instructions.
std::map<syntax::ExprId, report::Cause::Frame> frames_in(const syntax::Program& program,
                                                         const lower::JavaNames& names) {
  std::map<syntax::ExprId, report::Cause::Frame> all;
  for (const syntax::Method& m : program.methods) {
    const auto owner = names.classes.find(program[m.owner].name);
    if (m.kind == syntax::Method::Kind::abstract || owner == names.classes.end()) continue;
    std::vector<syntax::ExprId> waiting{m.body};
    while (!waiting.empty()) {
      const syntax::ExprId at = waiting.back();
      waiting.pop_back();
      for (const syntax::ExprId part : syntax::children(program[at].node)) waiting.push_back(part);
      if (const auto pc = names.instructions.find(at); pc != names.instructions.end())
        all[at] = {owner->second, m.name, program.source.place(program[at].where.begin).line, true,
                   pc->second};
    }
  }
  return all;
}

}  // namespace

verdict::Obligation obligation_at(const Site& site) {
  return {{}, static_cast<std::uint32_t>(site.where.index()), std::string(word(site.kind))};
}

std::optional<verdict::Obligation> instruction_of(const report::Defect& defect) {
  if (!defect.cause || defect.is_endless_loop()) return {};
  const auto own = std::ranges::find_if(defect.cause->stack, &report::Cause::Frame::is_users);
  if (own == defect.cause->stack.end()) return {};
  return obligation_in(*own, defect.kind == semantics::OutcomeKind::exception
                                 ? without_qualifiers(defect.exception)
                                 : prover::name_of_error(defect.kind));
}

std::vector<std::optional<verdict::Obligation>> instructions_of(
    const std::vector<prover::Obligation>& open, const programs::Target& target) {
  std::vector<std::optional<verdict::Obligation>> all(open.size());
  if (open.empty() || !java_of(target)) return all;
  const lower::JavaNames& names = *java_of(target);
  const auto frames = frames_in(target.program, names);
  for (std::size_t n = 0; n < open.size(); ++n)
    if (const auto frame = frames.find(open[n].where);
        frame != frames.end() && open[n].kind != semantics::OutcomeKind::unsupported)
      all[n] = obligation_in(frame->second, subject_of(open[n], names));
  return all;
}

std::string subject_of(const prover::Obligation& open, const lower::JavaNames& names) {
  const auto thrown = names.classes.find(open.what);
  return thrown == names.classes.end() || open.kind == semantics::OutcomeKind::unsupported
             ? open.what
             : without_qualifiers(thrown->second);
}

}  // namespace heapsum::check
