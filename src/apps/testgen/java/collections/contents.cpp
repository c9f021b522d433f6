// SPDX-License-Identifier: Apache-2.0
#include "contents.hpp"

#include <algorithm>

#include "java/java_input.hpp"

namespace heapsum::testgen {

namespace {

constexpr std::size_t kLargest = 32;

class ContentsReader {
 public:
  ContentsReader(const JavaScene& scene, const semantics::InputHeap& heap)
      : scene_(scene), heap_(heap) {}

  std::optional<Contents> of(const Object& o) {
    const std::string name = name_of(o);
    if (name == "HashSet" || name == "LinkedHashSet" || name == "TreeSet") {
      const Object* inner = object(o, name == "TreeSet" ? "m" : "map");
      if (inner != nullptr && !map(*inner)) return {};
      all_.values.clear();
      all_.is_map = false;
      all_.has_order &= name != "HashSet";
    } else if (name == "Optional") {
      all_.is_optional = true;
      all_.elements = {reference(o, "value")};
      return all_;
    } else if (!map(o) && !sequence(o)) {
      return {};
    }
    if (all_.size > kLargest || all_.elements.size() > all_.size) return {};
    if (is_exact() && (name.starts_with("Tree") || name == "PriorityQueue") && !can_be_ordered())
      return {};
    return all_;
  }

 private:
  [[nodiscard]] bool is_exact() const { return scene_.collections == Collections::by_exact_calls; }
  /// A stub has answers for the call only, and what the path has not read has no order.
  [[nodiscard]] bool can_be_ordered() const {
    const auto is_stub = [&](const InputValue& v) {
      return object(v) != nullptr && scene_.stub_of(*object(v)) != nullptr;
    };
    return all_.elements.size() == all_.size && !is_stub(all_.comparator) &&
           std::ranges::none_of(all_.elements, is_stub);
  }
  [[nodiscard]] std::string name_of(const Object& o) const {
    constexpr std::string_view kPackage = "java/util/";
    const std::string name = scene_.class_name(o).value_or("");
    return name.starts_with(kPackage) ? name.substr(kPackage.size()) : "";
  }
  [[nodiscard]] InputValue reference(const Object& o, std::string_view field) const {
    return scene_.value(o, field).value_or(semantics::NullValue{});
  }
  [[nodiscard]] const Object* object(const InputValue& v) const {
    return object_of(v) == nullptr ? nullptr : &heap_.objects[object_of(v)->index()];
  }
  [[nodiscard]] const Object* object(const Object& o, std::string_view field) const {
    return object(reference(o, field));
  }
  [[nodiscard]] std::size_t number(const Object& o, std::string_view field) const {
    return static_cast<std::size_t>(
        std::get<std::int64_t>(scene_.value(o, field).value_or(std::int64_t{0})));
  }
  [[nodiscard]] std::vector<InputValue> array(const Object& o, std::string_view field) const {
    const Object* a = object(o, field);
    return a == nullptr ? std::vector<InputValue>{}
                        : std::vector(a->fields.begin() + 1, a->fields.end());
  }

  bool sequence(const Object& o) {
    const std::string name = name_of(o);
    const bool is_vector = name == "Vector" || name == "Stack";
    if (name == "ArrayDeque") return ring(o), true;
    if (!is_vector && name != "ArrayList" && name != "PriorityQueue" && name != "LinkedList")
      return false;
    all_.size = number(o, is_vector ? "elementCount" : "size");
    if (name == "LinkedList") return chain(object(o, "first"), "next"), true;
    all_.has_order = name != "PriorityQueue";
    all_.comparator = reference(o, "comparator");
    all_.elements = array(o, all_.has_order ? "elementData" : "queue");
    all_.elements.resize(std::min(all_.size, all_.elements.size()));
    return true;
  }

  void ring(const Object& o) {
    const std::vector<InputValue> slots = array(o, "elements");
    const std::size_t head = number(o, "head");
    all_.size = slots.empty() ? 0 : (number(o, "tail") + slots.size() - head) % slots.size();
    for (std::size_t i = 0; i < all_.size; ++i)
      if (const InputValue& v = slots[(head + i) % slots.size()]; !is_default(v))
        all_.elements.push_back(v);
  }

  bool map(const Object& o) {
    const std::string name = name_of(o);
    all_.is_map = name == "HashMap" || name == "LinkedHashMap" || name == "TreeMap";
    if (!all_.is_map) return false;
    all_.size = number(o, "size");
    all_.comparator = reference(o, "comparator");
    all_.is_in_order_of_use = !is_default(reference(o, "accessOrder"));
    all_.has_order = name != "HashMap";
    if (is_exact() && name == "HashMap" && all_.size > 1) all_.bins = array(o, "table").size();
    tree(object(o, "root"));
    chain(object(o, "head"), "after");
    if (!all_.has_order)
      for (const InputValue& bin : array(o, "table")) chain(object(bin), "next");
    return true;
  }

  /// With --raw-library nodes may go round.
  bool meets(const Object* node) { return node != nullptr && ++met_ <= kLargest + 1; }
  void add(const Object& node) {
    all_.elements.push_back(reference(node, all_.is_map ? "key" : "item"));
    if (all_.is_map) all_.values.push_back(reference(node, "value"));
  }
  void chain(const Object* node, std::string_view next) {
    for (; meets(node); node = object(*node, next)) add(*node);
  }
  void tree(const Object* node) {
    if (!meets(node)) return;
    tree(object(*node, "left"));
    add(*node);
    tree(object(*node, "right"));
  }

  const JavaScene& scene_;
  const semantics::InputHeap& heap_;
  Contents all_{};
  std::size_t met_ = 0;  // nodes
};

}  // namespace

std::optional<Contents> contents_of(const JavaScene& scene, const semantics::InputHeap& heap,
                                    const Object& o) {
  if (scene.collections == Collections::by_fields ||
      classfile::is_of_the_runtime(scene.names.entry_owner))
    return {};
  return ContentsReader(scene, heap).of(o);
}

}  // namespace heapsum::testgen
