// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cluster/job.hpp>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include "input_copy.hpp"
#include "post.hpp"

namespace heapsum::cluster {

namespace {

std::string difference(const message::Hello& theirs, const Job::Settings& ours) {
  const auto both = [](const char* what, const std::string& there, const std::string& here) {
    return fmt::format("{} than rank 0\n  there: {}\n  rank 0: {}", what, there, here);
  };
  if (theirs.build != ours.build) return both("another heapsum", theirs.build, ours.build);
  if (theirs.options != ours.options) return both("other options", theirs.options, ours.options);
  return theirs.jdk == ours.jdk ? "" : both("another JDK", theirs.jdk, ours.jdk);
}

}  // namespace

Job::Job(Link* link, Settings settings)
    : link_(link),
      settings_(std::move(settings)),
      post_(ranks() > 1 ? std::make_unique<Post>(*link) : nullptr) {
  if (is_helper())
    post_->send(0, message::Hello{settings_.build, settings_.jdk, settings_.options});
}

Job::~Job() {
  if (!post_) return;
  if (!is_helper()) post_->send_to_helpers(message::End{});
  for (std::size_t ends = is_helper() ? static_cast<std::size_t>(!has_ended_) : ranks() - 1;
       ends > 0;)
    if (const auto letter = post_->poll();
        letter && std::holds_alternative<message::End>(letter->message))
      --ends;
  if (is_helper()) post_->send(0, message::End{});
  post_->drain(0);
}

void Job::greet() {
  std::map<std::size_t, std::string> differences;
  while (differences.size() + 1 < ranks())
    if (const auto letter = post_->poll()) {
      const auto* hello = std::get_if<message::Hello>(&letter->message);
      if (hello == nullptr) post_->reject(letter->from, "is not a greeting");
      differences[letter->from] = difference(*hello, settings_);
    }
  for (const auto& [rank, what] : differences)
    if (!what.empty()) throw Refusal(fmt::format("heapsum: error: rank {} has {}\n", rank, what));
  begin_ = Clock::now();
}

void Job::share(const std::vector<std::string>& files) {
  files_.insert(files_.end(), files.begin(), files.end());
}

void Job::decline(const std::string& why) const {
  if (!settings_.checkpoint.empty())
    throw Refusal(fmt::format("heapsum: error: --checkpoint: {}\n", why));
  if (ranks() > 1) fmt::print(stderr, "heapsum: warning: only rank 0 works: {}\n", why);
}

std::map<std::size_t, std::size_t> Job::start() {
  if (!post_ && settings_.checkpoint.empty()) return {};
  if (settings_.share_inputs) settings_.share_inputs(*this);
  std::ranges::sort(files_);
  files_.erase(std::unique(files_.begin(), files_.end()), files_.end());
  if (!settings_.checkpoint.empty()) {
    const Identity identity{settings_.build, digest_of_files(files_) + settings_.jdk,
                            settings_.options};
    auto opened = Checkpoint::open(settings_.checkpoint, identity, settings_.opening);
    if (!opened) throw Refusal(opened.error());
    checkpoint_ = std::move(opened).value();
  }
  std::map<std::size_t, std::size_t> threads;
  if (post_) send_input();
  while (threads.size() + 1 < ranks()) {
    spread_interrupt();
    const auto letter = post_->poll();
    if (!letter) continue;
    if (const auto* ready = std::get_if<message::Ready>(&letter->message))
      threads[letter->from] = ready->threads;
    else if (const auto* got = std::get_if<message::Interrupt>(&letter->message))
      settings_.interrupt(got->signal);
    else if (const auto* failed = std::get_if<message::Failed>(&letter->message))
      throw Refusal(
          fmt::format("heapsum: error: rank {} could not start:\n{}", letter->from, failed->why));
    else
      post_->reject(letter->from, "comes before the start");
  }
  return threads;
}

void Job::send_input() {
  const std::chrono::duration<double> elapsed = Clock::now() - begin_;
  post_->send_to_helpers(
      message::Start{std::filesystem::current_path().string(), notes_, elapsed.count()});
  broadcast_files(*post_, files_);
}

void Job::spread_interrupt() {
  const int signal = settings_.signal ? settings_.signal() : 0;
  if (signal == 0 || std::exchange(has_spread_, true)) return;
  const message::Interrupt interrupt{static_cast<std::uint8_t>(signal)};
  is_helper() ? post_->send(0, interrupt) : post_->send_to_helpers(interrupt);
}

bool Job::await_input(const std::function<std::string()>& root) {
  std::optional<Post::Letter> letter;
  while (!letter) letter = post_->poll();
  const auto* start = std::get_if<message::Start>(&letter->message);
  has_ended_ = std::holds_alternative<message::End>(letter->message);
  if (has_ended_) return false;
  if (start == nullptr) post_->reject(letter->from, "comes before the start");
  begin_ = Clock::now();
  notes_ = start->notes;
  root_ = root();
  std::string trouble = receive_files(*post_, root_);
  head_start_ = Clock::now() - begin_ +
                std::chrono::duration_cast<Clock::duration>(
                    std::chrono::duration<double>(start->elapsed_seconds));
  std::error_code failed;
  if (!root_.empty()) std::filesystem::create_directories(root_ + start->folder, failed);
  if (!root_.empty()) std::filesystem::current_path(root_ + start->folder, failed);
  if (trouble.empty() && (root_.empty() || failed))
    trouble = "heapsum: error: there is no temporary folder for the input\n";
  if (!trouble.empty()) fail(trouble);
  return trouble.empty();
}

std::string Job::note(const std::string& name) const {
  const auto at = notes_.find(name);
  return at == notes_.end() ? "" : at->second;
}

void Job::fail(const std::string& why) { post_->send(0, message::Failed{why}); }

}  // namespace heapsum::cluster
