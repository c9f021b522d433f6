// SPDX-License-Identifier: Apache-2.0
// The kinds of edges, the columns of the JDK's table, and the obligations.
#include <gtest/gtest.h>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/analysis/jdk.hpp>
#include <heapsum/analysis/obligations.hpp>
#include <heapsum/classfile/class_path.hpp>

#include "java/java_programs.hpp"

namespace heapsum::testing::analysis_test {
namespace {

using analysis::Edge;
using Names = std::set<std::string>;

class Analysis : public ::testing::Test {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    compiled_.emplace("proofs-tests/java/analysis/routes/Edges.java");
    path_.emplace(classfile::ClassPath::open(compiled_->path(), jdk_home()).value());
    std::vector<std::string> classes;
    for (const auto& file : std::filesystem::directory_iterator(compiled_->path()))
      classes.push_back(file.path().stem());
    code_.emplace(hierarchy_.emplace(*path_, analysis::no_built_in), classes);
  }

  classfile::MethodPlace method(const std::string& name) {
    for (const classfile::MethodPlace& m : code_->methods())
      if (java_name(m).ends_with(name)) return m;
    throw std::invalid_argument(name);
  }

  const classfile::Field& field(const std::string& name) {
    return *std::ranges::find(hierarchy_->find("Edges").file->fields, name,
                              &classfile::Field::name);
  }

  /// Lambdas lose their numbers.
  static Names names(const std::vector<classfile::MethodPlace>& methods) {
    Names all;
    for (const classfile::MethodPlace& m : methods) {
      const std::string name = java_name(m).substr(sizeof "Edges");
      all.insert(name.starts_with("lambda$") ? name.substr(0, name.rfind('$')) : name);
    }
    return all;
  }

  Names called(const std::string& from, Edge edge) {
    return names(code_->reached_by(analysis::points_of(method(from)), {{edge}}).found);
  }

  bool is_complete(const std::string& from, const analysis::Reach& how = {}) {
    return code_->reached({method(from)}, how).is_complete;
  }

  std::optional<Compiled> compiled_;
  std::optional<classfile::ClassPath> path_;
  std::optional<classfile::Hierarchy> hierarchy_;
  std::optional<analysis::CallGraph> code_;
};

TEST_F(Analysis, EachKindOfEdgeLeadsToItsTargetsAndBack) {
  const std::vector<std::tuple<std::string, Edge, std::string>> edges{
      {"virtual", Edge::direct, "Base.on"},
      {"virtual", Edge::override, "Heir.on"},
      {"referring", Edge::lambda, "bump"},
      {"lateValue", Edge::initializer, "Late.<clinit>"},
      {"storedJob", Edge::callback, "Tick.run"},
      {"hashing", Edge::callback, "Key.hashCode"},
      {"printingAny", Edge::assumed, "Key.toString"},
      {"anyJob", Edge::assumed, "Tick.run"}};
  for (const auto& [from, edge, to] : edges) {
    EXPECT_TRUE(called(from, edge).contains(to)) << from;
    EXPECT_TRUE(names(code_->callers(method(to), {edge})).contains(from)) << from;
  }
  EXPECT_EQ(called("anyJob", Edge::callback), Names{});
  EXPECT_EQ(called("hashing", Edge::callback), Names{"Key.hashCode"});
}

TEST_F(Analysis, TheJdkCallsBackOnlyWhatItsTableAllows) {
  EXPECT_EQ(called("printingAny", Edge::assumed), (Names{"Key.hashCode", "Key.toString"}));
  for (const char* from : {"printingText", "listing", "Key.<init>", "classOf"}) {
    EXPECT_EQ(called(from, Edge::assumed), Names{}) << from;
    EXPECT_TRUE(is_complete(from)) << from;
  }
  EXPECT_FALSE(
      called("anyJob", Edge::assumed).contains("bump"));  // forEach has spent its reference
}

TEST_F(Analysis, ALimitANativeMethodUndescribedCodeOrALeftOutEdgeMakeAnAnswerIncomplete) {
  EXPECT_TRUE(is_complete("virtual"));
  EXPECT_FALSE(is_complete("virtual", {.most = 2}));
  EXPECT_FALSE(is_complete("virtual", {analysis::kAllEdges.without({Edge::override})}));
  EXPECT_FALSE(is_complete("anyJob", {analysis::kEvidentCalls}));
  EXPECT_FALSE(is_complete("leaving"));
  EXPECT_FALSE(is_complete("reflecting"));
}

TEST_F(Analysis, RapidTypeAnalysisKeepsOnlyTheOverridesOfAllocatedClasses) {
  const analysis::Reach how{.has_only_new_receivers = true};
  EXPECT_FALSE(names(code_->reached({method("virtual")}, how).found).contains("Heir.on"));
  EXPECT_TRUE(names(code_->reached({method("allocating")}, how).found).contains("Heir.on"));
}

TEST_F(Analysis, AnAssertionHasEffectsOnlyIfTheyOutliveItsCondition) {
  const auto is_pure = [&](const char* name) {
    return assertion_effects(*code_, method(name), analysis::kAllEdges).surely_not(std::identity());
  };
  EXPECT_TRUE(is_pure("assertsSize"));
  EXPECT_TRUE(is_pure("assertsOnCopy"));
  EXPECT_FALSE(is_pure("assertsAdd"));
  EXPECT_FALSE(is_pure("assertsNext"));
}

TEST_F(Analysis, TheObligationsHaveWhatCallersGetStoreAndRead) {
  Names given;
  for (const analysis::HandedOut& one : handed_out(*code_)) given.merge(names(one.methods));
  EXPECT_EQ(given,
            (Names{"lambda$wrapped", "lambda$static", "lambda$filling", "lambda$collected"}));
  EXPECT_EQ(stored_classes(*code_, field("last")), Names{"Edges$Key"});
  EXPECT_EQ(names(open_writers(*code_, {&field("count")})),
            (Names{"referring", "storedJob", "Tool.reset"}));
  EXPECT_EQ(names({reflective_reader(*code_).value()}), Names{"reflecting"});
}

TEST(JdkTable, EachColumnTellsANameFromItsNeighbour) {
  using enum analysis::JdkClass;
  using enum analysis::JdkMethod;
  const auto expect = [](auto column, const char* listed, const char* other) {
    EXPECT_TRUE(is_listed(listed, column)) << listed;
    EXPECT_FALSE(is_listed(other, column)) << other;
  };
  expect(immutable, "java/time/Instant", "java/util/Date");
  expect(immutable, "java/time/format/DateTimeFormatter",
         "java/time/format/DateTimeFormatterBuilder");
  expect(pooled, "java/lang/Long", "java/lang/Double");
  expect(plain_value, "java/lang/Double", "java/math/BigInteger");
  expect(looking, "java/util/Objects", "java/util/Collections");
  expect(closed, "java/util/TreeMap", "java/util/ServiceLoader");
  expect(collection, "java/util/HashMap", "java/util/IdentityHashMap");
  expect(logging, "org/slf4j/Logger", "org/slf4j/MDC");
  expect(likely_changes, "incrementAndGet", "get");
  expect(adds_no_null, "iterator", "listIterator");
  expect(adds_last, "push", "addAll");
  expect(adds_key, "merge", "put");
  expect(adds_both, "putIfAbsent", "putAll");
}

}  // namespace
}  // namespace heapsum::testing::analysis_test
