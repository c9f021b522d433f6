// SPDX-License-Identifier: Apache-2.0
// A stub answers what the input says. Its answer passes through a mock, which excludes inputs in which it breaks the contract.
#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include "companion.hpp"
#include "contract.hpp"

namespace heapsum::jml {

namespace {

class MockWriter {
 public:
  explicit MockWriter(const Driver& what)
      : what_(what), with_answer_(what.method), returns_(what.method.result != "void") {
    for (Variable& p : with_answer_.parameters)
      if (p.type.ends_with("...")) p.type.replace(p.type.size() - 3, 3, "[]");
    if (returns_) with_answer_.parameters.push_back({what.method.result, "result$", {}});
  }

  Made write(const Made& asserted) {
    add(heading(what_.of, with_answer_, what_.method.name + std::string(kMock)) + " {");
    made_.insert(made_.end(), asserted.begin(), asserted.end());
    add("try {");
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) before(c);
    called();
    if (what_.non_null_result) assume("result$ != null", *what_.non_null_result);
    for (std::size_t c = 0; c < what_.contract.cases.size(); ++c) after(c);
    if (!what_.pure)
      for (const ClauseMethod& i : what_.invariants) assume(i.name + "()", i.line);
    // A clause that fails is not true.
    add("} catch (Throwable t$) { heapsum.Jml.assume(false); }");
    add(returns_ ? "return result$; }" : "}");
    return std::move(made_);
  }

 private:
  void add(std::string text) { made_.push_back({Text(std::move(text)), what_.line}); }
  void assume(const std::string& condition, std::uint32_t line) {
    made_.push_back({Text(fmt::format("heapsum.Jml.assume({});", condition)), line});
  }

  void before(std::size_t c) {
    const ContractCase& of = what_.contract.cases[c];
    const std::string given = what_.method.argument_list();
    add(fmt::format("final boolean case{}$ = {};", c,
                    what_.contract.cases.size() > 1 ? applies(of, given) : "true"));
    if (of.throws_only) add(fmt::format("if (case{}$) heapsum.Jml.mustThrow();", c));
    const bool promises_change = std::ranges::any_of(of.ensures, &ClauseMethod::at_entry) &&
                                 !what_.pure && !what_.of.fields.empty() &&
                                 what_.of.kind != TypeOutline::Kind::interface;
    if (promises_change || (of.frame && !of.frame->parts.empty()))
      add(fmt::format("if (case{}$) heapsum.Jml.mayAssign();", c));
    for (const ClauseMethod& e : of.ensures)
      if (e.at_entry)
        add(fmt::format("final var at${0} = case{1}$ ? {0}({2}) : null;", e.name, c, given));
  }

  /// A pure method answers the same until another method is called.
  void called() {
    if (!what_.pure) return add("heapsum.Jml.changed(this);");
    if (!returns_) return;
    std::string given = "null";
    for (const Variable& p : what_.method.parameters)
      given = fmt::format("heapsum.Jml.value({}, {})", given, p.name);
    add(fmt::format("heapsum.Jml.answered(this, {}, {}, heapsum.Jml.value(null, result$));",
                    *what_.pure, given));
  }

  void after(std::size_t c) {
    for (const ClauseMethod& e : what_.contract.cases[c].ensures) {
      const std::string test =
          e.at_entry ? fmt::format("at${}.test({})", e.name, returns_ ? "result$" : "")
                     : fmt::format("{}({})", e.name, with_answer_.argument_list());
      assume(fmt::format("!case{}$ || {}", c, test), e.line);
    }
  }

  const Driver& what_;
  MethodOutline with_answer_;
  bool returns_;
  Made made_{};
};

}  // namespace

Made mock(const Driver& what, const Made& asserted) { return MockWriter(what).write(asserted); }

}  // namespace heapsum::jml
