// SPDX-License-Identifier: Apache-2.0
#include "body.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

#include <fmt/format.h>

#include "loop_frame.hpp"
#include "statement_writer.hpp"

namespace heapsum::jml {

namespace {

bool is_of_loop(const Said& s) { return s.kind >= ClauseKind::loop_invariant; }

void add_lines(Made& all, const Made& more) { all.insert(all.end(), more.begin(), more.end()); }

/// The code that a loop specification becomes.
struct LoopCode {
  Made before{};   // declarations
  Made head{};     // before each test of the condition
  Made entered{};  // before each iteration
};

class BodyWriter {
 public:
  BodyWriter(const Owner& owner, const Types& types, ClauseWriter& writer, Ledger& ledger)
      : owner_(owner),
        all_(types.files()[owner.type->file].tokens),
        writer_(writer),
        ledger_(ledger),
        context_{types, *owner.type, owner.method, ClauseKind::assert_that, true},
        statements_(context_, writer, ledger) {}

  std::vector<Insertion> write() {
    const MethodOutline& m = *owner_.method;
    const std::vector<BodySite> sites = body_sites(all_, m.code);
    if (sites.empty() || m.code.end >= all_.size()) return {};
    context_.locals = java_locals_ = locals_in(all_, m.code);
    std::vector<Specification> read;
    for (const BodySite& site : sites) {
      read.push_back(read_specification(ledger_.source().text(), site.comments, Where::in_body));
      note_counter(read.back());
    }
    for (std::size_t i = 0; i < sites.size(); ++i) weave(sites[i], read[i]);
    // Of the insertions at one offset, those that end a statement come first, the innermost foremost.
    std::vector<Insertion> all(closing_.rbegin(), closing_.rend());
    if (Made olds = statements_.at_entry(ledger_.line(m.where)); !olds.empty())
      all.push_back({start_of_body(m, all_), std::move(olds)});
    std::ranges::move(opening_, std::back_inserter(all));
    return all;
  }

 private:
  void note_counter(const Specification& s) {
    for (const Said& one : s.in_body) {
      is_counted_ = is_counted_ || std::ranges::any_of(one.words, [](const Token& t) {
                      return t.is("\\count") || t.is("\\index");
                    });
    }
  }

  /// A ghost variable is in scope up to the end of its block.
  void declare_ghosts(const Said& s, const BodySite& site) {
    const std::size_t end = owner_.method->code.end;
    std::size_t at = site.statement.begin;
    while (at < end && !all_[at].closes())
      at = all_[at].opens() ? closing(all_, at, end) + 1 : at + 1;
    for (const Variable& v : declarators(s.words, {0, s.words.size()})) {
      context_.locals[v.name] = {v.type};
      context_.ghosts[v.name] = at;
    }
  }
  void end_scopes_before(std::size_t token) {
    for (const auto& [name, end] : std::map(context_.ghosts)) {
      if (end >= token) continue;
      context_.ghosts.erase(name);
      context_.locals.erase(name);
      if (java_locals_.contains(name)) context_.locals[name] = java_locals_[name];
    }
  }

  void left_out(Span where, std::string what, Lost lost = Lost::check) {
    ledger_.not_checked({where, std::move(what), lost}, owner_);
  }
  MadeLine glue(std::string text, std::size_t token) {
    return {std::move(text), ledger_.line(all_[token].where)};
  }
  void insert_before(std::size_t token, Made lines) {
    opening_.push_back({all_[token].where.begin, std::move(lines)});
  }
  void replace(Stretch tokens, Made lines) {
    const std::uint32_t begin = all_[tokens.begin].where.begin;
    opening_.push_back({begin, std::move(lines), all_[tokens.end - 1].where.end - begin});
  }
  void end_with(Stretch statement, Made lines) {
    closing_.push_back({all_[statement.end - 1].where.end, std::move(lines)});
  }

  void weave(const BodySite& site, const Specification& s) {
    ledger_.report(s, owner_);
    if (s.has("non_null")) left_out(site.comments[0], "non_null of a local variable or a cast");
    if (s.region) left_out(s.region->where, "region inside a method body");
    while (!counters_.empty() && counters_.back().first <= site.statement.begin)
      counters_.pop_back();
    context_.counter = counters_.empty() ? "" : counters_.back().second;
    end_scopes_before(site.statement.begin);
    Made before;
    std::vector<const Said*> of_loop;
    for (const Said& one : s.in_body) {
      if (one.kind == ClauseKind::ghost) declare_ghosts(one, site);
      if (site.position == BodySite::Position::no_statement)
        left_out(one.where, fmt::format("{} where Java allows no statement", word_of(one.kind)),
                 one.kind == ClauseKind::assume ? Lost::assumption : Lost::check);
      else if (is_of_loop(one) && !site.loop)
        left_out(one.where, fmt::format("{} precedes no loop", word_of(one.kind)));
      else if (is_of_loop(one))
        of_loop.push_back(&one);
      else if (site.position != BodySite::Position::dead)
        statements_.add(one, before);
    }
    if (before.empty() && of_loop.empty()) return;
    if (site.position == BodySite::Position::braceless) {
      before.insert(before.begin(), glue("{", site.statement.begin));
      end_with(site.statement, {glue("}", site.statement.end - 1)});
    }
    insert_before(site.statement.begin, std::move(before));
    if (site.loop && !of_loop.empty()) weave_loop(site.statement, *site.loop, of_loop);
  }

  // ---- loops --------------------------------------------------------------------------------------
  void weave_loop(Stretch statement, const LoopOutline& loop,
                  const std::vector<const Said*>& clauses) {
    LoopCode code = code_of(statement, loop, clauses);
    const std::size_t last = statement.end - 1;
    const bool is_for_each = loop.kind == LoopOutline::Kind::for_each;
    const std::string label = writer_.name("loop");
    // A for-each loop has no head of its own: it asserts before each iteration, and after the last unless it breaks.
    code.before.insert(code.before.begin(), glue(is_for_each ? label + ": {" : "{", loop.keyword));
    insert_before(statement.begin, std::move(code.before));
    Made end = is_for_each ? code.head : Made{};
    end.push_back(glue("}", last));
    end_with(statement, std::move(end));
    for (const Stretch one : loop.breaks) replace(one, {glue("break " + label, one.begin)});

    Made top{glue("{", loop.keyword)};
    add_lines(top, code.head);
    top.push_back(glue("heapsum.Jml.loopHead();", loop.keyword));
    if (loop.kind == LoopOutline::Kind::with_condition) move_condition(loop, top);
    add_lines(top, code.entered);
    opening_.push_back({all_[loop.body.begin - 1].where.end, std::move(top)});
    end_with(loop.body, {glue("}", loop.body.end - 1)});
  }

  void move_condition(const LoopOutline& loop, Made& into) {
    const Stretch condition = loop.condition;
    if (condition.is_empty() || written(all_, condition.begin, condition.end) == "true") return;
    replace(condition, {glue("true", condition.begin)});
    into.push_back(glue("if (!(", condition.begin));
    for (std::size_t i = condition.begin; i < condition.end; ++i) {
      if (all_[i].kind == Token::Kind::annotation) continue;
      const std::uint32_t line = ledger_.line(all_[i].where);
      if (line != into.back().number) into.push_back({"", line});
      const bool is_apart = all_[i - 1].where.end < all_[i].where.begin;
      into.back().text.add(joined(is_apart ? " " : "", all_[i]));
    }
    into.back().text.add(")) break;");
  }

  LoopCode code_of(Stretch statement, const LoopOutline& loop,
                   const std::vector<const Said*>& clauses) {
    LoopCode code;
    if (is_counted_) {
      const std::string count = context_.counter = writer_.name("count");
      counters_.emplace_back(statement.end, count);
      code.before.push_back(glue(fmt::format("int {0} = 0, next{0} = 0;", count), loop.keyword));
      code.head.push_back(glue(fmt::format("{0} = next{0};", count), loop.keyword));
      code.entered.push_back(glue(fmt::format("next{0} = {0} + 1;", count), loop.keyword));
    }
    const std::string_view element =
        loop.kind == LoopOutline::Kind::for_each ? all_[loop.condition.end - 1].text : "";
    std::vector<const Said*> variants, frames;
    for (const Said* s : clauses) {
      if (s->kind == ClauseKind::loop_writes)
        frames.push_back(s);
      else if (std::ranges::count(s->words, element, &Token::text) > 0)
        left_out(s->where,
                 fmt::format("{} about the variable of a for-each loop", word_of(s->kind)));
      else if (s->kind == ClauseKind::decreases)
        variants.push_back(s);
      else
        statements_.add(*s, code.head);
    }
    for (const Said* s : variants) {
      if (variants.size() > 1 || split_at_top(s->words, {0, s->words.size()}, ",").size() > 1)
        left_out(s->where, "a loop variant of several expressions");
      else
        add_variant(*s, code);
    }
    if (!frames.empty()) add_frame({loop.keyword, statement.end}, frames, code);
    return code;
  }

  /// It is not negative where an iteration begins, and is less at the next head.
  void add_variant(const Said& s, LoopCode& code) {
    const std::string name = writer_.name("variant");
    const std::uint32_t line = writer_.line(s, {0, s.words.size()});
    Made measured;
    statements_.add_with_value(
        s, "final long now$ = ",
        fmt::format("; assert heapsum.Jml.asserted(!has{0} | now$ < {0}); {0} = now$;", name), line,
        measured);
    if (measured.empty()) return;
    code.before.push_back({fmt::format("long {0} = 0; boolean has{0} = false;", name), line});
    add_lines(code.head, measured);
    code.entered.push_back({joined(assertion(name + " >= 0"), " has" + name + " = true;"), line});
  }

  void add_frame(Stretch loop, const std::vector<const Said*>& frames, LoopCode& code) {
    Tokens text, listed;
    for (const Token& t : part_of(all_, loop)) {
      const Tokens more = t.kind == Token::Kind::annotation
                              ? read_annotation(ledger_.source().text(), t.where)
                              : Tokens{t};
      text.insert(text.end(), more.begin(), more.end());
    }
    for (const Said* s : frames) {
      if (!listed.empty()) listed.push_back({Token::Kind::symbol, s->where, ","});
      listed.insert(listed.end(), s->words.begin(), s->words.end());
    }
    const Said& first = *frames[0];
    const bool is_heap_only = std::ranges::all_of(frames, &Said::is_heap_only);
    const LoopFrame frame =
        loop_frame(text, listed, is_heap_only ? Locals::free : Locals::listed, context_);
    if (!frame.why_not.empty()) left_out(first.where, frame.why_not);
    const std::uint32_t line = writer_.line(first, {0, first.words.size()});
    for (const std::string& variable : frame.kept) {
      // The initializer of a for loop runs before the first head, and may assign it.
      const std::string name = writer_.name("kept");
      code.before.push_back(
          {fmt::format("var {0} = {1}; boolean has{0} = false;", name, variable), line});
      code.head.push_back({joined(assertion(fmt::format("!has{0} | {0} == {1}", name, variable)),
                                  fmt::format(" {0} = {1}; has{0} = true;", name, variable)),
                           line});
    }
  }

  Owner owner_;
  const Tokens& all_;
  ClauseWriter& writer_;
  Ledger& ledger_;
  Context context_;
  StatementWriter statements_;
  std::map<std::string, LocalVariable> java_locals_{};
  std::vector<Insertion> opening_{}, closing_{};
  bool is_counted_ = false;                                      // a clause has \count
  std::vector<std::pair<std::size_t, std::string>> counters_{};  // of open loops, with their ends
};

}  // namespace

std::vector<Insertion> woven_body(const Owner& owner, const Types& types, ClauseWriter& writer,
                                  Ledger& ledger) {
  return BodyWriter(owner, types, writer, ledger).write();
}

std::uint32_t start_of_body(const MethodOutline& m, const Tokens& all) {
  const std::size_t first = m.has_body ? first_statement(all, m.code) : m.code.begin;
  return first == m.code.begin ? m.body : all[first - 1].where.end;
}

}  // namespace heapsum::jml
