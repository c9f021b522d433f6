// SPDX-License-Identifier: Apache-2.0
#include "jobs.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/models/models.hpp>

#include "contracts/by_contract.hpp"
#include "identity_models.hpp"
#include "made/literals.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

/// The method whose body is not its bytecode: parameters are called p0, p1, …
syntax::Method& without_bytecode(World& world, const Job& job) {
  syntax::Method& m = world.program.methods[job.id.index()];
  for (std::size_t i = 0; i < m.parameters.size(); ++i)
    m.parameters[i].name = fmt::format("p{}", i);
  m.where = world.places.model_span(job.place.owner->name);
  return m;
}

/// A method that the runtime has natively, or not as it is lowered.
void lower_model(World& world, const Job& job, std::string_view text) {
  syntax::Program& program = world.program;
  const Span where = without_bytecode(world, job).where;
  std::string body = world.models.resolved(text);
  if (job.is_initialiser)
    body =
        fmt::format("(begin {} {})", world.initialisers.before_initialiser(*job.place.owner), body);
  program.methods[job.id.index()].body = world.methods.grafted(body, where);
}

/// A path ends where it calls the method; an abstract one has nothing to call.
void end_at(World& world, const Job& job, const std::string& what) {
  syntax::Program& program = world.program;
  syntax::Method& m = without_bytecode(world, job);
  const Span where = m.where;
  m.body = syntax::ExprId(program.exprs.size());
  if (m.kind == syntax::Method::Kind::abstract) {
    program.exprs.push_back({syntax::Null{}, where});
    return;
  }
  world.remarks.unsupported(what, java_name(job.place));
  program.exprs.push_back({syntax::Unsupported{literal_of(what)}, where});
}

/// Nobody runs its body: syntax::apply_contracts makes one of the contract.
void lower_contract(World& world, const Job& job, const CalleeContract& contract) {
  syntax::Contract made = attached(world, job.place, contract);
  syntax::Method& m = without_bytecode(world, job);
  m.where = made.modifies_at;
  m.contract = std::move(made);
  m.body = syntax::ExprId(world.program.exprs.size());
  world.program.exprs.push_back({syntax::Unsupported{literal_of(contract.method)}, m.where});
}

/// A method without code: abstract, or native.
void lower_nothing(World& world, const Job& job) {
  end_at(
      world, job,
      fmt::format("the {} method {}", job.is_missing ? "missing" : "native", java_name(job.place)));
}

std::string call_on_other(const Klass& other, const classfile::Method& m) {
  return fmt::format(
      "a call of {} on a {} of an unknown class", m.name,
      classfile::java_name(other.interfaces.empty() ? other.super : other.interfaces[0]));
}

void lower_deferred(World& world, const Job& job, Resumption& resumption) {
  end_at(world, job, fmt::format("{}, which was not lowered in time", java_name(job.place)));
  resumption.never_skip(job.id);
}

}  // namespace

std::optional<std::string> lower_job(World& world, const Job& job, const Wish& wish,
                                     Resumption& resumption) {
  const auto text_of = wish.keeps_output ? model : silent_model;
  const classfile::Method& m = *job.place.method;
  if (wish.bodies == Bodies::left_out)
    end_at(world, job, java_name(job.place) + ", for which --timeout left no time");
  else if (world.classes.is_opaque(job.place.owner->name))
    end_at(world, job, call_on_other(*job.place.owner, m));
  else if (job.is_refused)
    end_at(world, job, "the inherited method " + java_name(job.place));
  else if (const auto answer = world.answers.text(job.place))
    lower_model(world, job, *answer);
  else if (const CalleeContract* contract = contract_of(world, job.place);
           contract != nullptr && !job.is_own)
    lower_contract(world, job, *contract);
  else if (const auto text = text_of(job.place.owner->name, m.name, m.descriptor);
           text && !models::is_model(m.flags) && !compares_shared_objects(world, job.place))
    lower_model(world, job, with_shared_objects(world, job.place, std::string(*text)));
  else if (const auto answers = world.stubs.text(job.place))
    lower_model(world, job, *answers);
  else if (!m.code)
    lower_nothing(world, job);
  else if (wish.is_deferred && wish.is_deferred(job))
    lower_deferred(world, job, resumption);
  else
    return lower_body(world, job, resumption);
  return {};
}

std::optional<std::string> lower_all(World& world, const Wish& wish) {
  Resumption resumption(world);
  std::function<void()> after_jobs = wish.after_jobs;
  const auto next = [&] {
    const auto job = world.next();
    if (job || !after_jobs || world.is_late()) return job;
    std::exchange(after_jobs, {})();
    return world.next();
  };
  while (const auto job = next()) {
    if (world.is_late()) return {};
    if (wish.on_job) wish.on_job(*job);
    if (auto wrong = lower_job(world, *job, wish, resumption)) return wrong;
  }
  if (!world.is_late()) resumption.finish();
  return {};
}

}  // namespace heapsum::lower
