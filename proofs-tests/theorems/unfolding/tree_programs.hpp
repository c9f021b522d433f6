// SPDX-License-Identifier: Apache-2.0
// Random programs with a recursive invariant `valid` and a method `test`, drawn by RapidCheck.
//
// The invariants have several passes, parents, shared subtrees, loops, errors and numbers near overflow. The methods walk from
// the root, and also through a parameter and a field that may point anywhere.
#pragma once

#include <string>
#include <vector>

#include <fmt/format.h>
#include <rapidcheck.h>

namespace heapsum::testing::tree_programs {

inline int below(int count) { return *rc::gen::resize(100, rc::gen::inRange(0, count)); }
inline std::string one_of(const std::vector<std::string>& all) {
  return all[static_cast<std::size_t>(below(static_cast<int>(all.size())))];
}

struct Pass {
  std::string method, call;
};

inline Pass order_pass() {
  const std::string less = one_of({"<", "<", "<="});
  if (below(2) == 0)
    return {fmt::format(R"((bool ordered [Node n] [long low] [long high]
       ((n = null) or (and (low {0} (n $ key)) ((n $ key) < high)
         (this @ ordered (n $ left) low (n $ key)) (this @ ordered (n $ right) (n $ key) high)))))",
                        less),
            "(this @ ordered (this $ root) " +
                one_of({"-4294967296L 4294967296L", "0L 3L", "2147483645L 4294967296L"}) + ")"};
  return {fmt::format(R"((bool ordered [Node n] [Node low] [Node high]
       ((n = null) or (and ((low = null) or ((low $ key) {0} (n $ key))) ((high = null) or ((n $ key) < (high $ key)))
         (this @ ordered (n $ left) low n) (this @ ordered (n $ right) n high)))))",
                      less),
          "(this @ ordered (this $ root) null null)"};
}

inline Pass parent_pass() {
  const std::string own = one_of({"true", "(((n $ left) = null) or ((n $ left) != (n $ right)))",
                                  "(((n $ left) != null) or ((this $ mark) != n))",
                                  "(or ((n $ right) != null) (up = null) ((this $ mark) = n))"});
  return {fmt::format(R"((bool linked [Node n] [Node up]
       ((n = null) or (and ((n $ up) = up) {} (this @ linked (n $ left) n) (this @ linked (n $ right) n)))))",
                      own),
          "(this @ linked (this $ root) null)"};
}

inline Pass size_pass() {
  const std::string sum = fmt::format(
      "((n $ size) = (((this @ size-of (n $ left)) + (this @ size-of (n $ right))) + {}))",
      one_of({"1", "1", "1073741824", "2147483647"}));
  const std::string calls = "(this @ sized (n $ left)) (this @ sized (n $ right))";
  return {"(bool sized [Node n] ((n = null) or (and " +
              (below(2) == 0 ? sum + " " + calls : calls + " " + sum) + ")))",
          "(this @ sized (this $ root))"};
}

inline Pass height_pass() {
  return {fmt::format(R"((int height [Node n] [bool under-red]
       (if (n = null) {} else (if (under-red and (n $ red)) -1
         else (var int h := (this @ height (n $ left) (n $ red)) in
           (if ((h >= 0) and ((this @ height (n $ right) (n $ red)) {} h)) (if (n $ red) h else (h + 1)) else -1))))))",
                      one_of({"0", "0", "2147483646"}), one_of({"=", "=", "<="})),
          one_of({"((this @ height (this $ root) true) >= 0)",
                  "((this @ height (this $ root) false) = (this $ count))"})};
}

/// It fails on a red node without a parent, and is used under a negation.
inline Pass failing_pass() {
  return {R"((bool bad [Node n]
       ((n != null) and (or ((n $ red) and (((n $ up) $ size) < 0)) (this @ bad (n $ left)) (this @ bad (n $ right))))))",
          "(not (this @ bad (this $ root)))"};
}

inline Pass loop_pass() {
  return {R"((int spine [Node n]
       (var int length := 0 in
         (begin (while (n != null) (begin (if (n $ red) (break) else null) (length := (length + 1)) (n := (n $ left)))) length))))",
          "((this @ spine (this $ root)) " + one_of({"=", "<="}) + " (this $ count))"};
}

inline std::string node() {
  return one_of({"(this $ root)", "(this $ root)", "x", "x", "x", "p", "(this $ mark)",
                 "(x $ left)", "(x $ right)", "(x $ up)"});
}

inline std::string test() {
  switch (below(7)) {
    case 0: return fmt::format("({} = null)", node());
    case 1: return fmt::format("({} = {})", node(), node());
    case 2: return fmt::format("({} $ red)", node());
    case 3: return fmt::format("(key {} ({} $ key))", one_of({"<", "="}), node());
    case 4:
      return fmt::format("((({} $ key) - ({} $ key)) < {})", node(), node(),
                         one_of({"0", "2", "3"}));
    case 5:
      return fmt::format("((this $ count) {} {})", one_of({"<", "="}),
                         one_of({"1", "2", "2147483647"}));
    default:
      return fmt::format("(((this @ size-of {}) + 1) {} {})", node(), one_of({"<", "="}),
                         one_of({"0", "3", "4"}));
  }
}

inline std::string statement(int depth) {
  switch (below(depth > 0 ? 10 : 7)) {
    case 0:
    case 1: return fmt::format("(x := {})", node());
    case 2:
      return fmt::format("(x $ {} := {})", one_of({"left", "right", "up"}),
                         one_of({"null", node(), "(this @ leaf x key)"}));
    case 3:
      return one_of(
          {"(x $ key := key)", "(x $ red := (not (x $ red)))", "(x $ size := ((x $ size) + 1))"});
    case 4: return fmt::format("(this $ {} := {})", one_of({"root", "mark"}), node());
    case 5:
      return "(while ((x != null) and (key != (x $ key))) (x := (if (key < (x $ key)) (x $ left) "
             "else (x $ right))))";
    case 6:
      return "(var Node l := (x $ left) in (begin (x $ left := (l $ right)) (l $ right := x) (this "
             "$ root := l)))";
    default:
      return fmt::format("(if {} (begin {} true) else (begin {} true))", test(),
                         statement(depth - 1), statement(depth - 1));
  }
}

enum class End : std::uint8_t { returns_value, asserts_invariant };

inline std::string program(End end) {
  std::string methods, calls;
  const std::vector<Pass (*)()> kinds{order_pass,  parent_pass,  size_pass,
                                      height_pass, failing_pass, loop_pass};
  const int first = below(4);
  for (int i = 0; i < static_cast<int>(kinds.size()); ++i) {
    if (i != first && below(3) != 0) continue;
    const Pass pass = kinds[static_cast<std::size_t>(i)]();
    methods += "\n     " + pass.method;
    calls += " " + pass.call;
  }
  std::string body;
  for (int i = below(3); i >= 0; --i) body += "\n         " + statement(1);
  const std::string result = end == End::asserts_invariant
                                 ? "(assert (this @ valid)) 0"
                                 : fmt::format("(if {} (this @ size-of x) else (key + 1))", test());
  return fmt::format(
      R"((((class Node ([int key] [int size] [bool red] [Node left] [Node right] [Node up]) ())
  (class Tree ([Node root] [Node mark] [int count])
    ((int size-of [Node n] (if (n = null) 0 else (n $ size))){}
     (bool valid (and true{}))
     (Node leaf [Node up] [int key]
       (var Node n := (new Node) in (begin (n $ up := up) (n $ key := key) (n $ size := 1) (n $ red := true) n)))
     (int test [Node p] [int key]
       (var Node x := (this $ root) in (begin{}
         {}))))))
 (Tree test)))",
      methods, calls, body, result);
}

}  // namespace heapsum::testing::tree_programs
