// SPDX-License-Identifier: Apache-2.0
#include "strings.hpp"

namespace heapsum::prover {

Strings::Strings(Memory& m, syntax::ClassId string)
    : m_(m),
      t_(m.t),
      allocated_{string, Source::allocated},
      name_(t_.declare({false, kSizes})),
      length_(t_.declare({false, kSizes})),
      unit_(t_.declare({false, kUnits})),
      name_of_unit_(t_.declare({false, kSizes})),
      is_pooled_(t_.declare(kBool)) {
  name_of_text({});  // so the empty string has the name 0
}

Term Strings::name_of_text(const std::u16string& text) {
  const auto [at, is_new] = names_of_texts_.try_emplace(text);
  if (!is_new) return at->second;
  const Term name = t_.number(static_cast<Wide>(texts_.size()));
  texts_.push_back(text);
  const Term size = t_.number(static_cast<Wide>(text.size()));
  t_.add_fact(name, {t_.equal(t_.apply(length_, {name}), size)});
  if (!text.empty())
    t_.add_fact(name, {t_.equal(t_.apply(unit_, {name, kZero}), t_.number(text[0]))});
  return at->second = name;
}

/// The number -1 is Objects::blank.
Value Strings::literal(const std::u16string& text) {
  const Term its_name = name_of_text(text);
  const Value string = m_.objects.constant(-2 - t_[its_name].constant, allocated_);
  if (known_names_.try_emplace(string.term, its_name).second) {
    t_.add_fact(string.term, {t_.equal(t_.apply(name_, {string.term}), its_name)});
    t_.add_fact(string.term, {t_.apply(is_pooled_, {string.term})});
  }
  return string;
}

Symbol Strings::any_function() {
  return t_.declare({false, {-m_.now() * kGap, kLastInput}, true}, m_.now());
}

Value Strings::any(Symbol function, Term index) {
  return m_.objects.typed(t_.apply(function, {index}),
                          m_.objects.kinds({allocated_, {allocated_.of, Source::input}}));
}

Value Strings::of_unit(Term unit) {
  const Value string = any(any_function(), kNoTerm);
  Term its_name = t_.apply(name_of_unit_, {unit});
  if (t_.is_constant(unit)) {
    its_name = name_of_text({static_cast<char16_t>(t_[unit].constant)});
  } else {
    t_.add_fact(its_name, {t_.equal(length(its_name), t_.number(1))});
    const Term is_unit = t_.between(kZero, unit, t_.number(kUnits.high));
    t_.add_fact(its_name, {t_.implies(is_unit, t_.equal(this->unit(its_name, kZero), unit))});
  }
  t_.add_fact(string.term, {t_.equal(t_.apply(name_, {string.term}), its_name)});
  known_names_.emplace(string.term, its_name);
  return string;
}

std::u16string Strings::text_of(Term string) const {
  const auto known = known_names_.find(string);
  if (known == known_names_.end() || !t_.is_constant(known->second)) return {};
  return texts_[static_cast<std::size_t>(t_[known->second].constant)];
}

Term Strings::is_pooled(Term string) {
  if (t_.is_constant(string) && known_names_.contains(string)) return kTrue;
  return t_.both(t_.less(string, kZero), t_.apply(is_pooled_, {string}));
}

Term Strings::name(Term string) {
  const auto known = known_names_.find(string);
  return known != known_names_.end() ? known->second : t_.apply(name_, {string});
}

Term Strings::length(Term name) {
  if (t_.is_constant(name))
    return t_.number(static_cast<Wide>(texts_[static_cast<std::size_t>(t_[name].constant)].size()));
  const Term size = t_.apply(length_, {name});
  t_.add_fact(size, {t_.equal(t_.equal(size, kZero), t_.equal(name, kZero))});
  return size;
}

Term Strings::unit(Term name, Term index) {
  if (t_.is_constant(name) && t_.is_constant(index)) {
    const std::u16string& text = texts_[static_cast<std::size_t>(t_[name].constant)];
    if (const Wide i = t_[index].constant; i >= 0 && i < static_cast<Wide>(text.size()))
      return t_.number(text[static_cast<std::size_t>(i)]);
  }
  return t_.apply(unit_, {name, index});
}

}  // namespace heapsum::prover
