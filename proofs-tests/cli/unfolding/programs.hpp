// SPDX-License-Identifier: Apache-2.0
// Small programs for the cases of `--invariant unfold`, and how to run them.
#pragma once

#include <string>
#include <vector>

#include <nlohmann/json.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::unfolding {

using Words = std::vector<std::string>;

inline const std::string kRedBlack = "examples/invariants/red-black.javalite";

/// A tree whose methods are given, beside `size-of` and `ordered`.
inline std::string tree_with(const std::string& methods) {
  return R"((((class Item ([int weight]) ())
  (class Node ([int key] [int size] [bool red] [Item item] [Node left] [Node right] [Node up]) ())
  (class Tree ([Node root] [Node mark] [int count])
    ((int size-of [Node n] (if (n = null) 0 else (n $ size)))
     (bool ordered [Node n] [long low] [long high]
       ((n = null) or (and (low < (n $ key)) ((n $ key) < high)
         (this @ ordered (n $ left) low (n $ key)) (this @ ordered (n $ right) (n $ key) high))))
     (bool is-ordered (this @ ordered (this $ root) -4294967296L 4294967296L))
     )" + methods +
         ")))\n (Tree test))";
}

inline const std::string kOrdered = "(bool valid (this @ is-ordered))";
inline const std::string kCounted =
    R"((int nodes [Node n] (if (n = null) 0 else (((this @ nodes (n $ left)) + (this @ nodes (n $ right))) + 1)))
     (bool valid ((this @ is-ordered) and ((this @ nodes (this $ root)) = (this $ count)))))";
inline const std::string kLinked = R"((bool linked [Node n] [Node up]
       ((n = null) or (and ((n $ up) = up) (((n $ left) = null) or ((n $ left) != (n $ right)))
         (this @ linked (n $ left) n) (this @ linked (n $ right) n))))
     (bool valid (this @ linked (this $ root) null)))";

inline Words unfolded(Words words) {
  words.insert(words.end(), {"--assume-method", "valid", "--invariant", "unfold", "-j", "1"});
  return words;
}

/// The report of `run` on `tree_with(methods)`.
inline nlohmann::json run_of(const std::string& methods, const Words& options) {
  const ScratchFile file(tree_with(methods));
  return findings(file.name(), unfolded(options));
}

/// `check --keeps` on `tree_with(methods)`.
inline ToolRun keeps_of(const std::string& methods, Words options) {
  const ScratchFile file(tree_with(methods));
  options.insert(options.begin(), {"check", file.name(), "--entry", "test", "--keeps", "--accept",
                                   "k,unwind", "--induction", "off"});
  return heapsum(unfolded(options));
}

}  // namespace heapsum::testing::unfolding
