// SPDX-License-Identifier: Apache-2.0
// The messages between rank 0, which runs the command, and the other ranks, its helpers. src/core/cluster/README.md has their order.
// On the wire, a message is a version, a CRC-32 and its encoding.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <variant>

#include <heapsum/base/result.hpp>
#include <heapsum/cluster/unit.hpp>

namespace heapsum::cluster {

inline constexpr std::uint32_t kMessageVersion = 1;

namespace message {

struct Hello {
  std::string build{}, jdk{}, options{};
};
/// Broadcasts of FilePart follow.
struct Start {
  std::string folder{};                        // the working directory
  std::map<std::string, std::string> notes{};  // see Job::share
  double elapsed_seconds = 0;
};
/// The last one has no path.
struct FilePart {
  std::string path{}, bytes{};
};
struct Ready {
  std::uint32_t threads = 0;
};
struct Failed {
  std::string why{};
  bool is_memory = false;
};
struct Take {
  std::uint32_t thread = 0;
  Unit unit{};
};
struct Split {
  std::uint32_t thread = 0;
};
struct Gave {
  std::uint32_t thread = 0;
  Unit unit{};
};
struct Reported {
  std::uint32_t thread = 0;
  Report report{};
};
struct Done {
  std::uint32_t thread = 0;
  Finish finish{};
};
struct Stop {};
struct Interrupt {
  std::uint8_t signal = 0;
};
/// The last message in both directions.
struct End {};

}  // namespace message

using Message =
    std::variant<message::Hello, message::Start, message::FilePart, message::Ready, message::Failed,
                 message::Take, message::Split, message::Gave, message::Reported, message::Done,
                 message::Stop, message::Interrupt, message::End>;

/// Both fail with the end of a sentence about the message.
Result<std::string, std::string> bytes_of(const Message& message);
Result<Message, std::string> message_in(std::string_view bytes);

}  // namespace heapsum::cluster
