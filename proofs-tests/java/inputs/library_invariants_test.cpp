// SPDX-License-Identifier: Apache-2.0
// What is assumed of the runtime's objects in an input excludes none that its methods make. The concrete machine makes one by random
// calls of the JDK's own code; it is then the input of a second run, which reads it and goes on with more calls.
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_options.hpp>
#include <heapsum/semantics/unknown.hpp>

#include "java/java_tools.hpp"

namespace heapsum::testing::library_invariants_test {
namespace {

constexpr std::int64_t kObjects = 60;
constexpr std::uint64_t kSteps = 50'000'000;

struct Kind {
  std::string name, type, made, change, read;
};

const std::string kOfElements =
    "if (way < 9) it.add(n); else if (way < 15) it.remove((Integer) n); else it.clear();";
const std::string kOfQueues =
    "if (way < 9) it.add(n); else if (way < 12) it.remove((Integer) n); else it.poll();";
const std::string kOfMaps =
    "if (way < 9) it.put(n, n); else if (way < 13) it.remove(n); else if (way < 15) it.get(n); "
    "else it.clear();";
const std::string kReadAll = "it.size(); for (int n : it) it.contains(n);",
                  kReadKeys = "it.size(); for (int n : it.keySet()) it.containsKey(n);";

std::vector<Kind> kinds() {
  std::vector<Kind> all;
  const auto add = [&](const std::string& name, const char* given, const std::string& change) {
    const bool is_map = name.ends_with("Map");
    all.push_back({name, name + (is_map ? "<Integer, Integer>" : "<Integer>"),
                   fmt::format("new {}<>({})", name, given), change,
                   is_map ? kReadKeys : kReadAll});
  };
  for (const char* name : {"ArrayList", "Vector", "HashSet", "LinkedHashSet"})
    add(name, "seed % 5", kOfElements);
  for (const char* name : {"ArrayDeque", "PriorityQueue"}) add(name, "seed % 5 + 1", kOfQueues);
  add("LinkedList", "", kOfQueues);
  add("TreeSet", "", kOfElements);
  add("TreeMap", "", kOfMaps);
  add("HashMap", "seed % 5", kOfMaps);
  add("LinkedHashMap", "seed % 5, 0.75f, seed % 2 == 0", kOfMaps);
  all.push_back({"StringBuilder", "StringBuilder", "new StringBuilder(seed % 5)",
                 "if (way < 12) it.append((char) n); else it.setLength(way - 12);",
                 "it.toString();"});
  all.push_back({"BigInteger", "BigInteger", "BigInteger.valueOf(seed)",
                 "it = way < 9 ? it.multiply(BigInteger.valueOf(n * 999)) : "
                 "it.subtract(BigInteger.valueOf(n));",
                 "it.bitLength();"});
  return all;
}

/// Nothing says any more that the program has made them.
semantics::InputHeap as_input(const syntax::Program& program, semantics::InputHeap heap) {
  for (auto& object : heap.objects)
    for (std::size_t f = 0; f < object.fields.size(); ++f) {
      const syntax::Field& field = syntax::field(program, object.of, syntax::FieldSlot(f));
      if (field.is_ghost) object.fields[f] = semantics::default_input(field.type.resolved);
    }
  return heap;
}

class LibraryInvariants : public ::testing::TestWithParam<std::size_t> {};

TEST_P(LibraryInvariants, AdmitWhatRandomCallsMake) {
  HS_NEEDS_JDK();
  const Kind kind = kinds()[GetParam()];
  const ScratchFolder folder;
  programs::Wanted wanted;
  programs::use_java(wanted);
  wanted.entry = "step";
  wanted.program =
      folder.write("Maker.java", fmt::format(R"(import java.math.*; import java.util.*;
    class Maker {{ static Object step({} it, int seed) {{
      if (it == null) it = {}; else {{ {} }}
      for (int left = seed % 25; left > 0; left--) {{
        seed = seed * 1103515245 + 12345;
        int way = seed >>> 28, n = (seed >>> 16) % 15 - 4;
        {}
      }}
      return it; }} }})",
                                             kind.type, kind.made, kind.read, kind.change));
  const auto target = programs::read(wanted, 0);
  ASSERT_TRUE(target) << target.error();
  const syntax::Program& program = target.value().program;
  for (std::int64_t seed = 0; seed < kObjects; ++seed) {
    semantics::InputHeap input = semantics::default_input_heap(program);
    input.arguments[1] = seed;
    const auto made = testgen::run(program, input, {}, kSteps);
    ASSERT_TRUE(made && made->result) << seed;
    input = as_input(program, made->after);
    input.arguments = {*made->result, seed + 7};
    const auto used = testgen::run(program, input, {}, kSteps);
    ASSERT_TRUE(used && used->kind == semantics::OutcomeKind::returned) << seed;
  }
}

INSTANTIATE_TEST_SUITE_P(Java, LibraryInvariants, ::testing::Range<std::size_t>(0, kinds().size()),
                         [](const auto& each) { return kinds()[each.param].name; });

}  // namespace
}  // namespace heapsum::testing::library_invariants_test
