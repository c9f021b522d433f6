// SPDX-License-Identifier: Apache-2.0
// heapsum-mpi: the command line of heapsum, on the ranks of MPI_COMM_WORLD. This is the only file that knows MPI.
#include <cstdint>
#include <cstdio>
#include <cstdlib>
#include <list>
#include <utility>

#include <fmt/format.h>
#include <mpi.h>

#include <heapsum/cluster/link.hpp>
#include <heapsum/tool/tool.hpp>

namespace {

using heapsum::cluster::kMostMessageBytes;

constexpr int kTag = 0, kFailed = 6;

/// An error of MPI ends the job, which is the default of the standard.
class MpiLink : public heapsum::cluster::Link {
 public:
  MpiLink(int& argc, char**& argv) {
    int level = 0;
    MPI_Init_thread(&argc, &argv, MPI_THREAD_SERIALIZED, &level);
    if (level < MPI_THREAD_SERIALIZED) end_job("this MPI library does not support threads");
    MPI_Comm_rank(MPI_COMM_WORLD, &rank_);
    MPI_Comm_size(MPI_COMM_WORLD, &ranks_);
    MPI_Comm node = MPI_COMM_NULL;
    MPI_Comm_split_type(MPI_COMM_WORLD, MPI_COMM_TYPE_SHARED, 0, MPI_INFO_NULL, &node);
    MPI_Comm_size(node, &ranks_on_node_);
    MPI_Comm_free(&node);
  }
  MpiLink(const MpiLink&) = delete;
  MpiLink& operator=(const MpiLink&) = delete;
  ~MpiLink() override { MPI_Finalize(); }

  [[nodiscard]] std::size_t rank() const override { return static_cast<std::size_t>(rank_); }
  [[nodiscard]] std::size_t ranks() const override { return static_cast<std::size_t>(ranks_); }
  [[nodiscard]] std::size_t ranks_on_node() const override {
    return static_cast<std::size_t>(ranks_on_node_);
  }

  void send(std::size_t to, std::string bytes) override {
    Outgoing& out = outgoing_.emplace_back(Outgoing{std::move(bytes)});
    MPI_Isend(out.bytes.data(), static_cast<int>(out.bytes.size()), MPI_BYTE, static_cast<int>(to),
              kTag, MPI_COMM_WORLD, &out.request);
  }

  std::size_t unsent() override {
    std::size_t bytes = 0;
    outgoing_.remove_if([&](Outgoing& out) {
      int is_sent = 0;
      MPI_Test(&out.request, &is_sent, MPI_STATUS_IGNORE);
      bytes += is_sent == 0 ? out.bytes.size() : 0;
      return is_sent != 0;
    });
    return bytes;
  }

  std::optional<Received> receive() override {
    int has_come = 0, size = 0;
    MPI_Status status;
    // A probe that finds nothing may fetch the message that the next one finds.
    for (int probe = 0; probe < 2 && has_come == 0; ++probe)
      MPI_Iprobe(MPI_ANY_SOURCE, kTag, MPI_COMM_WORLD, &has_come, &status);
    if (has_come == 0) return {};
    MPI_Get_count(&status, MPI_BYTE, &size);
    Received received{static_cast<std::size_t>(status.MPI_SOURCE),
                      buffer_of(static_cast<std::uint64_t>(size))};
    MPI_Recv(received.bytes.data(), size, MPI_BYTE, status.MPI_SOURCE, kTag, MPI_COMM_WORLD,
             MPI_STATUS_IGNORE);
    return received;
  }

  void broadcast(std::string& bytes) override {
    std::uint64_t size = bytes.size();
    MPI_Bcast(&size, 1, MPI_UINT64_T, 0, MPI_COMM_WORLD);
    if (rank_ > 0) bytes = buffer_of(size);
    MPI_Bcast(bytes.data(), static_cast<int>(size), MPI_BYTE, 0, MPI_COMM_WORLD);
  }

  [[noreturn]] void abort(const std::string& why) override { end_job(why); }

 private:
  struct Outgoing {
    std::string bytes;
    MPI_Request request = MPI_REQUEST_NULL;
  };

  [[noreturn]] static void end_job(const std::string& why) {
    fmt::print(stderr, "heapsum: error: {}\n", why);
    MPI_Abort(MPI_COMM_WORLD, kFailed);
    std::_Exit(kFailed);
  }

  static std::string buffer_of(std::uint64_t size) {
    if (size > kMostMessageBytes)
      end_job(fmt::format("a message has {} bytes, and the limit is {}", size, kMostMessageBytes));
    std::string buffer(size, '\0');
    return buffer;
  }

  int rank_ = 0, ranks_ = 1, ranks_on_node_ = 1;
  std::list<Outgoing> outgoing_{};
};

}  // namespace

int heapsum::cli::start(int argc, char** argv, const Tool& tool) {
  MpiLink link(argc, argv);
  const int code = link.rank() > 0 ? run_helper(argc, argv, tool, link)
                                   : run_command_line(argc, argv, tool, &link);
  std::fflush(nullptr);
  return code;
}
