// SPDX-License-Identifier: Apache-2.0
// What all writers of findings have in common: the order of the parts, and numbers put into gaps.
#include <heapsum/report/writers.hpp>

#include <string_view>
#include <utility>

namespace heapsum::report {

void Writer::open_once() {
  if (!std::exchange(open_, true)) open(head_);
}

void Writer::put(const RenderedPath& path, std::uint64_t number) {
  open_once();
  before(path);
  ++paths_;
  std::string_view bytes = path.bytes;
  if (paths_ > kIllustratedPaths) bytes.remove_suffix(path.example_bytes);
  bytes_ += bytes.size();
  write_path(bytes, path.number_at, number);
}

void Writer::write_path(std::string_view bytes, std::span<const std::uint32_t> number_at,
                        std::uint64_t number) {
  const std::string digits = std::to_string(number);
  std::size_t written = 0;
  for (const std::uint32_t at : number_at) {
    out_ << bytes.substr(written, at - written) << digits;
    written = at;
  }
  out_ << bytes.substr(written);
}

void Writer::end(const Tail& tail) {
  open_once();
  close(head_, tail);
}

}  // namespace heapsum::report
