// SPDX-License-Identifier: Apache-2.0
// Rank 0's side of a pool. It tells the scheduler what the workers say, and sends them its orders.
#pragma once

#include <condition_variable>
#include <exception>
#include <map>
#include <mutex>
#include <optional>
#include <thread>
#include <vector>

#include <heapsum/cluster/pool.hpp>

#include "crew.hpp"
#include "post.hpp"

namespace heapsum::cluster {

class Coordinator {
 public:
  struct Setup {
    std::size_t threads = 1;  // on each rank
    Splitting splitting = Splitting::never;
    MakeHandler make{};
    Checkpoint* checkpoint = nullptr;
    Post* post = nullptr;                          // null: there are no helpers
    std::map<std::size_t, std::size_t> helpers{};  // by rank, the threads that it has started
    std::function<void()> spread_interrupt{};
    std::function<void(int)> interrupt{};
  };

  explicit Coordinator(Setup setup);

  [[nodiscard]] std::size_t workers() const { return workers_; }
  std::size_t run(const Unit& root, const Pool::Observer& observer);
  std::optional<std::string> call(const std::function<std::string()>& request,
                                  const std::function<void()>& here);
  [[nodiscard]] std::vector<RankStats> stats();

 private:
  /// A thread in `call`.
  struct Caller {
    std::optional<std::size_t> worker{};
    std::optional<std::string> reply{};
    std::condition_variable changed{};
  };
  struct Seat {
    Clock::time_point busy_since{};
    Caller* caller = nullptr;
  };

  void listen(const std::stop_token& stop);
  /// Returns false if the message does not fit. It takes the lock, which the methods after it require.
  bool hear(std::size_t rank, Message message);
  void join(std::size_t rank, std::size_t threads);
  void take(std::size_t worker, const Report& report);
  void release(std::size_t worker, Finish finish);
  void dispatch();
  void tell(std::size_t rank, Message order);
  void stop();
  void fail(std::exception_ptr failure);
  [[nodiscard]] bool is_over() const { return failure_ || scheduler_.is_done(); }

  Setup setup_;
  Clock::time_point begin_ = Clock::now();
  std::mutex mutex_{};
  std::condition_variable ended_{};
  Scheduler scheduler_;
  std::size_t workers_ = 0;
  std::vector<Seat> seats_;  // by worker
  std::vector<RankStats> stats_;
  std::vector<std::size_t> threads_of_;  // by rank
  UnitId next_unit_ = 0;
  std::map<UnitId, Unit> units_{};
  std::map<UnitId, Caller*> callers_{};
  const Pool::Observer* observer_ = nullptr;
  bool is_stopped_ = false;
  std::exception_ptr failure_{};
  Crew* crew_ = nullptr;  // during `run`
  std::jthread listener_{};
};

}  // namespace heapsum::cluster
