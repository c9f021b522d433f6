// SPDX-License-Identifier: Apache-2.0
#include "selection.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>

#include <fmt/format.h>

#include "terms.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

class Selection {
 public:
  Selection(const Source& source, const Terms& terms, std::string_view entry)
      : source_(source), terms_(terms), entry_(entry) {}

  Result<SelectedProgram, Diagnostic> run() {
    std::vector<Named> programs = defined_terms(0);
    std::erase_if(programs, [&](const Named& n) { return !is_program(n.term); });
    for (const Named& program : programs)
      if (entry_.empty() || has_entry(classes_in(terms_.items(program.term)[0])))
        return whole(program, entry_.empty() ? programs.size() : 1);
    auto classes = loose_classes();
    if (!classes) return Failure{classes.error()};
    if (!programs.empty() && !has_entry(classes.value())) return whole(programs[0], 1);
    if (classes.value().empty())
      return Failure{Diagnostic{{0, 0},
                                "this module defines no class and no program",
                                "a class is defined as (define name (term (class C ...)))"}};
    auto tree = terms_.spliced(classes.value(), terms_[classes.value()[0]].where);
    if (!tree) return Failure{tree.error()};
    return SelectedProgram{std::move(tree).value()};
  }

 private:
  struct Named {
    const RacketModule::Definition* definition;
    Term term;
  };

  [[nodiscard]] Term followed(Term t) const { return terms_.followed(t); }
  [[nodiscard]] std::vector<Term> list(Term t) const {
    t = followed(t);
    return terms_[t].kind == Datum::Kind::list ? terms_.items(t) : std::vector<Term>{};
  }
  [[nodiscard]] bool is_unresolved(Term t) const { return terms_.is_splice(followed(t)); }

  [[nodiscard]] std::vector<Named> defined_terms(std::size_t file) const {
    std::vector<Named> all;
    for (const RacketModule::Definition& d : terms_.modules()[file].definitions)
      if (d.term) all.push_back({&d, followed({file, *d.term})});
    return all;
  }

  /// Empty if the term is not a class.
  [[nodiscard]] std::string_view class_name(Term t) const {
    const std::vector<Term> items = list(t);
    const std::size_t at = !items.empty() && terms_.word(items[0]) == "abstract" ? 1 : 0;
    if (items.size() < at + 2) return {};
    const std::string_view head = terms_.word(items[at]);
    return head == "class" || head == "interface" ? terms_.word(followed(items[at + 1])) : "";
  }

  /// The items of a list, with those of each ,@name in its place.
  [[nodiscard]] std::vector<Term> classes_in(Term t) const {
    std::vector<Term> all;
    std::set<Term> flattened;
    std::vector<Term> pending = list(t);
    std::ranges::reverse(pending);
    while (!pending.empty()) {
      const Term item = pending.back();
      pending.pop_back();
      if (terms_[item].kind != Datum::Kind::splice || is_unresolved(item)) {
        all.push_back(followed(item));
      } else if (flattened.insert(followed(item)).second) {
        const std::vector<Term> inner = list(item);
        pending.insert(pending.end(), inner.rbegin(), inner.rend());
      }
    }
    return all;
  }

  [[nodiscard]] bool has_class(const std::vector<Term>& all) const {
    return std::ranges::any_of(all, [&](Term t) { return !class_name(t).empty(); });
  }
  [[nodiscard]] bool is_class_list(Term t) const {
    const std::vector<Term> all = classes_in(t);
    return has_class(all) ||
           (!all.empty() && std::ranges::all_of(all, [&](Term one) { return is_unresolved(one); }));
  }

  [[nodiscard]] bool is_program(Term t) const {
    const std::vector<Term> parts = list(t);
    if (parts.size() != 2 || is_class_list(t)) return false;
    const std::vector<Term> entry = list(parts[1]);
    const bool is_entry = entry.size() == 2 && !terms_.word(entry[0]).empty();
    return is_class_list(parts[0]) || (is_unresolved(parts[0]) && is_entry);
  }

  [[nodiscard]] bool has_method(Term of_class, std::string_view name) const {
    return std::ranges::any_of(classes_in(list(of_class).back()), [&](Term method) {
      const std::vector<Term> items = list(method);
      return items.size() > 2 && std::any_of(items.begin() + 1, items.end() - 1,
                                             [&](Term t) { return terms_.word(t) == name; });
    });
  }

  [[nodiscard]] bool has_entry(const std::vector<Term>& classes) const {
    const std::size_t dot = entry_.rfind('.');
    return std::ranges::any_of(classes, [&](Term t) {
      const std::string_view name = class_name(t);
      if (name.empty()) return false;
      return dot == std::string_view::npos ? has_method(t, entry_) : name == entry_.substr(0, dot);
    });
  }

  [[nodiscard]] Result<SelectedProgram, Diagnostic> whole(const Named& program,
                                                          std::size_t choices) const {
    auto tree = terms_.spliced(program.term);
    if (!tree) return Failure{tree.error()};
    SelectedProgram selected{std::move(tree).value(), true};
    if (choices > 1)
      selected.warning = {
          program.definition->where,
          fmt::format("this is the first of {} programs, and the one that is read", choices),
          "--entry C.m reads the first program that has class C"};
    return selected;
  }

  /// The classes that a file defines or lists, in programs too.
  [[nodiscard]] std::vector<Term> classes_of(std::size_t file) const {
    std::vector<Term> all;
    for (const Named& n : defined_terms(file)) {
      if (!class_name(n.term).empty()) {
        all.push_back(n.term);
        continue;
      }
      const Term listing = is_program(n.term) ? list(n.term)[0] : n.term;
      if (is_class_list(listing)) std::ranges::copy(classes_in(listing), std::back_inserter(all));
    }
    return all;
  }

  [[nodiscard]] Result<std::vector<Term>, Diagnostic> loose_classes() const {
    std::vector<Term> all;
    std::set<Term> seen;
    std::set<std::string_view> declared;
    const auto add = [&](Term t) {
      if (seen.insert(t).second) all.push_back(t);
      declared.insert(class_name(t));
    };
    std::ranges::for_each(classes_of(0), add);
    const bool takes_all = all.empty();
    std::multimap<std::string_view, Term> required;
    for (std::size_t file = 1; file < terms_.modules().size(); ++file)
      for (const Term t : classes_of(file)) {
        if (class_name(t).empty()) continue;
        required.emplace(class_name(t), t);
        if (takes_all) add(t);
      }
    const auto add_required = [&](std::string_view name) {
      if (declared.contains(name)) return;
      for (auto [at, end] = required.equal_range(name); at != end; ++at) add(at->second);
    };
    add_required(entry_.substr(0, entry_.rfind('.')));
    for (std::size_t done = 0; done < all.size();) {
      const std::vector<Term> added(all.begin() + static_cast<std::ptrdiff_t>(done), all.end());
      done = all.size();
      const auto tree = terms_.spliced(added, {});
      if (!tree) return Failure{tree.error()};
      for (const Datum& d : tree.value().data)
        if (d.kind == Datum::Kind::word) add_required(source_.text_of(d.where));
    }
    return all;
  }

  const Source& source_;
  const Terms& terms_;
  std::string_view entry_;
};

}  // namespace

Result<SelectedProgram, Diagnostic> select_program(const Source& source, std::string_view entry) {
  const auto terms = Terms::of(source);
  if (!terms) return Failure{terms.error()};
  return Selection(source, terms.value(), entry).run();
}

}  // namespace heapsum::syntax
