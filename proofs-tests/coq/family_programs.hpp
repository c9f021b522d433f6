// SPDX-License-Identifier: Apache-2.0
// Random method bodies for one family of classes. Few programs of src/generate reach a call that has several implementations;
// most of these do, and mix it with loops, casts and ints behind aliases. No object has the type None.
#pragma once

#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::testing::coq_tie_test {

/// Replaces each #x by a random production of x. At depth 0 it takes one of the first two, which are not recursive.
inline std::string expanded(std::string_view text, int depth, std::mt19937& random) {
  static const std::map<char, std::vector<std::string_view>> kGrammar{
      {'r',
       {"a", "(this $ next)", "this", "(#r $ next)", "((cast B #r) $ peer)", "(cast A (new C))"}},
      {'i',
       {"n", "(a $ key)", "1", "(#r $ key)", "(A $ total)", "(#i + #i)", "(- #i)", "(A @ flip #i)",
        "(#i & 3)", "(2 % #i)", "(#r @ m #r #i)"}},
      {'b',
       {"(a != null)", "(n < (this $ key))", "(#i <= #i)", "(#i = #i)", "(#r instanceof B)",
        "(#r instanceof C)", "(a = #r)", "(not #b)", "(and #b #b)", "(or #b #b)",
        "((#r $ none) = null)"}},
      {'s',
       {"(a $ key := #i)", "(a := #r)", "(a $ next := #r)", "(A $ total := #i)", "(n := #i)",
        "(assume #b)", "(assert #b)", "(while #b #s)"}}};
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '#') {
      out += text[i];
      continue;
    }
    const std::vector<std::string_view>& all = kGrammar.at(text[++i]);
    out += expanded(all[random() % (depth > 0 ? all.size() : 2)], depth - 1, random);
  }
  return out;
}

inline std::string family_program(std::uint32_t seed) {
  constexpr std::string_view kFamily = R"(
(((abstract class None () ())
  (class A ([A next] [int key] [None none] [static int total])
    ((int m [A a] [int n] (begin #s n))
     (static int flip [int n] (~ n))
     (bool run [A a] [int n] (begin #s (n := (#r @ m a #i)) (assert #b)))))
  (class B extends A ([B peer]) ((int m [A a] [int n] (begin #s #i))))
  (class C extends B () ()))
 (A run)))";
  std::mt19937 random(seed);
  return expanded(kFamily, 2, random);
}

}  // namespace heapsum::testing::coq_tie_test
