// SPDX-License-Identifier: Apache-2.0
// The worker threads of one rank. They take orders and answer with messages, on rank 0 as on a helper.
#pragma once

#include <atomic>
#include <condition_variable>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include <heapsum/cluster/message.hpp>
#include <heapsum/cluster/pool.hpp>

namespace heapsum::cluster {

class Crew {
 public:
  using Answer = std::function<void(Message)>;

  /// Starts as many of the threads as the system allows.
  Crew(std::size_t threads, MakeHandler make, Answer answer);
  Crew(const Crew&) = delete;
  Crew& operator=(const Crew&) = delete;
  ~Crew() { close(); }

  [[nodiscard]] std::size_t started() const { return threads_.size(); }
  /// Stands in for a thread that could not be started, until `close`.
  void work(std::size_t thread);
  /// Takes Take, Split and Stop. Returns false for other messages, and for an order that does not fit.
  bool obey(Message order);
  /// Stops the threads without waiting for them.
  void close();

 private:
  class Member : public Channel {
   public:
    Member(Crew& of, std::uint32_t number) : crew(of), thread(number) {}
    [[nodiscard]] bool is_wanted() const override { return wanted.load(std::memory_order_relaxed); }
    [[nodiscard]] bool is_stopped() const override {
      return crew.is_stopped_.load(std::memory_order_relaxed);
    }
    void give(Unit part) override;
    void report(Report report) override;

    Crew& crew;
    std::uint32_t thread;
    std::atomic<bool> wanted = false;
    std::optional<Unit> unit{};
    std::condition_variable changed{};
  };

  std::optional<Unit> next_unit(Member& member);

  MakeHandler make_;
  Answer answer_;
  std::atomic<bool> is_stopped_ = false;
  std::mutex mutex_{};  // for the members' units, and is_closed_
  bool is_closed_ = false;
  std::deque<Member> members_{};
  std::vector<std::jthread> threads_{};
};

}  // namespace heapsum::cluster
