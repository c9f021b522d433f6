// SPDX-License-Identifier: Apache-2.0
// Java's forms of values: access paths into the JDK's objects, and objects that read as values.
#include <fmt/format.h>

#include <heapsum/java/literal.hpp>
#include <heapsum/java/reader.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/java_front_end.hpp>
#include <heapsum/semantics/expansion.hpp>

#include <heapsum/report/describe/naming.hpp>

namespace heapsum::report {

namespace {

using semantics::AccessPath;
using semantics::AccessPathPtr;
using semantics::Location;

using LayoutKind = java::Layout::Kind;

/// Returns the layout if it is of this kind, and has its content in the field.
const java::Layout* with_content(const JavaField& field, LayoutKind kind) {
  const java::Layout* layout = java::layout_of(field.owner);
  return layout != nullptr && layout->kind == kind && layout->content == field.name ? layout
                                                                                    : nullptr;
}

bool is_array_of_list(const JavaField& field) {
  const java::Layout* layout = with_content(field, LayoutKind::list);
  return layout != nullptr && layout->is_plain_list();
}

bool is_coder(const JavaField& field) {
  return field.name == java::kCoder && java::layout_of(field.owner) != nullptr;
}

bool has_chars(const syntax::Program& program, syntax::ClassId of) {
  return syntax::is_array(program, of) &&
         syntax::element_type(program, of).kind == syntax::Type::Kind::character;
}

bool is_characters(const JavaField& field) {
  return with_content(field, LayoutKind::string) != nullptr ||
         with_content(field, LayoutKind::builder) != nullptr;
}

}  // namespace

class JavaValueNames final : public ValueNames {
 public:
  JavaValueNames(const JavaView& java, const Naming& naming) : java_(&java), naming_(naming) {}

  [[nodiscard]] bool is_value(Location l) const override;
  [[nodiscard]] std::string literal(Location l) const override;
  [[nodiscard]] std::optional<Elements> elements(Location l) const override;
  [[nodiscard]] std::string built_string(Location l) const override;
  [[nodiscard]] bool is_inside_value(const AccessPath& p) const override;
  [[nodiscard]] bool is_library_field(const AccessPath& p) const override;
  [[nodiscard]] bool is_bookkeeping(syntax::ExprId at) const override {
    return lower::compares_ages(program_, at);
  }
  [[nodiscard]] std::optional<Hop> hop(const AccessPath& p) const override {
    const JavaField field = last_field(p);
    if (auto whole = java_hop(p, field)) return *std::move(whole);
    return field.text;
  }
  [[nodiscard]] std::string number(guard::NumberTerm t) const override {
    return latin_character(unsigned_byte(t));
  }
  [[nodiscard]] std::string equation(guard::NumberTerm t, std::int64_t value,
                                     bool holds) const override;

 private:
  using PathText = AccessText;
  using Visibility = AccessText::Visibility;

  [[nodiscard]] const semantics::AccessPath* name_of(guard::NumberTerm t) const;
  [[nodiscard]] JavaField last_field(const semantics::AccessPath& p) const;
  /// Returns the strings of which the path condition says whether they are Latin-1.
  [[nodiscard]] const std::map<const AccessPath*, bool>& latin_strings() const;
  [[nodiscard]] std::optional<bool> is_latin(const semantics::AccessPathPtr& string) const;
  [[nodiscard]] std::optional<PathText> inside_array(const semantics::AccessPath& p) const;
  [[nodiscard]] std::optional<PathText> java_hop(const semantics::AccessPath& p,
                                                 const JavaField& field) const;
  /// Returns b for `b & 255`, also if that is converted to a char; else a literal.
  [[nodiscard]] guard::NumberTerm unsigned_byte(guard::NumberTerm t) const;
  /// "s.charAt(0)" if the term is the byte of that character; else empty.
  [[nodiscard]] std::string latin_character(guard::NumberTerm byte) const;
  [[nodiscard]] syntax::ClassId declared_class(const semantics::AccessPath& p) const;
  [[nodiscard]] std::string enum_constant(const semantics::AccessPathPtr& p,
                                          std::int64_t ordinal) const;
  [[nodiscard]] bool is_known(semantics::Location l) const;

  [[nodiscard]] std::string index_of(const AccessPath& p) const;

  const JavaView* java_;
  const Naming& naming_;
  const syntax::Program& program_ = naming_.program_;
  const guard::Terms& terms_ = naming_.terms_;
  const semantics::Config& config_ = naming_.config_;
  java::Reader values_{*java_, config_};
  mutable std::optional<std::map<const AccessPath*, bool>> is_latin_;
};

std::shared_ptr<const ValueNames> JavaFrontEnd::values_of(const Naming& state) const {
  return std::make_shared<const JavaValueNames>(view(), state);
}

const std::map<const AccessPath*, bool>& JavaValueNames::latin_strings() const {
  ++naming_.looks_at_end_;
  if (is_latin_) return *is_latin_;
  is_latin_.emplace();
  for (const guard::Formula conjunct : config_.path.conjuncts()) {
    if (conjunct.is_constant()) continue;
    const guard::FormulaNode n = terms_.node(conjunct);
    if (n.kind != guard::FormulaKind::equal || n.left.is_literal() == n.right.is_literal())
      continue;
    const auto [term, literal] =
        n.left.is_literal() ? std::pair(n.right, n.left) : std::pair(n.left, n.right);
    if (literal.value() != 0) continue;
    const AccessPath* name = name_of(naming_.at_end(term));
    if (name != nullptr && is_coder(last_field(*name)))
      is_latin_->emplace(name->base.get(), !conjunct.negated());
  }
  return *is_latin_;
}

const AccessPath* JavaValueNames::name_of(guard::NumberTerm t) const {
  if (t.is_literal()) return nullptr;
  if (const auto named = naming_.integer_names_.find(t); named != naming_.integer_names_.end())
    return named->second.get();
  return terms_.node(t).kind == guard::NumberKind::symbol ? naming_.name_of(t).get() : nullptr;
}

JavaField JavaValueNames::last_field(const AccessPath& p) const {
  return p.base ? java_->field(p.owner, p.field) : JavaField{};
}

/// Whether the string at the path has one byte for a character; nothing if the path condition leaves that open.
std::optional<bool> JavaValueNames::is_latin(const AccessPathPtr& string) const {
  const auto& known = latin_strings();
  if (const auto at = known.find(string.get()); at != known.end()) return at->second;
  // Two reads of one field make two equal paths.
  const auto is_equal = [](const AccessPath* a, const AccessPath* b) {
    for (; a->base && b->base; a = a->base.get(), b = b->base.get())
      if (a->field != b->field) return false;
    return !a->base && !b->base && a->root == b->root && a->statics == b->statics;
  };
  for (const auto& [other, latin] : known)
    if (is_equal(other, string.get())) return latin;
  return {};
}

bool JavaValueNames::is_inside_value(const AccessPath& p) const {
  if (java_->is_about_jdk()) return false;
  if (!syntax::is_array(program_, p.owner))
    return with_content(last_field(p), LayoutKind::string) != nullptr ||
           with_content(last_field(p), LayoutKind::box) != nullptr;
  const auto* array = p.base->derivation
                          ? std::get_if<semantics::Derivation::Allocated>(&p.base->derivation->form)
                          : nullptr;
  if (array == nullptr) return with_content(last_field(*p.base), LayoutKind::string) != nullptr;
  const auto is_array = [&](const semantics::Value& v) {
    const auto* r = std::get_if<semantics::Reference>(&v);
    return r != nullptr && !r->guard_of(array->object).is_false();
  };
  if (!has_chars(program_, p.owner)) return false;
  ++naming_.looks_at_end_;
  for (std::size_t i = 0; i < config_.heap.made_count(); ++i)
    if (const Location l = Location::made(i);
        std::ranges::any_of(config_.heap[l].fields.contents(), is_array) && is_value(l))
      return true;
  return false;
}

/// The size of a collection is no secret, and the classes of java.awt have public fields.
bool JavaValueNames::is_library_field(const AccessPath& p) const {
  const JavaField field = last_field(p);
  return classfile::is_of_the_runtime(field.owner) && !java_->is_about_jdk() &&
         !field.owner.starts_with("java/awt/") && field.name != "size";
}

std::string JavaValueNames::index_of(const AccessPath& p) const {
  const auto* index =
      p.derivation ? std::get_if<semantics::Derivation::Index>(&p.derivation->form) : nullptr;
  return index != nullptr ? naming_.index_text(index->term)
                          : std::to_string(syntax::element_index(p.field));
}

/// The length or an element of an array that a string or an ArrayList owns.
std::optional<JavaValueNames::PathText> JavaValueNames::inside_array(const AccessPath& p) const {
  const JavaField array = last_field(*p.base);
  const bool is_length = p.field == syntax::kLength;
  const auto holder = [&] { return Naming::text(naming_.words_.paths.at(p.base->base.get())); };
  if (is_array_of_list(array) && !java_->is_about_jdk()) {
    if (is_length)
      return PathText{holder() + "." + array.name + ".length", {}, 0, Visibility::internal};
    return PathText{fmt::format("{}.get({})", holder(), index_of(p)), {}, 0};
  }
  if (is_characters(array) && has_chars(program_, p.owner))
    return PathText{
        holder() + (is_length ? ".length()" : fmt::format(".charAt({})", index_of(p))), {}, 0};
  const auto latin =
      with_content(array, LayoutKind::string) ? is_latin(p.base->base) : std::nullopt;
  if (!latin) return {};
  if (is_length)
    return PathText{holder() + (*latin ? ".length()" : ".getBytes(UTF_16LE).length"), {}, 0};
  const std::string index = index_of(p);
  return PathText{*latin ? fmt::format("(byte) {}.charAt({})", holder(), index)
                         : fmt::format("{}.getBytes(UTF_16LE)[{}]", holder(), index),
                  {},
                  0};
}

/// Returns nothing for a hop that reads as in Javalite, with the field's Java name.
std::optional<JavaValueNames::PathText> JavaValueNames::java_hop(const AccessPath& p,
                                                                 const JavaField& field) const {
  using Role = JavaField::Role;
  const PathText& before = naming_.words_.paths.at(p.base.get());
  const auto of_holder = [&](std::string_view start, std::string_view end,
                             Visibility visibility = Visibility::shown) {
    return PathText{fmt::format("{}{}{}", start, Naming::text(before), end), {}, 0, visibility};
  };
  if (java_->is_result_list(p.owner))
    return field.name == "next" ? PathText{before.start, std::string(Naming::kCall),
                                           before.times + 1, Visibility::backing}
                                : of_holder("", "");
  switch (field.role) {
    case Role::results:
      return PathText{p.base->statics ? field.text : Naming::text(before) + "." + field.text,
                      std::string(Naming::kCall), 1, Visibility::backing};
    case Role::stands_for: return of_holder("", " = " + field.text, Visibility::equation);
    case Role::pooled: return of_holder("isPooled(", ")");
    case Role::internal:
      return p.base->statics ? PathText{"unknown()", {}, 0, Visibility::internal}
                             : of_holder("unknown(", ")", Visibility::internal);
    case Role::declared:
    case Role::initial_value: break;
  }
  if (syntax::is_array(program_, p.owner)) return inside_array(p);
  if (is_coder(field)) return of_holder("(", ".isLatin1() ? 0 : 1)");
  if (with_content(field, LayoutKind::string) || (is_characters(field) && !java_->is_about_jdk()) ||
      (is_array_of_list(field) && !java_->is_about_jdk()))
    return of_holder("", "." + field.name, Visibility::backing);
  if (field.owner == java::kEnum && !p.base->statics) return of_holder("", "." + field.name + "()");
  if (const java::Layout* box = with_content(field, LayoutKind::box))
    return of_holder("", fmt::format(".{}()", box->getter));
  return {};
}

guard::NumberTerm JavaValueNames::unsigned_byte(guard::NumberTerm t) const {
  if (t.is_literal()) return {};
  const guard::NumberNode& n = terms_.node(t);
  if (n.kind == guard::NumberKind::convert && n.type == guard::NumberType::uint16)
    return unsigned_byte(n.left);
  const auto mask = guard::NumberTerm::literal(0xff);
  if (n.kind != guard::NumberKind::bit_and || (n.left != mask && n.right != mask)) return {};
  return n.left == mask ? n.right : n.left;
}

std::string JavaValueNames::latin_character(guard::NumberTerm byte) const {
  const AccessPath* p = name_of(byte);
  if (p == nullptr || !p->base || !syntax::is_array(program_, p->owner) ||
      p->field == syntax::kLength ||
      with_content(last_field(*p->base), LayoutKind::string) == nullptr ||
      is_latin(p->base->base) != true)
    return {};
  return fmt::format("{}.charAt({})", naming_.path(p->base->base), index_of(*p));
}

/// The class that is declared for the value at the path.
syntax::ClassId JavaValueNames::declared_class(const AccessPath& p) const {
  if (p.base) return syntax::field(program_, p.owner, p.field).type.resolved.of;
  if (p.root.index() == 0) return program_.entry_owner;
  return program_[program_.entry].parameters[p.root.index() - 1].type.resolved.of;
}

std::string JavaValueNames::enum_constant(const AccessPathPtr& p, std::int64_t ordinal) const {
  ++naming_.looks_at_end_;
  for (std::size_t i = 0; i < config_.heap.input_count(); ++i)
    if (const Location l = Location::input(i); config_.heap.input(l).name == p)
      if (const auto all = naming_.classes(l); all.size() == 1)
        return java_->constant(all[0], ordinal);
  return !p->base && p->derivation ? "" : java_->constant(declared_class(*p), ordinal);
}

std::string JavaValueNames::equation(guard::NumberTerm t, std::int64_t value, bool holds) const {
  const char* sign = holds ? "=" : "!=";
  const auto is_character = [&](const std::string& character, std::int64_t mask = 0xff) {
    return fmt::format("{} {} {}", character, sign,
                       java::literal(java::Primitive{classfile::TypeKind::char_, value & mask},
                                     java::Style::report));
  };
  if (const std::string c = latin_character(t); !c.empty() && value >= -128 && value < 128)
    return is_character(c);
  if (const std::string c = latin_character(unsigned_byte(t));
      !c.empty() && value >= 0 && value < 256)
    return is_character(c);
  const AccessPath* p = name_of(t);
  if (p != nullptr && p->base && has_chars(program_, p->owner) && p->field != syntax::kLength &&
      is_characters(last_field(*p->base)))
    return is_character(fmt::format("{}.charAt({})", naming_.path(p->base->base), index_of(*p)),
                        0xffff);
  const JavaField field = p != nullptr ? last_field(*p) : JavaField{};
  if (is_coder(field)) {
    if (value != 0 && !holds) ++naming_.internals_shown_;  // no string is like that
    return fmt::format("{}{}.isLatin1()", (value == 0) == holds ? "" : "not ",
                       naming_.path(p->base));
  }
  const std::string constant =
      with_content(field, LayoutKind::constant) ? enum_constant(p->base, value) : std::string();
  return constant.empty() ? constant
                          : fmt::format("{} {} {}", naming_.path(p->base), sign, constant);
}

/// The fields of an allocated object, or of any object of a concrete run, hold all that there is to know of it.
bool JavaValueNames::is_known(Location l) const {
  return l.is_object() &&
         (!l.is_input() || (!config_.is_deferred() && config_.inputs.references.empty() &&
                            config_.inputs.ints.empty() && config_.inputs.symbolic.empty() &&
                            l.index() >= semantics::given_inputs(program_)));
}

std::string JavaValueNames::literal(Location l) const {
  if (!is_known(l)) return {};
  if (const java::Layout* layout = java_->layout(config_.heap[l].of);
      layout != nullptr && !layout->is_collection())
    ++naming_.looks_at_end_;
  const auto box = values_.boxed(java::number_of(l));
  if (const auto string = values_.string(java::number_of(l)); string && !string->is_builder)
    return java::literal(string->units, java::Style::report);
  if (!box) return values_.constant(java::number_of(l)).value_or(java::Constant{}).text;
  const semantics::Value& held = config_.heap[l].fields[box->slot.index()];
  if (const auto* term = std::get_if<guard::NumberTerm>(&held)) return naming_.integer(*term);
  const auto* truth = std::get_if<guard::Formula>(&held);
  return truth != nullptr ? naming_.truth(*truth) : std::string();
}

bool JavaValueNames::is_value(Location l) const {
  if (l.is_input() && l.index() < semantics::given_inputs(program_)) return false;
  const syntax::ClassId of = config_.heap[l].of;
  const java::Layout* layout = java_->layout(of);
  if (layout == nullptr || layout->is_collection() || layout->kind == LayoutKind::builder)
    return false;
  if (layout->kind != LayoutKind::constant) return true;
  for (std::size_t i = 0; !l.is_input() && i < config_.heap[l].fields.size(); ++i)
    if (const JavaField field = java_->field(of, syntax::FieldSlot(i));
        field.role == JavaField::Role::declared && field.owner != java::kEnum)
      return false;
  return true;
}

std::optional<JavaValueNames::Elements> JavaValueNames::elements(Location l) const {
  const auto all = is_known(l) ? values_.collection(java::number_of(l)) : std::nullopt;
  if (!all || !all->is_complete || all->comparator) return {};
  const LayoutKind kind = java_->layout(config_.heap[l].of)->kind;
  if (kind == LayoutKind::optional) return {};
  Elements found{.is_map = kind == LayoutKind::map};
  std::vector<java::HeapSlot> slots;
  for (std::size_t i = 0; i < all->elements.size(); ++i) {
    slots.push_back(*all->elements[i]);
    if (found.is_map) slots.push_back(*all->values[i]);
  }
  for (const java::HeapSlot& at : slots) {
    const semantics::Fields& fields = config_.heap[java::location_of(at.object)].fields;
    if (at.slot.index() >= fields.size()) return {};
    found.values.push_back(fields[at.slot.index()]);
  }
  return found;
}

std::string JavaValueNames::built_string(Location l) const {
  const auto string = is_known(l) ? values_.string(java::number_of(l)) : std::nullopt;
  return string && string->is_builder ? java::literal(string->units, java::Style::report) : "";
}

std::string JavaFrontEnd::field_name(syntax::ClassId of, syntax::FieldSlot slot) const {
  const JavaField found = view().field(of, slot);
  const bool is_shown = found.role == JavaField::Role::declared && !is_coder(found) &&
                        found.owner != java::kEnum && !found.name.starts_with('$');
  const bool is_static = program()[of].kind == syntax::Class::Kind::statics;
  return is_shown && (!is_static || view().is_users(found.owner)) ? found.text : std::string();
}

}  // namespace heapsum::report
