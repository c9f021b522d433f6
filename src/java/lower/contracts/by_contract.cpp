// SPDX-License-Identifier: Apache-2.0
#include "contracts/by_contract.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "models/graft.hpp"

namespace heapsum::lower {

namespace {

std::string mark_of(std::string of) {
  std::ranges::replace_if(
      of, [](char c) { return c == '/' || c == '$'; }, '-');
  return fmt::format("{{static heapsum/Jml modified-{} Z}}", of);
}

class Attachment {
 public:
  Attachment(World& world, const MethodPlace& place, const CalleeContract& contract)
      : world_(world), place_(place), from_(contract) {}

  syntax::Contract made() {
    syntax::Contract all;
    std::string marks = "true";
    for (const std::string& of : from_.modifies_all)
      marks = fmt::format("({} and {})", is_marked(world_, of), marks);
    if (!from_.modifies_all.empty())
      all.clauses.push_back(
          {syntax::Clause::Kind::postcondition, grafted(marks, from_.line), at(from_.line)});
    for (CalleeContract::Clause c : from_.clauses) {
      if (c.kind == syntax::Clause::Kind::exceptional && !from_.modifies_all.empty())
        c.condition = fmt::format("({} and {})", marks, c.condition);
      syntax::Clause clause{c.kind, grafted(c.condition, c.line), at(c.line)};
      if (c.kind == syntax::Clause::Kind::exceptional) {
        clause.thrown = {world_.classes.home(c.thrown).name, at(c.line)};
        clause.variable = "thrown";
      }
      all.clauses.push_back(std::move(clause));
    }
    all.modifies.emplace();
    all.modifies_at = at(from_.line);
    for (const CalleeContract::Modified& m : from_.modifies) all.modifies->push_back(modified(m));
    for (const std::string& of : from_.modifies_all)
      all.modifies->push_back(
          modified({syntax::HeapPart::field, "{heapsum/Jml}", mark_of(of), {}, from_.line, true}));
    return all;
  }

 private:
  Span at(std::uint32_t line) { return world_.places.span(*place_.owner, line); }

  syntax::ExprId grafted(const std::string& text, std::uint32_t line) {
    return graft(world_.program, world_.models.resolved(text), at(line));
  }

  syntax::Modified modified(const CalleeContract::Modified& m) {
    syntax::Modified part{.part = m.part, .object = grafted(m.object, m.line), .where = at(m.line)};
    if (m.part == syntax::HeapPart::field) part.field = world_.models.resolved(m.field);
    if (m.part == syntax::HeapPart::element) part.index = grafted(m.index, m.line);
    part.of_class = m.of_class;
    return part;
  }

  World& world_;
  const MethodPlace& place_;
  const CalleeContract& from_;
};

}  // namespace

const CalleeContract* contract_of(const World& world, const MethodPlace& place) {
  const auto at = std::ranges::find_if(world.by_contract, [&](const CalleeContract& c) {
    return c.owner == place.owner->name && c.method == place.method->name &&
           c.descriptor == place.method->descriptor;
  });
  // A contract is proved for initialized classes.
  if (at == world.by_contract.end() || world.assumed.runs_in_initialiser(*place.method))
    return nullptr;
  return &*at;
}

syntax::Contract attached(World& world, const MethodPlace& place, const CalleeContract& contract) {
  return Attachment(world, place, contract).made();
}

std::set<std::string> marked_classes(const World& world) {
  std::set<std::string> all;
  for (const CalleeContract& c : world.by_contract)
    all.insert(c.modifies_all.begin(), c.modifies_all.end());
  return all;
}

std::string is_marked(World& world, const std::string& of) {
  return world.models.resolved(fmt::format("({{heapsum/Jml}} $ {})", mark_of(of)));
}

std::string before_read(World& world, const std::string& of) {
  std::string text;
  for (const std::string& marked : marked_classes(world))
    if (world.hierarchy.is_below(of, marked) || world.hierarchy.is_below(marked, of))
      text = fmt::format(
          "(if {} (unsupported \"a read of a {} after a call by contract that may assign all of "
          "them\") else {})",
          is_marked(world, marked), classfile::java_name(marked), text.empty() ? "true" : text);
  return text;
}

}  // namespace heapsum::lower
