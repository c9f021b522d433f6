// SPDX-License-Identifier: Apache-2.0
#include "elements.hpp"

#include <algorithm>

#include <heapsum/assumptions/input_classes.hpp>
#include <heapsum/syntax/standard.hpp>

namespace heapsum::lower {

namespace {

constexpr const char* kNaturalOrder = "java/lang/Comparable";
constexpr const char* kGivenOrder = "java/util/Comparator";

bool has_type_parameters(const auto& declared) {
  return declared.signature && declared.signature->starts_with('<');
}

/// Returns the classes between the angle brackets of a signature: type arguments and bounds. Object[] stands for any array.
std::set<std::string> classes_in_brackets(const auto& declared) {
  constexpr std::string_view kBeforeType = "<:;+-[";
  const std::string_view text = declared.signature.value_or("");
  std::set<std::string> all;
  int depth = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '<') ++depth;
    if (text[at] == '>') --depth;
    if (depth > 0 && text[at] == '[') all.emplace("[Ljava/lang/Object;");
    if (depth > 0 && text[at] == 'L' && kBeforeType.contains(text[at - 1]))
      all.emplace(text.substr(at + 1, text.find_first_of("<;:", at) - at - 1));
  }
  return all;
}

}  // namespace

void LawfulElements::use(const std::vector<std::string>& named) {
  is_on_ = has_input_;
  named_.insert(named.begin(), named.end());
}

void LawfulElements::enter(const MethodPlace& entry, const std::string& of) {
  entry_ = entry.method;
  is_generic_ = has_type_parameters(*entry_);
  for (const std::string& name : {of, entry.owner->name, classfile::top_level(of)})
    if (const Klass& k = hierarchy_.find(name); k.file != nullptr)
      is_generic_ |= has_type_parameters(*k.file);
  if (!is_on_) return;
  remarks_.trust(assumptions::Trust::lawful_elements);
  for (const Klass* above : hierarchy_.above_of(of))
    nests_.insert(classfile::top_level(above->name));
  admitted_ = classes_in_brackets(*entry_);
  for (const std::string& written : named_) {
    const std::string name = implementations_.internal_name(written);
    if (!classfile::is_of_the_runtime(name) || nests_.contains(classfile::top_level(name)))
      continue;
    implementations_.also(name);
  }
  const auto is_left_open = [&](const std::string& type) {
    return !implementations_.is_chosen(type) &&
           !named_.contains(classfile::simple_name(type) + "Stub");
  };
  if (!is_left_open(kNaturalOrder)) return;
  stubs_.replace(kNaturalOrder, models::kLawfulElement);
  if (!is_generic_) return;
  stubs_.with_objects(kNaturalOrder);
  if (is_left_open(kGivenOrder)) stubs_.replace(kGivenOrder, models::kLawfulComparator);
}

void LawfulElements::note(const MethodPlace& place) {
  const std::string_view name = place.method->name;
  compares_ |= name == "compareTo" || name == "compare" || name == "equals" || name == "hashCode";
  orders_ |= name.starts_with("compare") && models::is_lawful(place.owner->name);
  if (is_on_ && place.method->code && !place.owner->is_made() &&
      !place.owner->name.starts_with("heapsum/") &&
      !classfile::is_of_the_runtime(place.owner->name))
    own_methods_.insert(place.method);
}

bool LawfulElements::is_checked_code(const std::string& name) const {
  return !classfile::is_of_the_runtime(name) || nests_.contains(classfile::top_level(name));
}

/// Each `equals` and each bridge tests for its own class, and is lowered whether or not an element has that class.
bool LawfulElements::may_test_element(const MethodPlace& in, const std::string& of) const {
  return is_on_ && (of == kObject || of == kNaturalOrder) && is_checked_code(in.owner->name) &&
         (in.method->name == entry_->name ||
          (in.method->name != "equals" && !in.method->flags.is_bridge()));
}

void LawfulElements::note_choice(const MethodPlace& in, const std::string& of,
                                 const std::string& type) {
  are_told_apart_ |= may_test_element(in, of) && type != kObject && type != kNaturalOrder &&
                     !models::is_lawful(in.owner->name);
}

void LawfulElements::note_test(const MethodPlace& in, const std::string& of,
                               const std::string& type) {
  if (!may_test_element(in, of)) return;
  stubs_.may_be_given(type);
  admitted_.insert(type);
}

void LawfulElements::admit_declared(const Klass& k) {
  admitted_.merge(classes_in_brackets(*k.file));
  for (const classfile::Field& f : k.file->fields) {
    if (fields_.known(k.name, std::string(f.name)).empty()) continue;
    admitted_.merge(classes_in_brackets(f));
    if (f.type.class_name == kObject || classfile::is_of_the_runtime(f.type.class_name))
      admit_stored({k.name, &f});
  }
}

/// The stores of a generic class count for its clients, of which it is one. Of an array or a container of the JDK, only the
/// program's own objects are contents for sure.
void LawfulElements::admit_stored(const assumptions::FieldName& field) {
  const classfile::FieldType& type = field.field->type;
  const auto admit = [&](const assumptions::InputTypes& types) {
    for (const std::string& name : types.stored) {
      stores_arrays_ |= type.class_name == kObject && !type.is_array() && name.starts_with('[');
      if (type.class_name == kObject ||
          !(name.starts_with('[') || classfile::is_of_the_runtime(name)))
        admitted_.insert(name);
    }
  };
  const assumptions::InputClasses& all = facts_.inputs_of(field, {});
  admit(all.always);
  for (const auto& [client, types] : all.for_client)
    if (nests_.contains(client) || classes_.has(client)) admit(types);
}

void LawfulElements::settle() {
  if (!is_on_) return;
  for (const std::string& name : classes_.order())
    if (is_generic_ && !classfile::is_of_the_runtime(name) && !classes_.klass(name).is_made())
      admit_declared(classes_.klass(name));
  // A lawful order excludes each path on which it gets an array, since an input array is not an element.
  if (orders_ && (stores_arrays_ || (!passing_arrays_.empty() &&
                                     facts_.may_order_array(own_methods_, passing_arrays_))))
    remarks_.doubts.emplace("the code may compare an array as an element of --elements lawful");
  if (!is_generic_) return;
  admitted_.erase(std::string(kObject));
  admitted_.erase(kNaturalOrder);
  const bool has_arrays =
      std::ranges::any_of(admitted_, [](const auto& type) { return type.starts_with('['); });
  if (has_arrays && classes_.has(std::string(models::kLawfulComparator.name)))
    remarks_.doubts.emplace("a comparator of --elements lawful got no arrays");
  are_alone_ = !has_arrays;
  for (const std::string& name : classes_.order()) {
    const auto is_below = [&](const std::string& type) { return hierarchy_.is_below(name, type); };
    const bool is_comparable = is_below(kNaturalOrder);
    if (std::ranges::any_of(admitted_, is_below) || implementations_.is_wanted(name) ||
        (is_comparable && !classfile::is_of_the_runtime(name))) {
      are_alone_ &= models::is_lawful(name) || classes_.klass(name).is_abstract();
      continue;
    }
    std::vector<std::string>& never_as = classes_.home(name).never_as;
    never_as.emplace_back(syntax::kObject);
    if (is_comparable) never_as.push_back(classes_.home(kNaturalOrder).name);
  }
}

void LawfulElements::separate(syntax::Program& program, const JavaNames& names) const {
  if (!are_alone_) return;
  // 0 for an element, 1 for an array of elements, and so on.
  const auto dimensions = [&](syntax::Type type) -> std::optional<int> {
    for (int n = 0; type.kind == syntax::Type::Kind::object; ++n) {
      if (!syntax::is_array(program, type.of)) {
        const auto name = names.classes.find(program[type.of].name);
        if (name == names.classes.end() ||
            (name->second != kObject && name->second != kNaturalOrder))
          break;
        return n;
      }
      type = syntax::element_type(program, type.of);
    }
    return {};
  };
  // A region does not reach into the rows of a matrix.
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    if (dimensions({syntax::Type::Kind::object, syntax::ClassId(c)}) > 1) return;
  program.regions.emplace_back("of elements");
  const auto place = [&](auto& variable) {
    if (const auto n = dimensions(variable.type.resolved))
      (n == 0 ? variable.regions.objects : variable.regions.elements) =
          static_cast<std::uint32_t>(program.regions.size());
  };
  std::ranges::for_each(program.methods[program.entry.index()].parameters, place);
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    for (syntax::Field& f : program.classes[c].fields)
      if (!f.is_gap() && !syntax::is_array(program, syntax::ClassId(c))) place(f);
}

}  // namespace heapsum::lower
