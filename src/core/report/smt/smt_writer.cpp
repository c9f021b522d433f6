// SPDX-License-Identifier: Apache-2.0
// A summary in SMT-LIB 2.6: the signature, definitions for each path, and their union (docs/reference/formats.md).
#include <map>
#include <sstream>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/writers.hpp>

#include <heapsum/report/json/json_parts.hpp>
#include <heapsum/report/smt_terms.hpp>
#include "shared_terms.hpp"
#include "signature.hpp"

namespace heapsum::report::smt {
namespace {

/// RenderedPath::signs: the bytes are a comment that names what cannot be expressed.
constexpr std::uint32_t kInexpressible = 1;

/// A function that each path defines, and its union over the paths.
struct Effect {
  Function function;
  std::string otherwise;
  std::map<std::string, std::vector<std::string>> conditions{};  // by value
};

std::vector<Effect> effects_of(const Signature& signature) {
  std::vector<Effect> all{{{"outcome", "Outcome"}, "no-path"},
                          {{"exception", "Class"}, "no-class"},
                          {signature.result, signature.no_result}};
  for (const Function& field : signature.fields) all.push_back({field, field.call("")});
  return all;
}

/// Paths exclude each other, so those with one value are one case.
std::string united(const Effect& effect) {
  std::vector<std::string> cases;
  for (const auto& [value, conditions] : effect.conditions)
    cases.insert(cases.end(), {junction("or", conditions), value});
  cases.push_back(effect.otherwise);
  return if_then_else(cases);
}

class PathPrinter {
 public:
  PathPrinter(const Signature& signature, const PathFinding& path)
      : signature_(signature), path_(path), graph_(*path.graph) {}

  /// Returns the local terms, and then a line each for the tests, the bounds and the effects.
  Result<std::string, std::string> text() && {
    const std::vector<Store> all = stores(graph_);
    const std::vector<bool> is_used = used_nodes(all);
    for (std::size_t i = 0; i < graph_.nodes.size(); ++i) {
      if (!is_used[i]) continue;
      auto term = term_of(graph_.nodes[i]);
      if (!term) return term;
      terms_[i] = named(graph_.nodes[i], std::move(term).value());
    }
    std::vector<std::string> lines{
        terms_[graph_.tests], terms_[graph_.bounds], symbol(std::string(word(path_.outcome))),
        path_.exception.empty() ? "no-class" : class_symbol(path_.exception),
        graph_.result ? terms_[*graph_.result] : signature_.no_result};
    for (const Function& field : signature_.fields) lines.push_back(final_field(field, all));
    std::string text = std::move(local_).text();
    for (const std::string& line : lines) (text += line) += '\n';
    return text;
  }

 private:
  using Kind = PathGraph::Kind;

  [[nodiscard]] std::vector<bool> used_nodes(const std::vector<Store>& all) const {
    std::vector<bool> is_used(graph_.nodes.size());
    for (const auto root : {graph_.tests, graph_.bounds, graph_.result.value_or(0)})
      is_used[root] = true;
    for (const auto& [field, write, exists] : all)
      for (const auto root : {exists, graph_.nodes[write.cell].operands[0], write.value})
        is_used[root] = true;
    for (std::size_t i = is_used.size(); i-- > 0;)
      if (is_used[i])
        for (const auto operand : graph_.nodes[i].operands) is_used[operand] = true;
    return is_used;
  }

  /// Whether a term gets a name depends on the term alone, so that it has the same text in every path.
  std::string named(const PathGraph::Node& n, std::string term) {
    if (n.operands.empty() || n.kind == Kind::negation || n.kind == Kind::same) return term;
    const bool has_ite = n.sort == PathGraph::Sort::reference || n.kind == Kind::has_class ||
                         n.kind == Kind::cases || n.operation == guard::NumberKind::absolute ||
                         (n.operation == guard::NumberKind::convert && !is_float(n.type) &&
                          is_float(graph_.nodes[n.operands[0]].type));
    return local_.add(has_ite ? Binding::constant : Binding::macro, {{}, sort(n)}, term);
  }

  std::string final_field(const Function& field, const std::vector<Store>& all) {
    std::vector<std::string> cases;
    for (const auto& [name, write, exists] : all) {
      if (name != field.name) continue;
      const PathGraph::Node& cell = graph_.nodes[write.cell];
      std::vector<std::string> is_cell{fmt::format("(= r {})", terms_[cell.operands[0]])};
      if (graph_.nodes[exists].kind != Kind::truth) is_cell.push_back(terms_[exists]);
      if (cell.kind == Kind::element)
        is_cell.push_back(fmt::format("(= i {})", literal({}, cell.value)));
      cases.insert(cases.end(), {junction("and", is_cell), terms_[write.value]});
    }
    if (cases.empty()) return field.call("");
    cases.push_back(field.call(""));
    return fmt::format("({} {})", local_.add(Binding::macro, field, if_then_else(cases)),
                       field.arguments);
  }

  [[nodiscard]] std::string object_term(std::size_t index) const {
    const PathGraph::Object& object = graph_.objects[index];
    if (object.is_input)
      return index < signature_.first_constant
                 ? "statics"
                 : fmt::format("(input class/String {})", index - signature_.first_constant);
    return fmt::format("(new {} {})", class_symbol(object.of), object.number);
  }

  [[nodiscard]] Result<std::string, std::string> term_of(const PathGraph::Node& n) {
    if (n.kind == Kind::parameter) return symbol(signature_.entry + "$" + escaped(n.name));
    if (n.kind == Kind::object) return object_term(static_cast<std::size_t>(n.value));
    operands_.clear();
    for (const auto operand : n.operands) operands_.push_back(terms_[operand]);
    return applied(n, operands_.empty() ? n.type : graph_.nodes[n.operands[0]].type, operands_);
  }

  const Signature& signature_;
  const PathFinding& path_;
  const PathGraph& graph_;
  LocalTerms local_;
  std::vector<std::string> terms_{graph_.nodes.size()};
  std::vector<std::string_view> operands_;  // of the node at hand
};

/// Holds a rendered path with its number until its terms are shared.
struct PendingPath {
  std::ostringstream pending;
};

class SmtWriter final : PendingPath, public Writer {
 public:
  SmtWriter(const syntax::Program& program, std::ostream& out, Formulas formulas)
      : Writer(pending), formulas_(formulas), file_(out), signature_(program) {}

  [[nodiscard]] Formulas formulas() const override { return formulas_; }
  [[nodiscard]] std::string failure() const override { return failure_; }

  [[nodiscard]] RenderedPath rendered(const PathFinding& path) const override {
    const auto text = PathPrinter(signature_, path).text();
    if (!text) return {fmt::format("; {}\n", text.error()), {}, kInexpressible};
    return {'\n' + text.value(), {0}};
  }

 private:
  void open(const Head& head) override {
    file_.write("(set-info :smt-lib-version 2.6)\n(set-option :produce-models true)\n");
    for (const Passage& passage : signature_.heap) file_.write(passage);
    file_.begin_part(signature_.entry + "/");
    file_.write(fmt::format("\n; entry {}\n; options {}\n{}", signature_.entry,
                            text_of(to_json(head.options)), signature_.inputs));
  }

  void before(const RenderedPath& path) override {
    write_pending();
    if (path.signs == kInexpressible && failure_.empty())
      failure_ = fmt::format(
          "heapsum: error: SMT-LIB cannot express path {}, which uses{}  hint: --format json has "
          "the path as a graph\n",
          paths() + 1, path.bytes.substr(1));
  }

  void write_pending() {
    const std::string bytes = std::move(pending).str();
    pending.str({});
    if (!failure_.empty() || bytes.empty()) return;
    std::string_view path = bytes;
    const std::string_view number = take_line(path);
    file_.write(fmt::format("\n; path {}\n", number));
    path = shared_.define(path, file_);
    const std::string prefix = fmt::format("{}/{}/", signature_.entry, number);
    const auto define_next = [&](const Function& f) -> const std::string& {
      const std::string& body = shared_.resolved(take_line(path));
      file_.write(f.definition(prefix, body));
      return body;
    };
    const Function tests{"tests", "Bool"}, bounds{"bounds", "Bool"}, condition{"condition", "Bool"};
    define_next(tests);
    define_next(bounds);
    // It is a constant, so that Z3 does not walk the tests again for each union.
    file_.define_constant(condition.call(prefix), "Bool",
                          fmt::format("(and {} {})", tests.call(prefix), bounds.call(prefix)));
    conditions_.push_back(condition.call(prefix));
    for (Effect& effect : effects_)
      if (const std::string& value = define_next(effect.function); value != effect.otherwise)
        effect.conditions[value].push_back(conditions_.back());
  }

  void close(const Head& /*head*/, const Tail& tail) override {
    write_pending();
    const std::string all = signature_.entry + "/";
    file_.write("\n; all paths\n");
    for (const std::string& reason : tail.reasons) file_.write("; " + text_of(reason) + "\n");
    // A question that relies on the bounds must not get an answer from a part of the paths.
    const bool is_whole =
        tail.complete() && paths() == tail.stats.complete + tail.stats.cut + tail.stats.excluded;
    file_.write(Function{is_whole ? "within-bounds" : "explored", "Bool"}.definition(
        all, junction("or", conditions_)));
    for (const Effect& effect : effects_)
      file_.write(effect.function.definition(all, united(effect)));
    file_.end();
  }

  Formulas formulas_;
  SummaryFile file_;
  Signature signature_;
  SharedTerms shared_{signature_.entry + "/t"};
  std::vector<Effect> effects_ = effects_of(signature_);
  std::vector<std::string> conditions_;
  std::string failure_;
};

}  // namespace
}  // namespace heapsum::report::smt

namespace heapsum::report {

std::unique_ptr<Writer> make_smt_writer(const syntax::Program& program, std::ostream& out,
                                        Formulas formulas) {
  return std::make_unique<smt::SmtWriter>(program, out, formulas);
}

}  // namespace heapsum::report
