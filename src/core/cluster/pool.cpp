// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cluster/pool.hpp>

#include <csignal>

#include "coordinator.hpp"
#include "hashes.hpp"

namespace heapsum::cluster {

namespace {

// A helper whose reports rank 0 cannot take as fast waits, so that its memory stays bounded.
constexpr std::size_t kMostUnsent = std::size_t{16} << 20U;

}  // namespace

Pool::Pool(Job* job, std::size_t threads, Splitting splitting, const MakeHandler& make)
    : job_(job) {
  if (job != nullptr && job->is_helper()) serve(threads, make);
  Coordinator::Setup setup{threads, splitting, make};
  if (job != nullptr) {
    setup.helpers = job->start();
    setup.checkpoint = job->checkpoint_.get();
    setup.post = job->post_.get();
    setup.spread_interrupt = [job] { job->spread_interrupt(); };
    setup.interrupt = job->settings_.interrupt;
  }
  coordinator_ = std::make_unique<Coordinator>(std::move(setup));
}

Pool::~Pool() {
  if (job_ != nullptr) job_->stats_ = coordinator_->stats();
}

void Pool::serve(std::size_t threads, const MakeHandler& make) {
  Post& post = *job_->post_;
  if (job_->settings_.on_ready) job_->settings_.on_ready();
  Crew crew(threads, make, [&](const Message& answer) {
    post.send(0, answer);
    post.drain(kMostUnsent);
  });
  post.send(0, message::Ready{static_cast<std::uint32_t>(crew.started())});
  while (!job_->has_ended_) {
    job_->spread_interrupt();
    auto letter = post.poll();
    if (!letter) continue;
    if (const auto* got = std::get_if<message::Interrupt>(&letter->message))
      job_->settings_.interrupt(got->signal);
    else if (std::holds_alternative<message::End>(letter->message))
      job_->has_ended_ = true;
    else if (letter->from != 0 || !crew.obey(std::move(letter->message)))
      post.reject(letter->from, "does not fit the state of the job");
  }
  job_->settings_.interrupt(SIGTERM);  // a unit is still under way only if rank 0 has failed
  throw Dismissal();
}

std::size_t Pool::workers() const { return coordinator_->workers(); }

std::size_t Pool::run(const Unit& root, const Observer& observer) {
  return coordinator_->run(root, observer);
}

std::optional<std::string> Pool::call(const std::function<std::string()>& request,
                                      const std::function<void()>& here) {
  return coordinator_->call(request, here);
}

std::optional<std::string> Pool::stored(const std::string& key) {
  return job_->checkpoint_->find({digest_of(key)});
}

void Pool::store(const std::string& key, std::string reply) {
  job_->checkpoint_->add({{Unit{digest_of(key)}}, {}, std::move(reply)});
}

}  // namespace heapsum::cluster
