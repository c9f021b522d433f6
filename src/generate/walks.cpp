// SPDX-License-Identifier: Apache-2.0
// Programs that walk and relink a structure. They come from a grammar, of which each program uses the core and a few features.
#include <heapsum/generate/programs.hpp>

#include <algorithm>
#include <array>
#include <string_view>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::generate {
namespace {

enum class Feature : std::uint8_t {
  core,
  numbers,
  allocation,
  subclasses,
  objects,
  arrays,
  tables,
  statics,
  exceptions,
  jumps,
  attributes,
  count
};

/// `#` and a letter stand for a nonterminal: S statement, L loop, R reference, V variable, F field, C condition, N number,
/// I index, O object, A attribute, D declaration.
struct Production {
  Feature feature;
  char of;
  std::string_view text;
};

// The first production of each nonterminal ends the recursion.
// clang-format off
constexpr auto kProductions = std::to_array<Production>({
  {Feature::core, 'V', "x"}, {Feature::core, 'V', "y"}, {Feature::core, 'V', "p"}, {Feature::core, 'V', "this"},
  {Feature::core, 'F', "next"}, {Feature::core, 'F', "next"}, {Feature::core, 'F', "link"},
  {Feature::core, 'R', "#V"}, {Feature::core, 'R', "(#V $ #F)"}, {Feature::core, 'R', "(#V $ #F)"}, {Feature::core, 'R', "(#R $ #F)"},
  {Feature::core, 'C', "(#R = null)"}, {Feature::core, 'C', "(#R = #R)"}, {Feature::core, 'C', "(#R != #V)"},
  {Feature::core, 'S', "(#V $ #F := #R)"}, {Feature::core, 'S', "(#V $ #F := #R)"}, {Feature::core, 'S', "(y := #R)"},
  {Feature::core, 'S', "(#V $ #F := null)"}, {Feature::core, 'S', "(assert #C)"},
  {Feature::core, 'S', "(if #C (begin #S true) else (begin #S true))"},
  {Feature::core, 'L', "(begin #S #S)"},
  {Feature::core, 'L', "(while (x != null) (begin #S (y := x) (x := (x $ next))))"},
  {Feature::core, 'L', "(while (x != p) (var Node z := (x $ #F) in (begin #S (y := x) (x := z))))"},
  {Feature::core, 'L', "(begin #L (x := p) #L)"},
  {Feature::core, 'N', "1"}, {Feature::core, 'N', "i"}, {Feature::core, 'I', "0"}, {Feature::core, 'I', "i"}, {Feature::core, 'I', "#N"},
  {Feature::core, 'A', ""},

  {Feature::numbers, 'D', "[int key] [bool seen] [int visits :ghost]"},
  {Feature::numbers, 'N', "(#V $ key)"}, {Feature::numbers, 'N', "(#R $ key)"}, {Feature::numbers, 'N', "(#V $ visits)"},
  {Feature::numbers, 'C', "((#V $ key) < #N)"}, {Feature::numbers, 'C', "((#R $ key) = #N)"}, {Feature::numbers, 'C', "(#R $ seen)"},
  {Feature::numbers, 'S', "(#V $ key := (#N + 1))"}, {Feature::numbers, 'S', "(#V $ seen := (#N < 1))"},
  {Feature::numbers, 'S', "(x $ visits := ((x $ visits) + 1))"}, {Feature::numbers, 'S', "(6 / #N)"},
  {Feature::numbers, 'N', "(bits (sqrt 2.0f))"},

  {Feature::allocation, 'S', "(#V $ #F := (new Node))"},
  {Feature::allocation, 'S', "(var Node n := (new Node) in (begin (n $ #F := #R) (#V $ #F := n) (y := n)))"},

  {Feature::subclasses, 'R', "(#V @ step)"}, {Feature::subclasses, 'R', "((cast Fork #R) $ side)"},
  {Feature::subclasses, 'C', "(#R instanceof Fork)"}, {Feature::subclasses, 'S', "(#V $ #F := (new Fork))"},

  {Feature::objects, 'D', "[Object item] [String name]"},
  {Feature::objects, 'O', "(#V $ item)"}, {Feature::objects, 'O', "#V"}, {Feature::objects, 'O', "(#V $ name)"}, {Feature::objects, 'O', "\"ab\""},
  {Feature::objects, 'S', "(#V $ item := #O)"}, {Feature::objects, 'S', "(#V $ name := \"c\")"},
  {Feature::objects, 'C', "((#V $ item) = #O)"}, {Feature::objects, 'C', "((#V $ item) instanceof (array int))"},
  {Feature::objects, 'C', "(((#V $ name) $ length) = #N)"}, {Feature::objects, 'R', "(cast Node (#V $ item))"},

  {Feature::arrays, 'D', "[(array Node) children]"},
  {Feature::arrays, 'R', "((#V $ children) at #I)"},
  {Feature::arrays, 'S', "(var (array Node) a := (#V $ children) in (a at #I := #R))"},
  {Feature::arrays, 'S', "(var (array Node) a := (new (array Node) 2) in (begin (a at #I := #R) (#V $ children := a)))"},

  {Feature::tables, 'D', "[(array int) counts]"},
  {Feature::tables, 'N', "((#V $ counts) at #I)"}, {Feature::tables, 'C', "(((#V $ counts) at #I) < #N)"},
  {Feature::tables, 'S', "(var (array int) a := (#V $ counts) in (a at #I := #N))"},
  {Feature::tables, 'S', "(#V $ counts := (new (array int) i))"},

  {Feature::statics, 'D', "[static Node last]"},
  {Feature::statics, 'R', "(Node $ last)"}, {Feature::statics, 'S', "(Node $ last := #R)"},

  {Feature::exceptions, 'D', "[IndexOutOfBoundsException error]"},
  {Feature::exceptions, 'S', "(try (begin #S true) (catch NullPointerException e (begin #S true)))"},
  {Feature::exceptions, 'S', "(try (throw (#V $ error)) (catch ArrayIndexOutOfBoundsException e true) (finally #S))"},
  {Feature::exceptions, 'S', "(if #C (throw (#V $ error)) else true)"},

  {Feature::jumps, 'L', "(while (x != null) (begin (y := x) (x := (x $ next)) (if #C (continue) else true) #S (break)))"},
  {Feature::jumps, 'L', "(blocks (head (if (x = null) (goto done) else (begin #S (x := (x $ next)) (goto head)))) (done true))"},
  {Feature::jumps, 'S', "(if #C (unsupported \"a call\") else true)"}, {Feature::jumps, 'S', "(begin)"},

  {Feature::attributes, 'A', ":owned"}, {Feature::attributes, 'A', ":unshared"}, {Feature::attributes, 'A', ":ghost"},
});
// clang-format on

class WalkMaker {
 public:
  explicit WalkMaker(const std::vector<std::uint32_t>& choices) : choices_(choices) {
    for (std::uint32_t n = 1 + choices_.below(3); n > 0; --n)
      features_.push_back(
          static_cast<Feature>(choices_.below(static_cast<std::uint32_t>(Feature::count))));
  }

  std::string text() {
    std::string all = "(((class Node ([Node next #A] [Node link #A]";
    for (const Production& p : kProductions)
      if (p.of == 'D' && has(p.feature)) all += p.text;
    const bool returns_node = choices_.below(2) == 1;
    all += returns_node ? ") ((Node" : ") ((bool";
    all += choices_.below(4) == 3 ? " walk [Node spare]" : " walk";
    all += " [Node p] [int i] (var Node x := this in (var Node y := p in (begin #S #L #S ";
    all += returns_node ? "#R))))" : "(if #C true else false)))))";
    all += " (Node step (this $ next))))";
    if (has(Feature::subclasses)) {
      all += " (class Fork extends Node ([Node side]";
      all += has(Feature::arrays) ? " [(array Fork) forks]" : "";
      all += ") ((Node step (this $ side))))";
    }
    return expanded(all + ") (Node walk))", 3);
  }

 private:
  [[nodiscard]] bool has(Feature f) const {
    return f == Feature::core || std::ranges::count(features_, f) > 0;
  }

  std::string expanded(std::string_view text, int depth) {
    std::string all;
    for (std::size_t i = 0; i < text.size(); ++i) {
      if (text[i] != '#') {
        all += text[i];
        continue;
      }
      const char of = text[++i];
      std::vector<std::string_view> options;
      for (const Production& p : kProductions)
        if (p.of == of && has(p.feature) &&
            (depth > 0 || options.empty() || p.text.find('#') == std::string_view::npos))
          options.push_back(p.text);
      all += expanded(choices_.among(options), depth - 1);
    }
    return all;
  }

  Choices choices_;
  std::vector<Feature> features_;
};

}  // namespace

syntax::Program make_walk(const std::vector<std::uint32_t>& choices) {
  auto program = syntax::parse(Source("walk.javalite", WalkMaker(choices).text()));
  HS_CHECK(program.ok());
  return std::move(program).value();
}

}  // namespace heapsum::generate
