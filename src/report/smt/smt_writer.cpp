// SPDX-License-Identifier: Apache-2.0
// A summary in SMT-LIB 2.6: the signature, definitions for each path, and their union (docs/export.md).
#include <map>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/writers.hpp>

#include "json/json_parts.hpp"
#include "signature.hpp"
#include "smt_terms.hpp"

namespace heapsum::report::smt {
namespace {

/// Stands for the number of the path. `escaped` never writes it, and it needs no bars.
constexpr std::string_view kNumberGap = "%N";
/// RenderedPath::signs: the bytes are a comment that names what cannot be expressed.
constexpr std::uint32_t kInexpressible = 1;

Function outcome_function() { return {"outcome", "Outcome"}; }
Function exception_function() { return {"exception", "Class"}; }

class PathPrinter {
 public:
  PathPrinter(const Signature& signature, const PathFinding& path)
      : signature_(signature),
        path_(path),
        graph_(*path.graph),
        prefix_(fmt::format("{}/{}/", signature.entry, kNumberGap)) {}

  Result<std::string, std::string> text() && {
    text_ = fmt::format("\n; path {}\n", kNumberGap);
    const std::vector<std::uint32_t> uses = count_uses();
    for (std::size_t i = 0; i < graph_.nodes.size(); ++i) {
      if (uses[i] == 0) continue;
      auto term = term_of(graph_.nodes[i]);
      if (!term) return term;
      terms_[i] = std::move(term).value();
      // A definition also keeps terms shallow.
      constexpr std::size_t kLongest = 400;
      if (!graph_.nodes[i].operands.empty() && (uses[i] > 1 || terms_[i].size() > kLongest))
        terms_[i] = define({fmt::format("t{}", i), sort(graph_.nodes[i])}, terms_[i]);
    }
    const std::string tests = define({"tests", "Bool"}, terms_[graph_.tests]);
    const std::string bounds = define({"bounds", "Bool"}, terms_[graph_.bounds]);
    define({"condition", "Bool"}, fmt::format("(and {} {})", tests, bounds));
    define(outcome_function(), symbol(std::string(word(path_.outcome))));
    define(exception_function(),
           path_.exception.empty() ? "no-class" : class_symbol(path_.exception));
    define(signature_.result, graph_.result ? terms_[*graph_.result] : signature_.no_result);
    define_final_fields();
    return std::move(text_);
  }

 private:
  using Kind = PathGraph::Kind;

  [[nodiscard]] std::vector<std::uint32_t> count_uses() const {
    std::vector<std::uint32_t> uses(graph_.nodes.size());
    for (const auto root : {graph_.tests, graph_.bounds, graph_.result.value_or(0)}) ++uses[root];
    for (const PathGraph::Object& object : graph_.objects)
      for (const PathGraph::Write& write : object.writes)
        for (const auto root : {object.exists, object.reference, write.value}) ++uses[root];
    for (std::size_t i = uses.size(); i-- > 0;)
      if (uses[i] > 0)
        for (const auto operand : graph_.nodes[i].operands) ++uses[operand];
    return uses;
  }

  std::string define(const Function& f, const std::string& body) {
    text_ += f.definition(prefix_, body);
    return f.call(prefix_);
  }

  void define_final_fields() {
    std::map<std::string, std::vector<std::string>> cases;
    for (const PathGraph::Object& object : graph_.objects) {
      for (const PathGraph::Write& write : object.writes) {
        const PathGraph::Node& cell = graph_.nodes[write.cell];
        std::vector<std::string> is_cell{fmt::format("(= r {})", terms_[object.reference])};
        if (graph_.nodes[object.exists].kind != Kind::truth)
          is_cell.push_back(terms_[object.exists]);
        if (cell.kind == Kind::element)
          is_cell.push_back(fmt::format("(= i {})", literal({}, cell.value)));
        std::vector<std::string>& own = cases[field_function(cell)];
        own.insert(own.end(), {junction("and", is_cell), terms_[write.value]});
      }
    }
    for (const Function& field : signature_.fields) {
      cases[field.name].push_back(field.call(""));
      define(field, if_then_else(cases[field.name]));
    }
  }

  [[nodiscard]] std::string object_term(std::size_t index) const {
    const PathGraph::Object& object = graph_.objects[index];
    if (object.is_input)
      return index < signature_.first_constant
                 ? "statics"
                 : fmt::format("(input class/String {})", index - signature_.first_constant);
    return fmt::format("(new {} {})", class_symbol(object.of), object.number);
  }

  [[nodiscard]] Result<std::string, std::string> term_of(const PathGraph::Node& n) const {
    std::vector<std::string> operands;
    operands.reserve(n.operands.size());
    for (const auto operand : n.operands) operands.push_back(terms_[operand]);
    const auto call = [&](std::string_view f) {
      return fmt::format("({} {})", f, fmt::join(operands, " "));
    };
    const guard::NumberType of_operands =
        operands.empty() ? n.type : graph_.nodes[n.operands[0]].type;
    switch (n.kind) {
      case Kind::truth:
      case Kind::falsity:
      case Kind::null: return std::string(operator_of(n));
      case Kind::literal: return literal(n.type, n.value);
      case Kind::parameter: return symbol(signature_.entry + "$" + escaped(n.name));
      case Kind::object: return object_term(static_cast<std::size_t>(n.value));
      case Kind::element: operands.push_back(literal({}, n.value)); [[fallthrough]];
      case Kind::field: return call(symbol(field_function(n)));
      case Kind::has_class: return fmt::format("(= {} {})", call("class-of"), class_symbol(n.name));
      case Kind::negation:
      case Kind::conjunction:
      case Kind::disjunction: return call(operator_of(n));
      case Kind::cases: return if_then_else(operands);
      case Kind::same: return call("=");
      case Kind::equal: return call(is_float(of_operands) ? "fp.eq" : "=");
      case Kind::less: return call(is_float(of_operands) ? "fp.lt" : "bvslt");
      case Kind::operation: break;
    }
    return operation(n, of_operands, operands);
  }

  const Signature& signature_;
  const PathFinding& path_;
  const PathGraph& graph_;
  std::string prefix_, text_;
  std::vector<std::string> terms_{graph_.nodes.size()};
};

class SmtWriter final : public Writer {
 public:
  SmtWriter(const syntax::Program& program, std::ostream& out) : Writer(out), signature_(program) {}

  [[nodiscard]] Formulas formulas() const override { return Formulas::whole; }
  [[nodiscard]] std::string failure() const override { return failure_; }

  [[nodiscard]] RenderedPath rendered(const PathFinding& path) const override {
    const auto text = PathPrinter(signature_, path).text();
    if (!text) return {fmt::format("; {}\n", text.error()), {}, kInexpressible};
    RenderedPath made;
    std::string_view rest = text.value();
    for (std::size_t at = rest.find(kNumberGap); at != std::string_view::npos;
         at = rest.find(kNumberGap)) {
      made.bytes += rest.substr(0, at);
      made.number_at.push_back(static_cast<std::uint32_t>(made.bytes.size()));
      rest.remove_prefix(at + kNumberGap.size());
    }
    made.bytes += rest;
    return made;
  }

 private:
  void open(const Head& head) override {
    out() << "; heapsum summary, format version 1\n(set-info :smt-lib-version 2.6)\n"
          << signature_.heap
          << fmt::format("\n; entry {}\n; options {}\n", signature_.entry,
                         text_of(to_json(head.options)))
          << signature_.inputs;
  }

  void before(const RenderedPath& path) override {
    if (path.signs == kInexpressible && failure_.empty())
      failure_ = fmt::format(
          "heapsum: error: SMT-LIB cannot express path {}, which uses{}  hint: --format json has "
          "the path as a graph\n",
          paths() + 1, path.bytes.substr(1));
  }

  void close(const Head& /*head*/, const Tail& tail) override {
    const std::string all = signature_.entry + "/";
    const auto of_path = [&](const Function& f, std::uint64_t i) {
      return f.call(fmt::format("{}{}/", all, i + 1));
    };
    std::vector<std::string> conditions;
    for (std::uint64_t i = 0; i < paths(); ++i)
      conditions.push_back(of_path({"condition", "Bool"}, i));
    const auto unite = [&](const Function& f, const std::string& otherwise) {
      std::vector<std::string> cases;
      for (std::uint64_t i = 0; i < paths(); ++i)
        cases.insert(cases.end(), {conditions[i], of_path(f, i)});
      cases.push_back(otherwise);
      out() << f.definition(all, if_then_else(cases));
    };
    out() << "\n; all paths\n";
    for (const std::string& reason : tail.reasons) out() << "; " << text_of(reason) << '\n';
    // A question that relies on the bounds must not get an answer from a part of the paths.
    const bool is_whole =
        tail.complete() && paths() == tail.stats.complete + tail.stats.cut + tail.stats.excluded;
    out() << Function{is_whole ? "within-bounds" : "explored", "Bool"}.definition(
        all, junction("or", conditions));
    unite(outcome_function(), "no-path");
    unite(exception_function(), "no-class");
    unite(signature_.result, signature_.no_result);
    for (const Function& field : signature_.fields) unite(field, field.call(""));
  }

  Signature signature_;
  std::string failure_;
};

}  // namespace
}  // namespace heapsum::report::smt

namespace heapsum::report {

std::unique_ptr<Writer> make_smt_writer(const syntax::Program& program, std::ostream& out) {
  return std::make_unique<smt::SmtWriter>(program, out);
}

}  // namespace heapsum::report
