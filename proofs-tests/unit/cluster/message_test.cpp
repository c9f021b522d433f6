// SPDX-License-Identifier: Apache-2.0
// Messages are checked when they are read, and ranks that differ are refused.
#include <deque>
#include <stdexcept>

#include <gtest/gtest.h>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/cluster/message.hpp>

namespace heapsum::testing::message_test {
namespace {

namespace message = cluster::message;

struct Sample {
  std::optional<std::int64_t> number{};
  std::map<std::string, std::vector<double>> lists{};
  std::variant<bool, std::string> either{};
  bool operator==(const Sample&) const = default;
};

const Sample kSample{-5, {{"a", {0.5, -0.0}}, {std::string("\0", 1), {}}}, std::string("text")};

std::string report_bytes() {
  return cluster::bytes_of(message::Reported{3, {{{"way", 7}}, {}, "data"}}).value();
}

TEST(Codec, AValueComesBackAsItWas) {
  EXPECT_EQ(cluster::decoded<Sample>(cluster::encoded(kSample)), kSample);
}

TEST(Codec, TooFewOrTooManyBytesAreRefused) {
  const std::string bytes = cluster::encoded(kSample);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    EXPECT_THROW(cluster::decoded<Sample>(bytes.substr(0, size)), cereal::Exception) << size;
  EXPECT_THROW(cluster::decoded<Sample>(bytes + '0'), cereal::Exception);
}

TEST(Codec, ALengthIsCheckedBeforeAnythingIsAllocated) {
  EXPECT_THROW(cluster::decoded<std::vector<Sample>>(cluster::encoded(std::uint64_t{1} << 50U)),
               cereal::Exception);
  EXPECT_THROW(cluster::decoded<std::uint8_t>(cluster::encoded(256)), cereal::Exception);
}

TEST(Codec, TheFolderOfAHelpersCopyIsCutOutOfNames) {
  const std::string name = "in /copy/a.jml and /copy/b";
  EXPECT_EQ(cluster::decoded<std::string>(cluster::encoded(name, "/copy")), "in /a.jml and /b");
}

TEST(Message, AnyChangedBitIsNoticed) {
  const std::string bytes = report_bytes();
  EXPECT_EQ(std::get<message::Reported>(cluster::message_in(bytes).value()).report.data, "data");
  for (std::size_t bit = 0; bit < 8 * bytes.size(); ++bit) {
    std::string changed = bytes;
    changed[bit / 8] = static_cast<char>(changed[bit / 8] ^ (1 << (bit % 8)));
    EXPECT_FALSE(cluster::message_in(changed)) << bit;
  }
}

TEST(Message, AnotherVersionIsNamed) {
  std::string bytes = report_bytes();
  bytes[0] = 2;
  EXPECT_EQ(cluster::message_in(bytes).error(), "has version 2, and this heapsum reads version 1");
}

TEST(Message, OneBeyondTheLimitIsRefused) {
  const std::string huge(cluster::kMostMessageBytes + 1, 'x');
  EXPECT_EQ(cluster::message_in(huge).error(), "has 268435457 bytes, and the limit is 268435456");
}

/// Rank 0 of two, whose helper says what the test has prepared.
class ScriptedLink : public cluster::Link {
 public:
  explicit ScriptedLink(const message::Hello& hello)
      : script_{cluster::bytes_of(hello).value(), cluster::bytes_of(message::End{}).value()} {}

  [[nodiscard]] std::size_t rank() const override { return 0; }
  [[nodiscard]] std::size_t ranks() const override { return 2; }
  [[nodiscard]] std::size_t ranks_on_node() const override { return 1; }
  void send(std::size_t, std::string) override {}
  std::size_t unsent() override { return 0; }
  std::optional<Received> receive() override {
    Received next{1, script_.at(0)};
    script_.pop_front();
    return next;
  }
  void broadcast(std::string&) override {}
  [[noreturn]] void abort(const std::string& why) override { throw std::logic_error(why); }

 private:
  std::deque<std::string> script_;
};

std::string answer_to(const message::Hello& hello) {
  ScriptedLink link(hello);
  cluster::Job job(&link, {"1.0", "17", "run a"});
  try {
    job.greet();
  } catch (const cluster::Refusal& refusal) {
    return refusal.what();
  }
  return "welcome";
}

TEST(Greeting, ARankWithAnotherBuildOrOtherOptionsIsRefused) {
  EXPECT_EQ(answer_to({"1.0", "17", "run a"}), "welcome");
  EXPECT_EQ(
      answer_to({"1.1", "17", "run a"}),
      "heapsum: error: rank 1 has another heapsum than rank 0\n  there: 1.1\n  rank 0: 1.0\n");
  EXPECT_NE(answer_to({"1.0", "17", "run b"}).find("other options"), std::string::npos);
}

}  // namespace
}  // namespace heapsum::testing::message_test
