// SPDX-License-Identifier: Apache-2.0
#include <heapsum/assumptions/ground.hpp>

#include <string_view>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::assumptions {

namespace {

struct Wording {
  std::string_view name, sentence;
};

Wording wording_of(Trust trust) {
  switch (trust) {
    case Trust::jvm:
      return {"jvm", "one thread runs, memory does not run out, and there is one NaN"};
    case Trust::closed_world: return {"closed-world", "the input has no unknown subtype of {}"};
    case Trust::no_reflection:
      return {"no-reflection", "only its own code creates and changes objects of {}"};
    case Trust::direct_writes:
      return {"direct-writes", "callers assign no field or array element in {}"};
    case Trust::first_call: return {"first-call", "main starts the program"};
    case Trust::jdk_classes: return {"jdk-classes", "in the input, {}"};
    case Trust::jdk_objects: return {"jdk-objects", "input objects of {} are well formed"};
    case Trust::lawful_elements:
      return {"lawful-elements",
              "elements are opaque objects with a consistent order, equality and hash; they and "
              "their comparators do not change, throw or call back"};
    case Trust::jdk_models:
      return {"jdk-models", "the JDK behaves like its models, with one order of identity hashes{}"};
    case Trust::type_arguments:
      return {"type-arguments", "no unchecked cast or raw type has polluted the input"};
    case Trust::assertions: return {"assertions", "assertions are enabled in {}, as with java -ea"};
    case Trust::no_open_iterators:
      return {"no-open-iterators",
              "no caller goes on with an iterator or a view that it opened before the call"};
    case Trust::no_reflective_reads:
      return {"no-reflective-reads", "no code outside the versions reads {} by reflection"};
  }
  return {};
}

}  // namespace

std::string name_of(Trust trust) { return std::string(wording_of(trust).name); }

std::string sentence_of(Trust trust, const std::set<std::string>& subjects) {
  const bool are_clauses = trust == Trust::jdk_classes || trust == Trust::jdk_models;
  std::set<std::string> parts = subjects;
  if (trust == Trust::jdk_models) parts.emplace();  // its clauses follow a whole sentence
  const std::string all = fmt::to_string(fmt::join(parts, are_clauses ? "; " : ", "));
  return fmt::format(fmt::runtime(wording_of(trust).sentence), all);
}

}  // namespace heapsum::assumptions
