// SPDX-License-Identifier: Apache-2.0
// A JVM judges the input classes: each object that is live after seeded calls, and that a method may read, has an input class or
// a doubt in the method's lowered program. Nothing is explored.
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <map>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/lower/demand.hpp>
#include <heapsum/projects/targets.hpp>

#include "java/java_tests.hpp"
#include "storing_classes.hpp"

namespace heapsum::testing::live_objects_test {
namespace {

namespace fs = std::filesystem;
using classfile::Opcode;
using Names = std::set<std::string>;

// Less code gives fewer classes by chance, and is lowered sooner.
constexpr std::size_t kInstructions = 300;

/// A line of LiveObjects.java.
struct Live {
  std::string root;
  Names steps;
  std::string type, of;
  Names supertypes;
};

std::map<std::string, std::vector<Live>> by_subject(const std::string& output) {
  const auto names = [](const std::string& text) {
    std::istringstream words(text);
    return Names(std::istream_iterator<std::string>(words), {});
  };
  std::map<std::string, std::vector<Live>> all;
  for (const std::string& line : lines_of(output)) {
    std::istringstream in(line);
    std::vector<std::string> cells(6);
    for (std::string& cell : cells) std::getline(in, cell, '\t');
    all[cells[0]].push_back({cells[1], names(cells[2]), cells[3], cells[4], names(cells[5])});
  }
  return all;
}

programs::Target target_of(lower::Lowered lowered) {
  programs::Target target{.program = std::move(lowered.program)};
  as_java(target).names = std::move(lowered.names);
  return target;
}

class LoweredMethod {
 public:
  LoweredMethod(classfile::ClassPath& classes, lower::Lowered lowered)
      : names_(lowered.names),
        target_(target_of(std::move(lowered))),
        doubts_(fmt::to_string(fmt::join(target_.front_end()->missing_inputs(), "\n"))) {
    for (const auto& [written, name] : names_.classes)
      if (const auto file = classes.find(name); file && file.value() != nullptr)
        for (const classfile::Method& m : file.value()->methods)
          if (names_.reached.contains(&m) && m.code)
            note_reads(*file.value(), m.code->instructions);
    for (const auto& [written, field] : names_.fields)
      if (classfile::is_of_the_runtime(field.owner) || read_names_.contains(field.name))
        steps_.insert(field.owner + "." + field.name);
  }

  [[nodiscard]] bool may_read(const Live& live) const {
    const bool has_root = live.root == "static" ||
                          (live.root == "this" && !names_.entry_is_static) ||
                          live.root == names_.entry_method + names_.entry_descriptor;
    return has_root && std::ranges::includes(steps_, live.steps);
  }

  [[nodiscard]] bool has_class(const Live& live) const {
    // Without its interface, a lambda does what a plain object does.
    if (live.of.ends_with("-lambda") && std::ranges::count_if(live.supertypes, [&](const auto& t) {
                                          return find(t) != nullptr;
                                        }) == 1)
      return true;
    const syntax::Class* type = find(live.type);
    return is_built(live) ||
           (type != nullptr && std::ranges::any_of(type->concrete, [&](syntax::ClassId c) {
              const auto name = names_.classes.find(target_.program[c].name);
              return name != names_.classes.end() && stands_for(name->second, live);
            }));
  }

  /// A doubt counts only if it names a field that leads to the object.
  [[nodiscard]] bool has_doubt(const Live& live) const {
    return std::ranges::any_of(live.steps, [&](const std::string& step) {
      const std::size_t dot = step.find('.');
      return dot != std::string::npos && doubts_.contains(step.substr(dot) + " ");
    });
  }

 private:
  void note_reads(const classfile::ClassFile& file, const auto& code) {
    const Names of_keys{"<init>", "clear", "containsKey", "isEmpty", "keySet", "size"};
    const std::set ignoring{Opcode::pop, Opcode::ifnull, Opcode::ifnonnull};
    for (std::size_t n = 0; n + 1 < code.size(); ++n) {
      if (code[n].opcode == Opcode::getfield || code[n].opcode == Opcode::getstatic)
        read_names_.emplace(field_of(file, code[n]).name);
      if (!is_call(code[n].opcode)) continue;
      const classfile::MethodRef& ref = classfile::called(file, code[n]);
      if (ref.owner.name.ends_with("Map") && !of_keys.contains(std::string(ref.name)) &&
          !ignoring.contains(code[n + 1].opcode))
        steps_.insert("values");
    }
  }

  [[nodiscard]] const syntax::Class* find(const std::string& name) const {
    for (const syntax::Class& c : target_.program.classes)
      if (const auto java = names_.classes.find(c.name);
          java != names_.classes.end() && java->second == name)
        return &c;
    return nullptr;
  }

  /// A call on a stub is a doubt, and one on an opaque class is unsupported.
  [[nodiscard]] bool stands_for(const std::string& name, const Live& live) const {
    if (const auto stub = std::ranges::find(names_.stubs, name, &lower::JavaNames::Stub::name);
        stub != names_.stubs.end())
      return live.supertypes.contains(stub->of);
    const auto lambda = names_.lambda_classes.find(name);
    if (lambda == names_.lambda_classes.end() || live.of != "own-lambda") return name == live.of;
    return std::ranges::any_of(live.supertypes, [&](const std::string& type) {
      return lambda->second.site.ends_with(")L" + type + ";");
    });
  }

  /// The program creates such an object when it reads the field.
  [[nodiscard]] bool is_built(const Live& live) const {
    if (live.of == "own-lambda")
      return std::ranges::any_of(names_.lambdas, [&](const auto& lambda) {
        return live.steps.contains(lambda.field.owner + "." + lambda.field.name);
      });
    if (!live.of.starts_with("java/util/Collections$Unmodifiable") &&
        !live.of.starts_with("java/util/ImmutableCollections$"))
      return false;
    return std::ranges::any_of(live.steps, [&](const std::string& step) {
      const syntax::Class* owner = find(step.substr(0, step.find('.')));
      return owner != nullptr && std::ranges::any_of(owner->fields, [&](const syntax::Field& f) {
               return f.name.starts_with("is-view-" + step.substr(step.find('.') + 1));
             });
    });
  }

  lower::JavaNames names_;
  programs::Target target_;
  std::string doubts_;
  Names read_names_{}, steps_{};
};

class LiveObjects : public ::testing::Test {
 protected:
  void generate(unsigned count) {
    for (unsigned seed = 0; seed < count; ++seed) {
      const std::string package = fmt::format("seed{}", seed);
      add(package, "Storing", storing_classes::source(package, seed));
    }
  }

  /// Each file gets a package, so that one javac compiles all.
  void add_corpus(const std::string& name) {
    for (const auto& file : fs::recursive_directory_iterator(root() / "proofs-tests/java" / name)) {
      if (file.path().extension() != ".java") continue;
      const std::string stem = file.path().stem(),
                        package = file.path().parent_path().filename().string() + stem;
      add(package, stem, fmt::format("package {};{}", package, content(file.path())));
    }
  }

  void judge() {
    const ToolRun run = shell(fmt::format(
        "{0} -g -nowarn -proc:none -d {2} {2}/*/*.java proofs-tests/java/input_classes/*.java && "
        "{1} -ea -Xmx256m -cp {2} LiveObjects {3}",
        jdk_tool("javac"), jdk_tool("java"), folder_.path(), fmt::join(subjects_, " ")));
    ASSERT_EQ(run.exit_code, 0) << run.err;
    auto classes = classfile::ClassPath::open(folder_.path(), jdk_home()).value();
    for (const auto& [subject, objects] : by_subject(run.out)) judge(classes, subject, objects);
    std::cout << fmt::format(
        "{} classes, {} methods: {} objects have a class, {} a doubt, {} neither\n",
        subjects_.size(), methods_, with_class_, with_doubt_, missing_.size());
    EXPECT_TRUE(missing_.empty()) << fmt::to_string(fmt::join(missing_, "\n"));
    EXPECT_GT(with_class_, 3 * subjects_.size());
    // The corpora store no views, but the generated classes do.
    EXPECT_EQ(with_doubt_ > 0, subjects_.contains("seed0/Storing"));
    EXPECT_LT(4 * with_doubt_, with_class_);  // doubting everything is no answer
  }

 private:
  void add(const std::string& package, const std::string& name, const std::string& source) {
    folder_.write(fmt::format("{}/{}.java", package, name), source);
    subjects_.insert(package + "/" + name);
  }

  void judge(classfile::ClassPath& classes, const std::string& subject,
             const std::vector<Live>& objects) {
    lower::Start start{.entry = subject + ".", .keeps_output = false, .makes_stubs = true};
    for (const auto& file : fs::directory_iterator(fs::path(folder_.path(subject)).parent_path()))
      if (file.path().extension() == ".class")
        start.beside.push_back(fs::path(subject).replace_filename(file.path().stem()));
    std::ranges::sort(start.beside);
    const auto facts = lower::facts_for(classes, start, {});
    start.facts = facts.get();
    for (const classfile::Method& m : classes.find(subject).value()->methods) {
      if (!m.code || m.flags.is_private() || m.flags.is_synthetic() || m.name.starts_with('<') ||
          (subject.ends_with("/Storing") && m.name != "use" && m.name != "peek"))
        continue;
      start.entry = fmt::format("{}.{}{}", subject, m.name, m.descriptor);
      auto made = lower::lower_on_demand(classes, start, {.extent = {kInstructions}});
      ASSERT_TRUE(made) << made.error();
      judge(start.entry, LoweredMethod(classes, std::move(made).value().lowered), objects);
    }
  }

  void judge(const std::string& entry, const LoweredMethod& method,
             const std::vector<Live>& objects) {
    ++methods_;
    for (const Live& live : objects) {
      if (!method.may_read(live)) continue;
      if (method.has_class(live))
        ++with_class_;
      else if (method.has_doubt(live))
        ++with_doubt_;
      else
        missing_.insert(
            fmt::format("{}: {} as {} behind {}", entry, live.of, live.type, live.steps));
    }
  }

  ScratchFolder folder_;
  Names subjects_{}, missing_{};
  std::size_t methods_ = 0, with_class_ = 0, with_doubt_ = 0;
};

TEST_F(LiveObjects, OfASampleHaveAnInputClassOrADoubt) {
  HS_NEEDS_JDK();
  generate(30);
  add_corpus("collection/business");
  judge();
}

TEST_F(LiveObjects, OfGeneratedClassesHaveAnInputClassOrADoubt) {
  HS_NEEDS_JDK();
  generate(300);
  judge();
}

TEST_F(LiveObjects, OfTheCorporaHaveAnInputClassOrADoubt) {
  HS_NEEDS_JDK();
  for (const char* name : {"collection", "kinds", "loops", "strings", "prover/correct"})
    add_corpus(name);
  judge();
}

}  // namespace
}  // namespace heapsum::testing::live_objects_test
