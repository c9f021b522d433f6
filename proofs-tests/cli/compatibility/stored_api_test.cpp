// SPDX-License-Identifier: Apache-2.0
// A program against the api.hpp of d20668d8. It uses every name of that header with its type, and must keep compiling.
#include <atomic>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <type_traits>
#include <variant>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/api.hpp>

namespace heapsum::testing::stored_api_test {
namespace {

using Strings = std::vector<std::string>;

template <typename T, typename... Members>
constexpr bool kAllAre = (std::is_same_v<T, Members> && ...);

using api::Defect, api::Error, api::Exploration, api::Judgement, api::Method, api::Path, api::Place,
    api::Request, api::Verdict;

static_assert(
    kAllAre<std::string, decltype(Error::message), decltype(Place::file), decltype(Place::text),
            decltype(Path::outcome), decltype(Path::value), decltype(Path::exception),
            decltype(Path::input), decltype(Exploration::entry), decltype(Exploration::json),
            decltype(Defect::kind), decltype(Defect::exception), decltype(Defect::entry),
            decltype(Defect::call), decltype(Defect::input), decltype(Defect::unconfirmed),
            decltype(Method::entry), decltype(Judgement::json), decltype(api::version())>);
static_assert(kAllAre<Strings, decltype(Path::when), decltype(Exploration::reasons),
                      decltype(Defect::when), decltype(Method::reasons)>);
static_assert(kAllAre<std::uint64_t, decltype(Path::number), decltype(Exploration::complete),
                      decltype(Exploration::cut), decltype(Exploration::excluded)>);
static_assert(kAllAre<std::uint32_t, decltype(Place::line), decltype(Place::column)>);
static_assert(
    kAllAre<std::vector<Defect>, decltype(Judgement::defects), decltype(Judgement::unconfirmed)>);
static_assert(kAllAre<std::optional<Place>, decltype(Path::where)>);
static_assert(kAllAre<bool, decltype(Path::is_certain)>);
static_assert(static_cast<int>(Verdict::safe) == 0 && static_cast<int>(Verdict::violation) == 1 &&
              static_cast<int>(Verdict::inconclusive) == 2);

constexpr const char* kBox =
    "(((class Box ([int n] [Box next]) ((int get ((this $ next) $ n))))) (Box get))";

/// Every member, by position.
Request request(const std::atomic<bool>& cancel) {
  return {"box.javalite",
          kBox,
          "Box.get",
          "",
          Strings{},
          "",
          "",
          "lazy",
          2U,
          3U,
          std::map<std::string, std::uint32_t>{{"Box", 2}},
          3U,
          0.0,
          100U,
          std::nullopt,
          &cancel,
          true};
}

TEST(StoredApi, ARequestKeepsItsDefaults) {
  const Request ask;
  EXPECT_EQ(ask.program + ask.entry + ask.of_class + ask.class_path + ask.jdk, "");
  EXPECT_EQ(ask.mode, "summary");
  EXPECT_EQ(ask.timeout_seconds, 60);
  EXPECT_TRUE(ask.assumed.empty() && ask.scope.empty());
  EXPECT_FALSE(ask.text || ask.k || ask.unwind || ask.max_array_length);
  EXPECT_FALSE(ask.max_paths || ask.max_memory_bytes || ask.with_inputs);
  EXPECT_EQ(ask.cancel, nullptr);
}

TEST(StoredApi, ExploreGivesPaths) {
  const std::atomic<bool> cancel = false;
  const std::variant<Exploration, Error> answer = api::explore(request(cancel));
  const auto& found = std::get<Exploration>(answer);
  EXPECT_EQ(found.entry, "Box.get");
  EXPECT_EQ(found.complete, 3U);
  std::map<std::string, int> outcomes;
  for (const Path& path : found.paths) {
    ++outcomes[path.outcome];
    EXPECT_NE(path.input, "");
  }
  EXPECT_EQ(outcomes, (std::map<std::string, int>{{"null dereference", 1}, {"returned", 2}}));
}

TEST(StoredApi, CheckGivesAVerdict) {
  const std::atomic<bool> cancel = false;
  const std::variant<Judgement, Error> answer = api::check(request(cancel));
  const auto& found = std::get<Judgement>(answer);
  EXPECT_EQ(found.verdict, Verdict::violation);
  EXPECT_EQ(found.methods.at(0).verdict, Verdict::violation);
  EXPECT_EQ(found.defects.at(0).kind, "null dereference");
  EXPECT_EQ(found.defects.at(0).where.file, "box.javalite");
}

TEST(StoredApi, ErrorsAreValues) {
  Request ask;
  ask.program = "missing.javalite";
  EXPECT_EQ(std::get<Error>(api::explore(ask)).kind, Error::Kind::program);
  ask.mode = "eager";
  EXPECT_EQ(std::get<Error>(api::check(ask)).kind, Error::Kind::request);
}

}  // namespace
}  // namespace heapsum::testing::stored_api_test
