// SPDX-License-Identifier: Apache-2.0
#include "junit.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/java/junit.hpp>
#include <heapsum/jvm/replay.hpp>

#include "calls/call_tests.hpp"
#include "java_test.hpp"

namespace heapsum::testgen {

namespace {

constexpr std::size_t kComment = 95;  // columns of text

std::string simple_name(const std::string& internal) {
  std::string name = internal.substr(internal.rfind('/') + 1);
  std::ranges::replace(name, '$', '_');
  return name;
}

/// Gives the helper class this name throughout its source.
std::string renamed(std::string source, const std::string& name) {
  constexpr std::string_view kUsual = "Reflection";
  for (auto at = source.find(kUsual); at != std::string::npos;
       at = source.find(kUsual, at + name.size()))
    source.replace(at, kUsual.size(), name);
  return source;
}

/// The classes whose static fields the program writes, in order.
std::set<std::string> with_statics(const JavaMethod& m, JavaView& view) {
  std::set<std::string> all;
  for (const syntax::Expr& e : m.program->exprs) {
    const auto* write = std::get_if<syntax::WriteField>(&e.node);
    if (write == nullptr || !write->of_class) continue;
    const auto at = m.names->fields.find({write->variable, write->field});
    if (at == m.names->fields.end()) continue;
    const classfile::Field* field = view.field(at->second);
    if (field != nullptr && !field->flags.is_final() && !field->flags.is_synthetic() &&
        package_of(at->second.owner) == package_of(m.names->entry_owner))
      all.insert(at->second.owner);
  }
  return all;
}

class ClassWriter {
 public:
  ClassWriter(classfile::ClassPath& classes, const std::string& subject, const Settings& settings,
              const CallTests* calls)
      : view_(classes, package_of(subject)), subject_(subject), settings_(settings), calls_(calls) {
    is_test_imported_ = view_.file(folder() + "Test") == nullptr;
  }

  JavaTests all(const std::vector<JavaMethod>& methods) {
    JavaTests tests;
    if (calls_ != nullptr)
      for (const CallTest& t : calls_->tests)
        files_[t.is_defect ? Kind::defects : Kind::returning].tests.push_back(t.source);
    for (const JavaMethod& m : methods)
      for (const Test& t : m.tests) add(m, t, tests);
    for (const auto& [kind, content] : files_) tests.files.push_back(file(methods, kind, content));
    if (uses_reflection_)
      tests.files.push_back({folder() + view_.helper() + ".java", helper(), {}});
    return tests;
  }

 private:
  enum class Kind : std::uint8_t { returning, defects, forged };
  using Stubs = std::map<std::string, Stub>;  // by their name in the file
  struct Content {
    std::vector<java::TestMethod> tests{};
    Stubs stubs{};
  };

  [[nodiscard]] std::string folder() const {
    const std::string package = package_of(subject_);
    return package.empty() ? "" : package + "/";
  }
  std::string helper() {
    const std::string source = renamed(std::string(jvm::reflection_source()), view_.helper());
    return "// Made by heapsum testgen.\n" + java::package_lines(subject_) + source;
  }

  SourceFile file(const std::vector<JavaMethod>& methods, Kind kind, const Content& content) {
    java::TestClass source = head(kind);
    source.tests = content.tests;
    source.before = fmt::format("\n{}{}", with_assertions(),
                                calls_ == nullptr || kind == Kind::forged ? before(methods) : "");
    for (const auto& [stub_name, stub] : content.stubs) source.after += stub_class(stub, view_);
    SourceFile file{source.name + ".java", java::source_of(source), {}};
    for (const java::TestMethod& test : source.tests) file.tests.push_back(test.name);
    return file;
  }

  void add(const JavaMethod& m, const Test& t, JavaTests& into) {
    JavaScene scene(*m.names, view_);
    scene.collections = t.collections;
    scene.is_defect = t.is_defect();
    const std::string name = method_name(m, t);
    const auto lines = test_lines(scene, *m.target, t, settings_);
    Kind kind = t.is_defect() ? Kind::defects : Kind::returning;
    // Only reflection restores static fields.
    if (calls_ != nullptr && (scene.uses_reflection || !with_statics(m, view_).empty()))
      kind = Kind::forged;
    const std::string wrong = lines ? with_stubs(scene, files_[kind].stubs) : lines.error();
    if (!wrong.empty()) {
      into.wrong.emplace(name, wrong);
      return;
    }
    uses_reflection_ = uses_reflection_ || scene.uses_reflection;
    if (kind == Kind::forged) into.forged.insert(name);
    files_[kind].tests.push_back(
        {name, calls_ == nullptr ? comment(t) : std::vector<std::string>(), lines.value()});
  }

  /// The file has the stubs of the scene too; or why it cannot.
  static std::string with_stubs(const JavaScene& scene, Stubs& stubs) {
    for (const auto& [name, stub] : scene.stubs)
      if (const auto at = stubs.find(name); at != stubs.end() && at->second.of != stub.of)
        return fmt::format("two types have {}s", name);
    for (const auto& [name, stub] : scene.stubs) {
      const auto [at, added] = stubs.try_emplace(name, stub);
      if (!added) at->second = both(at->second, stub);
    }
    return {};
  }

  static std::vector<std::string> comment(const Test& t) {
    if (t.condition.empty()) return {"always"};
    std::vector<std::string> lines;
    for (const std::string& conjunct : t.condition) {
      if (lines.empty()) {
        lines.push_back("when " + conjunct);
      } else if (lines.back().size() + 2 + conjunct.size() > kComment) {
        lines.back() += ",";
        lines.push_back("     " + conjunct);
      } else {
        lines.back() += ", " + conjunct;
      }
    }
    return lines;
  }

  [[nodiscard]] const char* what_there_are(Kind kind) const {
    if (kind == Kind::forged)
      return "no calls were found for these inputs, so they may be impossible";
    if (calls_ != nullptr) return "the tests record what the class does today";
    switch (settings_.inputs) {
      case Inputs::of_paths: break;
      case Inputs::drawn: return "one test for each input that was drawn";
      case Inputs::enumerated: return "one test for each valid structure";
    }
    return "one test for each path through a method";
  }

  /// The defects of Part and the tests of a class PartDefect would have one name, so the former get an underscore.
  /// The tests of equiv join a project that may have a PartTest.
  std::string test_name(Kind kind) {
    const std::string stem =
        folder() + simple_name(subject_) + (settings_.oracle == Oracle::state ? "Equiv" : "");
    if (kind == Kind::returning) return stem + "Test";
    const std::string part = kind == Kind::forged ? "Reflection" : "Defect";
    return fmt::format("{}{}{}Test", stem, view_.file(stem + part) == nullptr ? "" : "_", part);
  }

  java::TestClass head(Kind kind) {
    const bool defects = kind == Kind::defects;
    const bool is_four = settings_.junit == JUnit::four;
    const std::string what =
        !defects ? what_there_are(kind)
        : settings_.defects == Expected::exception
            ? "each test throws, by a defect or on purpose, and passes while it does"
            : "each test throws, by a defect or on purpose, and fails while it does";
    using Imports = java::TestClass::Imports;
    return {.name = test_name(kind),
            .comment = fmt::format("Made by heapsum testgen for {}: {}.",
                                   classfile::java_name(subject_), what),
            .version = is_four ? java::JUnit::four : java::JUnit::five,
            .imports = is_test_imported_ ? Imports::assertions_and_test : Imports::assertions,
            .is_public = is_four,
            .annotation = calls_ == nullptr
                              ? ""
                              : R"(@SuppressWarnings({"rawtypes", "unchecked", "deprecation"}))"};
  }

  /// Without them no test of a contract could fail.
  [[nodiscard]] const char* with_assertions() const {
    if (settings_.oracle != Oracle::contract) return "";
    return "  // m$contract calls m and asserts its contract. The folder woven has these methods, "
           "and comes first on the\n"
           "  // class path. heapsum weave writes it again after a change to the code.\n"
           "  static {\n    boolean enabled = false;\n    assert enabled = true;\n"
           "    if (!enabled) throw new IllegalStateException(\"contracts need java -ea\");\n  }\n";
  }

  std::string before(const std::vector<JavaMethod>& methods) {
    std::set<std::string> classes;
    for (const JavaMethod& m : methods) classes.merge(with_statics(m, view_));
    if (classes.empty()) return {};
    uses_reflection_ = true;
    JavaScene scene(*methods[0].names, view_);
    std::vector<std::string> literals;
    for (const std::string& c : classes) literals.push_back(scene.class_literal(c));
    const bool is_four = settings_.junit == JUnit::four;
    return fmt::format(
        "  @org.junit.{}\n  @org.junit.{}\n  {}void restoreStaticFields() {{\n    "
        "{}.restore({});\n  }}\n",
        is_four ? "Before" : "jupiter.api.BeforeEach", is_four ? "After" : "jupiter.api.AfterEach",
        is_four ? "public " : "", view_.helper(), fmt::join(literals, ", "));
  }

  JavaView view_;
  std::string subject_;
  const Settings& settings_;
  const CallTests* calls_;
  bool uses_reflection_ = false;
  bool is_test_imported_ = true;  // the import would hide a class Test of the package
  std::map<Kind, Content> files_{};
};

}  // namespace

std::string method_name(const JavaMethod& method, const Test& test) {
  std::string name;
  for (const char c : method.program->entry_called) name += c == '$' ? '_' : c;
  return fmt::format("{}_{}", name, test.name);
}

JavaTests write_junit(classfile::ClassPath& classes, const std::string& subject,
                      const std::vector<JavaMethod>& methods, const Settings& settings,
                      const CallTests* calls) {
  return ClassWriter(classes, subject, settings, calls).all(methods);
}

}  // namespace heapsum::testgen
