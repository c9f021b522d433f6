// SPDX-License-Identifier: Apache-2.0
// Sends and receives checked messages over a link. Any thread may call it. A message that is not sound ends the job.
#pragma once

#include <chrono>
#include <mutex>
#include <optional>
#include <string>

#include <heapsum/cluster/link.hpp>
#include <heapsum/cluster/message.hpp>

namespace heapsum::cluster {

class Post {
 public:
  struct Letter {
    std::size_t from;
    Message message;
  };

  explicit Post(Link& link) : link_(link) {}

  void send(std::size_t to, const Message& message);
  void send_to_helpers(const Message& message);
  /// All ranks call it, and get the message of rank 0.
  Message broadcast(const Message& message);
  /// Sleeps for a moment if nothing has come, because a blocking receive of MPI would keep a core busy. One thread calls it.
  std::optional<Letter> poll();
  /// Waits until at most so many bytes are under way.
  void drain(std::size_t bytes);
  [[noreturn]] void reject(std::size_t from, const std::string& why);

 private:
  std::string checked_bytes(const Message& message);
  Message checked_message(std::size_t from, const std::string& bytes);

  Link& link_;
  std::recursive_mutex mutex_{};
  std::chrono::microseconds nap_{};
};

}  // namespace heapsum::cluster
