// SPDX-License-Identifier: Apache-2.0
// Collections of java.util in a test, by their public methods.
#include <fmt/format.h>

#include "contents.hpp"
#include "java/java_outcome.hpp"

namespace heapsum::testgen {

bool JavaInput::is_collection(const Object& o) const {
  return contents_of(scene_, input_, o).has_value();
}

void JavaInput::meet_contents(const Object& o) {
  const java::Collection all = *contents_of(scene_, input_, o);
  meet(all.comparator, "");
  for (const java::Value& v : all.elements)
    meet(v, all.kind == java::Layout::Kind::map ? "key" : "element");
  for (const java::Value& v : all.values) meet(v, "value");
}

bool JavaInput::make_collection(std::size_t object, const std::string& of) {
  const java::Collection all = *contents_of(scene_, input_, input_.objects[object]);
  if (!is_made(all.kind == java::Layout::Kind::optional ? all.elements[0] : all.comparator))
    return false;
  if (all.kind == java::Layout::Kind::optional) {
    declare(object, scene_.type(of),
            fmt::format("java.util.Optional.ofNullable({})",
                        expression(all.elements[0], scene_.type_of("java/lang/Object"))));
    return true;
  }
  const std::string arguments =
      !is_default(all.comparator)
          ? expression(all.comparator, scene_.type_of("java/util/Comparator"))
      : all.bins > 0 ? fmt::format("{}, {}f", all.bins, all.size)
      : all.is_in_access_order && all.kind == java::Layout::Kind::map ? "16, 0.75f, true"
                                                                      : "";
  declare(object, scene_.type(of), fmt::format("new {}({})", scene_.type(of), arguments));
  return true;
}

/// After all other objects have their fields, on which a hash code or an order may depend; inner collections first.
void JavaInput::fill_collections() {
  const classfile::FieldType& any = scene_.type_of("java/lang/Object");
  for (auto at = order_.rbegin(); at != order_.rend(); ++at) {
    const auto all = contents_of(scene_, input_, input_.objects[*at]);
    for (std::size_t i = 0; all && i < all->size; ++i) {
      const auto text = [&](const std::vector<java::Value>& of) {
        return i < of.size() ? expression(of[i], any) : fmt::format("\"unread {}\"", i + 1);
      };
      lines_.push_back(all->kind == java::Layout::Kind::map
                           ? fmt::format("{}.put({}, {});", variables_.at(*at), text(all->elements),
                                         text(all->values))
                           : fmt::format("{}.add({});", variables_.at(*at), text(all->elements)));
    }
  }
}

/// False: it is no collection.
bool JavaOutcome::contents(const Object& after, const std::string& variable) {
  const auto all = contents_of(scene_, after_, after);
  if (!all) return false;
  const classfile::FieldType& any = scene_.type_of("java/lang/Object");
  if (all->kind == java::Layout::Kind::optional)
    return expect(variable + ".orElse(null)", any, all->elements[0]), true;
  say(fmt::format("assertEquals({}, {}.size());", all->size, variable));
  if (all->elements.size() < all->size || (!java::layout_of(after.of)->has_order && all->size > 1))
    return true;
  for (std::size_t i = 0; i < all->size; ++i) {
    expect(fmt::format("{}{}.toArray()[{}]", variable,
                       all->kind == java::Layout::Kind::map ? ".keySet()" : "", i),
           any, all->elements[i]);
    if (all->kind == java::Layout::Kind::map)
      expect(fmt::format("{}.values().toArray()[{}]", variable, i), any, all->values[i]);
  }
  return true;
}

}  // namespace heapsum::testgen
