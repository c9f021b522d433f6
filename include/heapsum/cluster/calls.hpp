// SPDX-License-Identifier: Apache-2.0
// A function whose calls run on the workers of a job, and whose results a checkpoint keeps.
//
//   cluster::Calls<Request, Reply> attempt(job, threads, handle);
//   task::each_in_its_share(methods, attempt.workers(), end, [&](std::size_t m, Deadline d) { use(attempt({m}, d)); });
//
// A request has all that its reply depends on, beside the command line and the input files. Reply::is_final is false if the clock
// or an interrupt had a part in it, and then it is not kept.
#pragma once

#include <chrono>
#include <functional>
#include <optional>
#include <utility>

#include <heapsum/cluster/codec.hpp>
#include <heapsum/cluster/pool.hpp>

namespace heapsum::cluster {

template <typename Request, typename Reply>
class Calls {
 public:
  using Deadline = std::optional<Clock::time_point>;
  /// Several threads may call it at once.
  using Handle = std::function<Reply(const Request&, Deadline)>;

  /// As Pool, it does not return on a helper.
  Calls(Job* job, std::size_t threads, Handle handle)
      : job_(job),
        handle_(std::move(handle)),
        pool_(job, threads, Splitting::never, [this](std::size_t, Channel&) {
          return [this](const Unit& unit) { return served(unit); };
        }) {}

  [[nodiscard]] std::size_t workers() const { return pool_.workers(); }

  Reply operator()(const Request& request, Deadline deadline) {
    const std::string key = pool_.has_checkpoint() ? encoded(request) : "";
    if (const auto kept = pool_.has_checkpoint() ? pool_.stored(key) : std::nullopt)
      return decoded<Reply>(*kept);
    Reply reply;
    const auto sent = [&] {
      return encoded(Sent{
          request, deadline ? std::optional((*deadline - Clock::now()).count()) : std::nullopt});
    };
    if (const auto bytes = pool_.call(sent, [&] { reply = handle_(request, deadline); }))
      reply = decoded<Reply>(*bytes);
    if (pool_.has_checkpoint() && reply.is_final) pool_.store(key, encoded(reply));
    return reply;
  }

 private:
  /// The ranks have no common clock, so a deadline travels as the time that is left.
  using Sent = std::pair<Request, std::optional<Clock::rep>>;

  [[nodiscard]] Finish served(const Unit& unit) const {
    const auto [request, left] = decoded<Sent>(unit.bytes);
    const Deadline deadline = left ? Deadline(Clock::now() + Clock::duration(*left)) : Deadline();
    return {encoded(handle_(request, deadline), job_->root())};
  }

  Job* job_;
  Handle handle_;
  Pool pool_;
};

}  // namespace heapsum::cluster
