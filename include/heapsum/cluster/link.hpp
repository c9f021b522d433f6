// SPDX-License-Identifier: Apache-2.0
// The transport between the ranks of a job. src/commands/mpi implements it. One thread at a time calls it.
#pragma once

#include <cstddef>
#include <optional>
#include <string>

namespace heapsum::cluster {

inline constexpr std::size_t kMostMessageBytes = std::size_t{256} << 20U;

class Link {
 public:
  struct Received {
    std::size_t from = 0;
    std::string bytes{};
  };

  Link() = default;
  Link(const Link&) = delete;
  Link& operator=(const Link&) = delete;
  virtual ~Link() = default;

  [[nodiscard]] virtual std::size_t rank() const = 0;
  [[nodiscard]] virtual std::size_t ranks() const = 0;
  /// Counts the ranks that share this one's memory, itself included.
  [[nodiscard]] virtual std::size_t ranks_on_node() const = 0;

  /// Does not wait. Messages from one rank to another keep their order.
  virtual void send(std::size_t to, std::string bytes) = 0;
  /// Returns the number of bytes that `send` has taken and that are still under way.
  virtual std::size_t unsent() = 0;
  /// Does not wait. A message of more than kMostMessageBytes ends the job.
  virtual std::optional<Received> receive() = 0;
  /// All ranks call it, and get the bytes of rank 0.
  virtual void broadcast(std::string& bytes) = 0;
  /// Prints the error, and ends all ranks.
  [[noreturn]] virtual void abort(const std::string& why) = 0;
};

}  // namespace heapsum::cluster
