// SPDX-License-Identifier: Apache-2.0
#include "post.hpp"

#include <algorithm>
#include <thread>

#include <fmt/format.h>

namespace heapsum::cluster {

namespace {

constexpr std::chrono::microseconds kShortestNap{50}, kLongestNap{2000};

}  // namespace

std::string Post::checked_bytes(const Message& message) {
  auto bytes = bytes_of(message);
  if (!bytes) reject(link_.rank(), bytes.error());
  return std::move(bytes).value();
}

Message Post::checked_message(std::size_t from, const std::string& bytes) {
  auto message = message_in(bytes);
  if (!message) reject(from, message.error());
  return std::move(message).value();
}

void Post::reject(std::size_t from, const std::string& why) {
  const std::lock_guard lock(mutex_);
  link_.abort(fmt::format("a message of rank {} {}", from, why));
  std::terminate();
}

void Post::send(std::size_t to, const Message& message) {
  std::string bytes = checked_bytes(message);
  const std::lock_guard lock(mutex_);
  link_.send(to, std::move(bytes));
}

void Post::send_to_helpers(const Message& message) {
  for (std::size_t rank = 1; rank < link_.ranks(); ++rank) send(rank, message);
}

Message Post::broadcast(const Message& message) {
  std::string bytes = checked_bytes(message);
  const std::lock_guard lock(mutex_);
  link_.broadcast(bytes);
  return checked_message(0, bytes);
}

std::optional<Post::Letter> Post::poll() {
  std::unique_lock lock(mutex_);
  const auto received = link_.receive();
  const bool is_active = received || link_.unsent() > 0;
  lock.unlock();
  nap_ = is_active ? kShortestNap : std::clamp(nap_ + nap_ / 4, kShortestNap, kLongestNap);
  if (received) return Letter{received->from, checked_message(received->from, received->bytes)};
  std::this_thread::sleep_for(nap_);
  return {};
}

void Post::drain(std::size_t bytes) {
  const auto is_drained = [&] {
    const std::lock_guard lock(mutex_);
    return link_.unsent() <= bytes;
  };
  while (!is_drained()) std::this_thread::sleep_for(kShortestNap);
}

}  // namespace heapsum::cluster
