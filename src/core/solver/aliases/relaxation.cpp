// SPDX-License-Identifier: Apache-2.0
#include "aliases/relaxation.hpp"

#include <map>
#include <tuple>

namespace heapsum::solver::aliases {
namespace {

using guard::Content;
using guard::NumberTerm;

/// Where a read meets a write, their bases are one object, which gets one name. So `x.n := x.n + 1` adds to one sum whichever
/// alias x is, and a swap that is taken back leaves no case.
struct Aliases {
  TermId object = kNullTerm;
  std::vector<TermId> others{};

  [[nodiscard]] TermId name_of(TermId t) const {
    return std::ranges::count(others, t) > 0 ? object : t;
  }
  [[nodiscard]] Aliases with(TermId reader, TermId writer) const {
    if (reader == writer) return *this;
    if (others.empty()) return {reader, {writer}};
    Aliases more = *this;
    if (writer == object) more.others.push_back(reader);
    return more;
  }
  auto operator<=>(const Aliases&) const = default;
};

class Relaxation {
 public:
  Relaxation(Workspace& ws, const Closure& root, guard::Terms& terms, std::size_t most_nodes)
      : view_(ws.view),
        root_(root),
        terms_(terms),
        nodes_left_(most_nodes),
        symbols_(std::max(view_.bools.size(), view_.numbers.size())) {}

  Relaxed encode(const Goal& goal) {
    Formula all = guard::yes();
    for (const Fact& f : goal.facts) {
      if (f.form == Fact::Form::among) continue;
      const Formula equal = terms_.equal(lift(f.a, {}), lift(f.b, {}));
      all = terms_.both(all, f.form == Fact::Form::apart ? !equal : equal);
    }
    if (goal.with_test != nullptr)
      all = lift(std::get<guard::Literal>(goal.with_test->newest->entry).formula, {});
    if (atoms_.empty() || is_too_hard_) return {};
    if (goal.with_test != nullptr)
      for (const auto& test : view_.tests) all = terms_.both(all, lift(test.formula, {}));
    Relaxed query{terms_.both(all, differences()), congruence(), {}};
    for (const auto& [pair, atom] : atoms_)
      query.aliases.push_back({atom, {Fact::Form::same, pair.first, pair.second}});
    return is_too_hard_ ? Relaxed{} : query;
  }

 private:
  /// The formula or number that stands for a content of type T.
  template <typename T>
  using Encoded = std::conditional_t<std::is_same_v<T, Formula>, Formula, NumberTerm>;
  struct Initial {
    guard::Place place;
    Content value;
  };

  /// Bounds the depth of the recursion and the size of the formula.
  template <typename T, typename Make>
  T within_limits(T otherwise, const Make& make) {
    constexpr std::size_t kDeepest = 1000;
    is_too_hard_ |= depth_ == kDeepest || nodes_left_ == 0;
    if (is_too_hard_) return otherwise;
    ++depth_;
    --nodes_left_;
    T made = make();
    --depth_;
    return made;
  }

  /// Requires representatives.
  Formula same(TermId x, TermId y) {
    if (Why why = 0; x == y || root_.are_apart(x, y, why)) return guard::constant(x == y);
    const NumberTerm left = identity(x);
    return atoms_[std::minmax(x, y)] = terms_.equal(left, identity(y));
  }

  NumberTerm identity(TermId x) {
    const auto [at, is_new] = identities_.try_emplace(x, NumberTerm::literal(x));
    if (is_new && view_.terms[x].form != Term::Form::object)
      at->second = unknown_like(NumberTerm{});
    return at->second;
  }

  NumberTerm lift(TermId t, const Aliases& under) {
    const TermId x = root_.find(t);
    const guard::Place& place = view_.terms[x].place;
    const bool is_written = view_.terms[x].form == Term::Form::read &&
                            view_.terms[place.base].form != Term::Form::select &&
                            !view_.log(place.access->field).writes.empty();
    return is_written ? cell<TermId>(place, under, {}) : identity(under.name_of(x));
  }

  template <typename T>
  T lift(T value, const Aliases& under) {
    if (const auto known = lifted_.find({value, under}); known != lifted_.end())
      return std::get<T>(known->second);
    return std::get<T>(lifted_[{value, under}] =
                           within_limits(value, [&] { return rebuild(value, under); }));
  }

  Formula rebuild(Formula f, const Aliases& under) {
    if (f.is_constant()) return f;
    if (f.negated()) return !lift(!f, under);
    if (const guard::Symbol* symbol = view_.symbol_at({false, f.node()}))
      return symbol->form == guard::Symbol::Form::read ? cell<Formula>(symbol->place, under, f) : f;
    const guard::FormulaNode n = terms_.node(f);
    return guard::compares(n.kind)
               ? guard::comparison_of(terms_, n.kind, lift(n.left, under), lift(n.right, under))
               : terms_.both(lift(n.left_child(), under), lift(n.right_child(), under));
  }

  NumberTerm rebuild(NumberTerm t, const Aliases& under) {
    if (t.is_literal()) return t;
    if (const guard::Symbol* symbol = view_.symbol_at({true, t.node()}))
      return symbol->form == guard::Symbol::Form::read ? cell<NumberTerm>(symbol->place, under, t)
                                                       : t;
    const guard::NumberNode n = terms_.node(t);
    return guard::rebuilt(terms_, n, lift(n.condition, under),
                          {lift(n.left, under), lift(n.right, under)});
  }

  template <typename T>
  Encoded<T> cell(guard::Place place, Aliases under, Encoded<T> like) {
    Why why = 0;
    place.base = under.name_of(root_.find(place.base));
    place.after = root_.next_hit(place.base, place.after, kAtEntry, why);
    if (!concerns(under, place)) under = {};
    const std::tuple key{place.access->field, place.base, place.after, under};
    if (const auto known = cells_.find(key); known != cells_.end())
      return std::get<Encoded<T>>(known->second);
    return std::get<Encoded<T>>(
        cells_[key] = within_limits(like, [&] {
          if (place.after == kAtEntry) return initial(place, like);
          const guard::Write& write = view_.write(place.after);
          const TermId writer = under.name_of(root_.find(write.place.base));
          // A walk over its own writes has few cases, but a hard formula.
          if constexpr (std::is_same_v<T, TermId>)
            is_too_hard_ |= root_.is_open_read(place.base) || root_.is_open_read(writer);
          const Encoded<T> written = lift(std::get<T>(write.value), under.with(place.base, writer));
          if (writer == place.base) return written;
          return terms_.if_then_else(
              same(place.base, writer), written,
              cell<T>({place.access, place.base, write.place.after}, under, like));
        }));
  }

  /// Each set of aliases makes its own cases, so one is kept only while the last write goes through a name in it, or the reader.
  [[nodiscard]] bool concerns(const Aliases& under, const guard::Place& place) const {
    if (place.after == kAtEntry || place.base == under.object) return false;
    const TermId writer = root_.find(view_.write(place.after).place.base);
    return writer == place.base || under.name_of(writer) == under.object;
  }

  template <typename T>
  T initial(const guard::Place& place, T like) {
    if (place.access->is_ghost) return std::get<T>(guard::default_like(like));
    return std::get<T>(initials_.emplace_back(Initial{place, unknown_like(like)}).value);
  }
  Formula unknown_like(Formula) { return terms_.symbol(guard::BoolSymbol(symbols_++)); }
  NumberTerm unknown_like(NumberTerm t) {
    return terms_.symbol(guard::NumberSymbol(symbols_++),
                         t.is_literal() ? t.width() : terms_.node(t).type);
  }

  Formula congruence() {
    Formula all = guard::yes();
    for (const Initial& a : initials_) {
      for (const Initial& b : std::span(std::as_const(initials_).data(), &a)) {
        if (a.place.access->field != b.place.access->field ||
            view_.log(a.place.access->field).writes.empty())
          continue;
        all = within_limits(all, [&] {
          const auto* f = std::get_if<Formula>(&a.value);
          const Formula equal = f != nullptr ? terms_.iff(*f, std::get<Formula>(b.value))
                                             : terms_.same(std::get<NumberTerm>(a.value),
                                                           std::get<NumberTerm>(b.value));
          return terms_.both(all, terms_.implies(same(a.place.base, b.place.base), equal));
        });
      }
    }
    return all;
  }

  Formula differences() {
    Formula all = guard::yes();
    for (auto a = identities_.begin(); a != identities_.end(); ++a)
      for (auto b = identities_.begin(); b != a; ++b)
        if (Why why = 0; root_.are_apart(a->first, b->first, why))
          all = within_limits(
              all, [&] { return terms_.both(all, !terms_.equal(a->second, b->second)); });
    return all;
  }

  guard::TraceView& view_;
  const Closure& root_;
  guard::Terms& terms_;
  std::size_t nodes_left_, symbols_, depth_ = 0;
  bool is_too_hard_ = false;
  std::map<TermId, NumberTerm> identities_;
  std::map<std::pair<TermId, TermId>, Formula> atoms_;
  std::map<std::pair<Content, Aliases>, Content> lifted_;
  std::map<std::tuple<guard::FieldId, TermId, WriteId, Aliases>, Content> cells_;
  std::vector<Initial> initials_;
};

}  // namespace

Relaxed relaxed_query(Workspace& ws, guard::Terms& terms,
                      std::pair<const Closure&, const Goal&> query, std::size_t most_nodes) {
  return Relaxation(ws, query.first, terms, most_nodes).encode(query.second);
}

}  // namespace heapsum::solver::aliases
