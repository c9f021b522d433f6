// SPDX-License-Identifier: Apache-2.0
#include "recorded_results.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::testgen {

namespace {

jvm::Seen seen_in(const java::Object* object) {
  if (object == nullptr) return {jvm::Seen::kNull};
  if (const auto* box = object->as<java::Box>())
    return {classfile::descriptor_of({box->value.kind, 0, {}})[0], {box->value.bits}};
  if (const auto* text = object->as<java::String>())
    return {text->is_builder ? jvm::Seen::kText : jvm::Seen::kString, {0, text->units}};
  return {jvm::Seen::kObject};
}

jvm::Seen seen_with_text(char kind, const std::string& text) {
  return {kind, {0, {text.begin(), text.end()}}};
}

class RecordReader {
 public:
  RecordReader(const java::Object& record, const java::Heap& heap, callers::Api& api)
      : record_(record), heap_(heap), api_(api) {}

  jvm::TestRun run(const calls::Sequence& sequence) && {
    for (const drivers::JavaStatement& s : sequence.statements)
      if (s.role != drivers::Role::setup) add_result(s);
    if (at(run_.seen.size()) != nullptr && run_.seen.back().kind == jvm::Seen::kObject)
      add_iteration();
    return std::move(run_);
  }

 private:
  [[nodiscard]] const java::Object* at(std::size_t n) const {
    const auto& all = std::get<java::Array>(record_.content).elements;
    return n < all.size() ? heap_.find(all[n]) : nullptr;
  }

  [[nodiscard]] std::string latest() const { return fmt::format("@{}@", run_.seen.size() - 1); }

  jvm::Reading& add_reading(std::string expression, jvm::Seen seen) {
    return run_.readings.emplace_back(
        jvm::Reading{run_.seen.size() - 1, std::move(expression), false, std::move(seen)});
  }

  /// Only variables, fields and getters are observers of such a type, so a test may evaluate them again.
  bool is_mutable_class(const std::string& descriptor) {
    if (!descriptor.starts_with('L')) return false;
    const auto is_mutable = [](const classfile::Field& f) {
      return !f.flags.is_static() && !f.flags.is_final();
    };
    return std::ranges::any_of(
        api_.hierarchy().above_of(descriptor.substr(1, descriptor.size() - 2)),
        [&](const classfile::Klass* k) {
          return k->file != nullptr && !classfile::is_of_the_runtime(k->name) &&
                 std::ranges::any_of(k->file->fields, is_mutable);
        });
  }

  void add_result(const drivers::JavaStatement& s) {
    const java::Object* object = at(run_.seen.size());
    const auto is_holder = [&](const std::string& path) {
      return s.expression.starts_with(path + ".");
    };
    const bool is_silent = object == &record_ || std::ranges::any_of(repeated_, is_holder);
    run_.seen.push_back(is_silent ? jvm::Seen{} : seen_in(object));
    if (is_silent || s.role != drivers::Role::observer) return;
    const bool is_path = s.expression.contains('.');
    if (object == nullptr && is_path) add_reading(latest(), {jvm::Seen::kNull});
    if (object == nullptr || !is_mutable_class(s.descriptor)) return;
    const auto [first, is_new] = names_.try_emplace(object, latest());
    if (is_new) return;
    add_reading(latest(), seen_with_text(jvm::Reading::kSame, first->second));
    if (is_path) repeated_.push_back(s.expression);
  }

  /// A JVM may iterate over a hash table in another order, also inside an iterator of the program.
  void add_iteration() {
    if (std::ranges::any_of(heap_.objects, [](const java::Object& o) {
          return classfile::is_of_the_runtime(o.of) && !o.of.contains("Linked") &&
                 (o.of.contains("Map") || o.of.contains("Set") || o.of.contains("Hash"));
        }))
      return;
    add_reading("java.util.Iterator iterator_1 = " + latest(),
                seen_with_text(jvm::Reading::kDeclared, "iterator_1"));
    for (std::size_t n = run_.seen.size(); at(n) != nullptr; n += 2) {
      const jvm::Seen has_next = seen_in(at(n));
      add_reading("iterator_1.hasNext()", has_next).is_primitive = true;
      if (has_next.value.bits != 0) add_reading("iterator_1.next()", seen_in(at(n + 1)));
    }
  }

  const java::Object& record_;
  const java::Heap& heap_;
  callers::Api& api_;
  jvm::TestRun run_{};
  std::map<const java::Object*, std::string> names_{};
  std::vector<std::string> repeated_{};  // access paths to objects that have an earlier name
};

}  // namespace

jvm::TestRun results_in(const java::Object& record, const java::Heap& heap,
                        const calls::Sequence& sequence, callers::Api& api) {
  return RecordReader(record, heap, api).run(sequence);
}

}  // namespace heapsum::testgen
