// SPDX-License-Identifier: Apache-2.0
#include "coordinator.hpp"

#include <algorithm>
#include <new>
#include <stdexcept>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/match.hpp>

namespace heapsum::cluster {

namespace {

constexpr std::chrono::milliseconds kBetweenTicks{100};

std::exception_ptr exception_of(std::size_t rank, const message::Failed& failed) {
  if (failed.is_memory) return std::make_exception_ptr(std::bad_alloc());
  return std::make_exception_ptr(
      std::runtime_error(rank == 0 ? failed.why : fmt::format("rank {}: {}", rank, failed.why)));
}

}  // namespace

Coordinator::Coordinator(Setup setup)
    : setup_(std::move(setup)),
      scheduler_(setup_.splitting),
      seats_((setup_.helpers.size() + 1) * setup_.threads),
      stats_(setup_.helpers.size() + 1),
      threads_of_(stats_.size()) {
  for (const auto& [rank, threads] : setup_.helpers) join(rank, std::min(threads, setup_.threads));
  if (setup_.splitting == Splitting::never) join(0, setup_.threads);
  if (setup_.post != nullptr)
    listener_ = std::jthread([this](const std::stop_token& stop) { listen(stop); });
}

void Coordinator::join(std::size_t rank, std::size_t threads) {
  for (std::size_t thread = 0; thread < threads; ++thread)
    scheduler_.idle(rank * setup_.threads + thread);
  workers_ += threads_of_[rank] = threads;
}

void Coordinator::listen(const std::stop_token& stop) {
  try {
    while (!stop.stop_requested()) {
      setup_.spread_interrupt();
      auto letter = setup_.post->poll();
      if (letter && !hear(letter->from, std::move(letter->message)))
        setup_.post->reject(letter->from, "does not fit the state of the job");
    }
  } catch (...) {
    const std::lock_guard lock(mutex_);
    fail(std::current_exception());
  }
}

bool Coordinator::hear(std::size_t rank, Message message) {
  const std::lock_guard lock(mutex_);
  const auto from_worker = [&](std::uint32_t thread, const auto& act) {
    const std::size_t worker = rank * setup_.threads + thread;
    const bool fits = thread < setup_.threads && scheduler_.is_busy(worker);
    if (fits && !failure_) act(worker);
    return fits;
  };
  const bool fits = std::visit(match{[&](message::Gave& gave) {
                                       return from_worker(gave.thread, [&](std::size_t worker) {
                                         scheduler_.gave(worker, next_unit_, gave.unit.depth);
                                         units_.emplace(next_unit_++, std::move(gave.unit));
                                       });
                                     },
                                     [&](message::Reported& said) {
                                       return from_worker(said.thread, [&](std::size_t worker) {
                                         take(worker, said.report);
                                       });
                                     },
                                     [&](message::Done& done) {
                                       return from_worker(done.thread, [&](std::size_t worker) {
                                         release(worker, std::move(done.finish));
                                       });
                                     },
                                     [&](message::Failed& failed) {
                                       fail(exception_of(rank, failed));
                                       return true;
                                     },
                                     [&](message::Interrupt& got) {
                                       setup_.interrupt(got.signal);
                                       return true;
                                     },
                                     [](auto&) { return false; }},
                               message);
  dispatch();
  return fits;
}

void Coordinator::take(std::size_t worker, const Report& report) {
  if (setup_.checkpoint != nullptr && !report.done.empty()) setup_.checkpoint->add(report);
  if (observer_ != nullptr && !observer_->on_report(worker, report.data)) stop();
}

void Coordinator::release(std::size_t worker, Finish finish) {
  Seat& seat = seats_[worker];
  RankStats& stats = stats_[worker / setup_.threads];
  ++stats.units;
  stats.steps += finish.steps;
  stats.repeated += finish.repeated;
  stats.busy += Clock::now() - seat.busy_since;
  scheduler_.idle(worker);
  if (Caller* caller = std::exchange(seat.caller, nullptr)) {
    caller->reply = std::move(finish.reply);
    caller->changed.notify_one();
  }
}

void Coordinator::dispatch() {
  while (const auto order = scheduler_.next()) {
    const std::size_t rank = order->worker / setup_.threads;
    const auto thread = static_cast<std::uint32_t>(order->worker % setup_.threads);
    if (!order->unit) {
      tell(rank, message::Split{thread});
      continue;
    }
    Seat& seat = seats_[order->worker];
    seat.busy_since = Clock::now();
    if (const auto waiting = callers_.extract(*order->unit)) {
      seat.caller = waiting.mapped();
      seat.caller->worker = order->worker;
      seat.caller->changed.notify_one();
    } else {
      tell(rank, message::Take{thread, std::move(units_.extract(*order->unit).mapped())});
    }
  }
  if (crew_ == nullptr || !is_over()) return;
  crew_->close();
  ended_.notify_one();
}

void Coordinator::tell(std::size_t rank, Message order) {
  if (rank > 0)
    setup_.post->send(rank, order);
  else if (crew_ != nullptr)
    crew_->obey(std::move(order));
}

void Coordinator::stop() {
  if (std::exchange(is_stopped_, true)) return;
  scheduler_.stop();
  for (std::size_t rank = 0; rank < stats_.size(); ++rank) tell(rank, message::Stop{});
}

void Coordinator::fail(std::exception_ptr failure) {
  if (!failure_) failure_ = std::move(failure);
  stop();
  for (const auto& [unit, caller] : callers_) caller->changed.notify_one();
  callers_.clear();
  for (Seat& seat : seats_)
    if (Caller* caller = std::exchange(seat.caller, nullptr)) caller->changed.notify_one();
  ended_.notify_one();
}

std::size_t Coordinator::run(const Unit& root, const Pool::Observer& observer) {
  std::vector<Unit> open{root};
  if (setup_.checkpoint != nullptr)
    open = setup_.checkpoint->replay(root,
                                     [&](const std::string& data) { observer.on_report(0, data); });
  if (open.empty()) return 0;
  Crew crew(setup_.threads, setup_.make, [this](Message answer) {
    try {
      hear(0, std::move(answer));
    } catch (...) {
      const std::lock_guard lock(mutex_);
      fail(std::current_exception());
      dispatch();
    }
  });
  std::unique_lock lock(mutex_);
  crew_ = &crew;
  observer_ = &observer;
  try {
    join(0, std::max<std::size_t>(crew.started(), 1));
    for (Unit& unit : open) {
      scheduler_.add(next_unit_, unit.depth);
      units_.emplace(next_unit_++, std::move(unit));
    }
    dispatch();
    if (crew.started() == 0) {
      lock.unlock();
      crew.work(0);
      lock.lock();
    }
    while (!ended_.wait_for(lock, kBetweenTicks, [&] { return is_over(); }))
      if (!observer.on_tick()) stop();
  } catch (...) {
    fail(std::current_exception());
  }
  crew_ = nullptr;
  observer_ = nullptr;
  if (failure_) std::rethrow_exception(failure_);
  return scheduler_.waiting();
}

std::optional<std::string> Coordinator::call(const std::function<std::string()>& request,
                                             const std::function<void()>& here) {
  Caller caller;
  std::unique_lock lock(mutex_);
  const auto await = [&](const auto& value) {
    caller.changed.wait(lock, [&] { return value || failure_; });
    if (failure_) std::rethrow_exception(failure_);
  };
  if (failure_) std::rethrow_exception(failure_);
  scheduler_.add(next_unit_, 0);
  callers_.emplace(next_unit_++, &caller);
  dispatch();
  await(caller.worker);
  const std::size_t worker = *caller.worker, rank = worker / setup_.threads;
  lock.unlock();
  try {
    if (rank == 0)
      here();
    else
      setup_.post->send(
          rank, message::Take{static_cast<std::uint32_t>(worker % setup_.threads), {request()}});
  } catch (...) {
    lock.lock();
    fail(std::current_exception());
    throw;
  }
  lock.lock();
  if (rank > 0) {
    await(caller.reply);
    return std::move(caller.reply);
  }
  release(worker, {});
  dispatch();
  return {};
}

std::vector<RankStats> Coordinator::stats() {
  const std::lock_guard lock(mutex_);
  const Clock::duration open = Clock::now() - begin_;
  std::vector<RankStats> all = stats_;
  for (std::size_t rank = 0; rank < all.size(); ++rank)
    all[rank].idle = open * static_cast<Clock::rep>(threads_of_[rank]) - all[rank].busy;
  return all;
}

}  // namespace heapsum::cluster
