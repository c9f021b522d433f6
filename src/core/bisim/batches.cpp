// SPDX-License-Identifier: Apache-2.0
#include <heapsum/bisim/batches.hpp>

#include <algorithm>

namespace heapsum::bisim {

void Segment::add(const Segment& other) {
  parent = std::max(parent, other.parent);
  represented = std::max(represented, other.represented);
  alone = std::max(alone, other.alone);
  for (const auto flag : {&Segment::has_ended, &Segment::is_at_edge, &Segment::has_come_back,
                          &Segment::left_leaves_out, &Segment::right_leaves_out})
    this->*flag |= other.*flag;
  if (!cut) cut = other.cut;
}

bool lacks_partner(const Segments& all, Segment::Id id) {
  const Segment& own = all.at(id);
  if (own.alone <= own.represented && (own.left_leaves_out || !own.right_leaves_out)) return false;
  // A batch that has come back is not walked further, and may have had the partner.
  for (auto at = all.find(id); at != all.end(); at = all.find(at->second.parent))
    if (at->second.has_come_back) return false;
  return true;
}

}  // namespace heapsum::bisim
