// SPDX-License-Identifier: Apache-2.0
// Random method bodies for fixed families of classes. They often use what few programs of src/core/generate reach.
#pragma once

#include <cstdint>
#include <map>
#include <random>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::testing::coq_tie_test {

using Grammar = std::map<char, std::vector<std::string_view>>;

/// Replaces each #x by a random production of x. At depth 0 it takes one of the first two, which are not recursive.
inline std::string expanded(const Grammar& grammar, std::string_view text, int depth,
                            std::mt19937& random) {
  std::string out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '#') {
      out += text[i];
      continue;
    }
    const std::vector<std::string_view>& all = grammar.at(text[++i]);
    out += expanded(grammar, all[random() % (depth > 0 ? all.size() : 2)], depth - 1, random);
  }
  return out;
}

/// Calls with several implementations, among loops, casts and ints behind aliases. No object has the type None.
inline std::string family_program(std::uint32_t seed) {
  static const Grammar kGrammar{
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
  return expanded(kGrammar, kFamily, 2, random);
}

/// Symbolic indices into arrays that may be aliases, among jumps, handlers and errors with details. #l is a statement in a loop.
inline std::string array_program(std::uint32_t seed) {
  static const Grammar kGrammar{
      {'r', {"this", "(a at i)", "(a at #i)", "((this $ all) at #i)", "(new T)", "(this $ next)"}},
      {'i', {"i", "j", "1", "(ns at #i)", "(a $ length)", "(#r $ key)", "(#i - 1)", "(1 / #i)"}},
      {'b', {"(i < j)", "(this = (a at j))", "(#r = #r)", "(#i = #i)"}},
      {'s',
       {"(a at j := this)", "(ns at i := j)", "(a at #i := #r)", "(ns at #i := #i)", "(i := #i)",
        "(a := (new (array T) #i))", "(ns := (new (array int) #i))", "(this $ all := a)",
        "(throw (this $ fault))", "(this @ fail #r)", "(while #b #l)", "(while true #l)",
        "(try #s (catch Fault e (this $ fault := e)) (catch RuntimeException e #s))",
        "(try #s (catch IndexOutOfBoundsException e (j := (e $ bad-index))))",
        "(try #s (finally #s))"}},
      {'l',
       {"(begin (i := j) (break) j)", "(if (i = 0) (continue) else (i := 0))", "(begin #s #l)",
        "(try #l (finally #s))", "(try #s (finally #l))", "(try #l (catch Exception e #l))"}}};
  constexpr std::string_view kFamily = R"(
(((class Throwable () ())
  (class Exception extends Throwable () ())
  (class RuntimeException extends Exception () ())
  (class IndexOutOfBoundsException extends RuntimeException ([int bad-index] [int bad-length]) ())
  (class NegativeArraySizeException extends RuntimeException ([int bad-size]) ())
  (class Fault extends Exception () ())
  (class Fatal extends Fault () ())
  (class T ([(array T) all] [T next] [int key] [Fault fault])
    ((bool fail [T other] (if (other = this) (throw (new Fatal)) else ((other $ key) = 0)))
     (int run [(array T) a] [(array int) ns] [int i] [int j] (begin #s #s #i)))))
 (T run)))";
  std::mt19937 random(seed);
  return expanded(kGrammar, kFamily, 2, random);
}

}  // namespace heapsum::testing::coq_tie_test
