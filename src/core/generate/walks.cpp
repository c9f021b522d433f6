// SPDX-License-Identifier: Apache-2.0
// Programs that walk and relink a structure. They come from a grammar, of which each program uses the core and a few features.
#include <heapsum/generate/whole_language.hpp>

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
  // Only extended walks have the following ones.
  contracts,
  calls,
  interfaces,
  operators,
  rare_attributes,
  count
};

/// `#` and a letter stand for a nonterminal: S statement, L loop, R reference, V variable, F field, C condition, N number,
/// I index, O object, A attribute, Q clause, Y invariant, P condition at entry, W location at entry, Z reference at entry.
/// A program has all productions of the following ones, and not a choice: D field, M member, T class, H heading of Node,
/// K contract of the entry, E attribute of the entry.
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

  {Feature::contracts, 'K', "#Q #Q (modifies #W #W)"},
  {Feature::contracts, 'Z', "this"}, {Feature::contracts, 'Z', "p"}, {Feature::contracts, 'Z', "(#Z $ #F)"},
  {Feature::contracts, 'P', "true"}, {Feature::contracts, 'P', "(#Z != null)"}, {Feature::contracts, 'P', "(#Z != #Z)"},
  {Feature::contracts, 'P', "((this @ peek) != #Z)"}, {Feature::contracts, 'P', "(i > 0)"},
  {Feature::contracts, 'Q', ""}, {Feature::contracts, 'Q', "(requires #P)"}, {Feature::contracts, 'Q', "(ensures #P)"},
  {Feature::contracts, 'Q', "(ensures (#Z = (old #Z)))"}, {Feature::contracts, 'Q', "(ensures ((fresh #Z) or (result = result)))"},
  {Feature::contracts, 'Q', "(signals NullPointerException #P)"}, {Feature::contracts, 'Q', "(signals RuntimeException e (e != null))"},
  {Feature::contracts, 'W', ""}, {Feature::contracts, 'W', "(#Z $ #F)"}, {Feature::contracts, 'W', "(#Z $ *)"},
  {Feature::arrays, 'W', "((#Z $ children) at i)"}, {Feature::arrays, 'W', "((#Z $ children) at *)"},
  {Feature::tables, 'W', "((#Z $ counts) at i)"}, {Feature::tables, 'W', "((#Z $ counts) at *)"},
  {Feature::numbers, 'W', "(#Z $ key)"}, {Feature::statics, 'W', "(Node $ last)"},
  {Feature::contracts, 'M', "(pure Node peek (this $ #F)) (Node put [Node p] [int i] (requires #P) (this $ #F := p)) #Y"},
  {Feature::contracts, 'Y', ""}, {Feature::contracts, 'Y', ""}, {Feature::contracts, 'Y', "(invariant ((this $ link) != this))"},
  {Feature::contracts, 'S', "(#V @ put #R i)"}, {Feature::contracts, 'C', "(unchanged (#V $ #F))"}, {Feature::contracts, 'C', "(unchanged (Node $ *))"},

  {Feature::calls, 'T', "(class Answer ([Node given] [int number]) ())"},
  {Feature::calls, 'R', "((call Answer #V) $ given)"}, {Feature::calls, 'C', "(((call Answer) $ number) < #N)"},

  {Feature::interfaces, 'H', "implements Linked"}, {Feature::interfaces, 'D', "[Linked peer]"},
  {Feature::interfaces, 'T', "(interface Stepping ((abstract Node step))) (interface Linked extends Stepping ((bool is-last ((this @ step) = null))))"},
  {Feature::interfaces, 'T', "(class End implements Linked () ((Node step null)))"},
  {Feature::interfaces, 'R', "((#V $ peer) @ step)"}, {Feature::interfaces, 'C', "((#V $ peer) @ is-last)"}, {Feature::interfaces, 'S', "(#V $ peer := #R)"},

  {Feature::operators, 'D', "[int size]"}, {Feature::operators, 'N', "(#V $ size)"}, {Feature::operators, 'N', "(- #N)"},
  {Feature::operators, 'N', "(abs #N)"}, {Feature::operators, 'N', "(~ #N)"}, {Feature::operators, 'N', "(int (from-bits 1073741824))"},
  {Feature::operators, 'S', "(#V $ size := #N)"}, {Feature::operators, 'C', "(#N >= #N)"},

  {Feature::rare_attributes, 'E', ":independent-iterations 8 :stack 50 :array-lengths (5) :temporaries (z) :shown-as stroll"},
  {Feature::rare_attributes, 'T', "(class Leaf extends Node :never-as (Node) () ())"}, {Feature::rare_attributes, 'D', "[Leaf leaf]"},
  {Feature::rare_attributes, 'R', "(#V $ leaf)"}, {Feature::rare_attributes, 'C', "(#R instanceof Leaf)"},
  {Feature::rare_attributes, 'L', "(var int n := 0 in (while (n < 5) (begin #S (n := (n + 1)))))"},
});
// clang-format on

class WalkMaker {
 public:
  explicit WalkMaker(const std::vector<std::uint32_t>& choices) : choices_(choices) {
    for (std::uint32_t n = 1 + choices_.below(3); n > 0; --n)
      features_.push_back(
          static_cast<Feature>(choices_.below(static_cast<std::uint32_t>(Feature::contracts))));
  }

  WalkMaker& extend() {
    constexpr auto kFirst = static_cast<std::uint32_t>(Feature::contracts);
    features_.push_back(static_cast<Feature>(
        kFirst + choices_.below(static_cast<std::uint32_t>(Feature::count) - kFirst)));
    if (choices_.below(2) == 1) features_.push_back(Feature::contracts);
    return *this;
  }

  syntax::Program program() {
    auto parsed = syntax::parse(Source("walk.javalite", text()));
    HS_CHECK(parsed.ok());
    return std::move(parsed).value();
  }

 private:
  std::string text() {
    std::string all = "(((class Node " + each('H') + "([Node next #A] [Node link #A]" + each('D');
    const bool returns_node = choices_.below(2) == 1;
    all += returns_node ? ") ((Node" : ") ((bool";
    all += choices_.below(4) == 3 ? " walk [Node spare]" : " walk";
    all += " [Node p] [int i] " + each('K') +
           "(var Node x := this in (var Node y := p in (begin #S #L #S ";
    all += returns_node ? "#R))))" : "(if #C true else false)))))";
    all += " (Node step (this $ next))" + each('M') + "))" + each('T');
    if (has(Feature::subclasses)) {
      all += " (class Fork extends Node ([Node side]";
      all += has(Feature::arrays) ? " [(array Fork) forks]" : "";
      all += ") ((Node step (this $ side))))";
    }
    return expanded(all + ") (Node walk " + each('E') + "))", 3);
  }

  [[nodiscard]] std::string each(char nonterminal) const {
    std::string all;
    for (const Production& p : kProductions)
      if (p.of == nonterminal && has(p.feature)) (all += p.text) += ' ';
    return all;
  }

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
        if (p.of == of && has(p.feature) && (depth > 0 || options.empty() || !p.text.contains('#')))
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
  return WalkMaker(choices).program();
}

syntax::Program make_extended_walk(const std::vector<std::uint32_t>& choices) {
  return WalkMaker(choices).extend().program();
}

}  // namespace heapsum::generate
