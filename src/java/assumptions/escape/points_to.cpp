// SPDX-License-Identifier: Apache-2.0
#include "points_to.hpp"

#include <bit>

namespace heapsum::assumptions {

namespace {

constexpr std::size_t kWordBits = 64, kFewSites = 16;

inline std::uint64_t word_at(const std::vector<std::uint64_t>& bits, std::size_t n) {
  return n < bits.size() ? bits[n] : 0;
}

inline bool has_bit(const std::vector<std::uint64_t>& bits, SiteId site) {
  return ((word_at(bits, site / kWordBits) >> (site % kWordBits)) & 1U) != 0;
}

inline SiteId lowest_site(std::size_t n, std::uint64_t word) {
  return static_cast<SiteId>(n * kWordBits) + static_cast<SiteId>(std::countr_zero(word));
}

void set_bit(std::vector<std::uint64_t>& bits, SiteId site) {
  bits.resize(std::max(bits.size(), site / kWordBits + 1));
  bits[site / kWordBits] |= std::uint64_t{1} << (site % kWordBits);
}

}  // namespace

Node PointsTo::node(std::string type) {
  nodes_.push_back({&*filters_.try_emplace(type == kObject ? "" : std::move(type)).first});
  return static_cast<Node>(nodes_.size() - 1);
}

SiteId PointsTo::site(Site site) {
  const bool is_array = site.type.starts_with('[');
  site.contents = node(is_array ? name_of(classfile::element_of(site.type)) : "");
  site.added = node();
  site.source = node();
  if (!site.is_frozen && (!is_array || site.type.size() > 2)) flow(site.added, site.contents);
  sites_.push_back(std::move(site));
  return size() - 1;
}

bool PointsTo::fits(const Site& site, const std::string& type) {
  if (type.empty() || site.type == kObject)
    return type.empty() || site.kind != Site::Kind::allocated;
  if (hierarchy_.is_below(site.type, type) || is_above_arrays(type)) return true;
  const bool is_array = type.starts_with('[');
  if (!is_array && hierarchy_.find(type).missing) return true;
  if (site.kind == Site::Kind::allocated || site.kind == Site::Kind::lambda) return false;
  if (is_array || site.type.starts_with('[')) return is_array && site.type.starts_with('[');
  return hierarchy_.is_below(type, site.type) || hierarchy_.find(site.type).is_interface();
}

Sites PointsTo::sites(const std::vector<Node>& nodes) const {
  Bits members(size() / kWordBits + 1);
  for (const Node node : nodes) {
    const Bits& more = nodes_[node].members;
    for (std::size_t n = 0; n < more.size(); ++n) members[n] |= more[n];
  }
  Sites all;
  for (std::size_t n = 0; n < members.size(); ++n)
    for (auto left = members[n]; left != 0; left &= left - 1) all.push_back(lowest_site(n, left));
  return all;
}

bool PointsTo::has(Node node, SiteId site) const { return has_bit(nodes_[node].members, site); }

bool PointsTo::admits(Node node, SiteId site) {
  auto& [type, filter] = *nodes_[node].type;
  if (!has_bit(filter.admitted, site) && !has_bit(filter.refused, site))
    set_bit(fits(sites_[site], type) ? filter.admitted : filter.refused, site);
  return has_bit(filter.admitted, site);
}

void PointsTo::add(Node to, SiteId site) {
  Set& set = nodes_[to];
  if (has_bit(set.members, site) || !admits(to, site)) return;
  set_bit(set.members, site);
  if (set.passed_on == set.sites.size()) waiting_.push_back(to);
  set.sites.push_back(site);
}

/// `added` are sites of `from`. Of many, most are in both sets already, so whole words are compared.
void PointsTo::add_all(Node from, const Sites& added, Node to) {
  const Bits &given = nodes_[from].members, &known = nodes_[to].members;
  const Bits& refused = nodes_[to].type->second.refused;
  if (added.size() < std::min(given.size(), kFewSites)) {
    for (const SiteId site : added)
      if (!has_bit(known, site) && !has_bit(refused, site)) add(to, site);
    return;
  }
  // Most edges carry nothing new, and a loop without branches finds that out fastest.
  std::uint64_t news = given.size() > known.size() ? 1 : 0;
  if (news == 0)
    for (std::size_t n = 0; n < given.size(); ++n) news |= given[n] & ~known[n];
  if (news == 0) return;
  for (std::size_t n = 0; n < given.size(); ++n)
    for (auto left = given[n] & ~word_at(known, n) & ~word_at(refused, n); left != 0;
         left &= left - 1)
      add(to, lowest_site(n, left));
}

void PointsTo::flow(Node from, Node to) {
  if (from == to) return;
  nodes_[from].next.push_back(to);
  add_all(from, nodes_[from].sites, to);
}

Sites PointsTo::with_contents(const Sites& roots,
                              const std::function<bool(SiteId)>& is_opened) const {
  Sites all;
  Bits seen(size() / kWordBits + 1);
  const auto visit = [&](SiteId site) {
    if (!has_bit(seen, site)) all.push_back(site);
    set_bit(seen, site);
  };
  std::ranges::for_each(roots, visit);
  for (std::size_t done = 0; done < all.size();) {
    const SiteId site = all[done++];
    if (!is_opened(site)) continue;
    const Bits& inner = nodes_[sites_[site].contents].members;
    for (std::size_t n = 0; n < inner.size(); ++n)
      for (auto left = inner[n] & ~seen[n]; left != 0; left &= left - 1)
        visit(lowest_site(n, left));
  }
  return all;
}

std::vector<std::vector<Node>> PointsTo::predecessors() const {
  std::vector<std::vector<Node>> all(nodes_.size());
  for (Node from = 0; from < nodes_.size(); ++from)
    for (const Node to : nodes_[from].next) all[to].push_back(from);
  return all;
}

void PointsTo::watch(Node node, std::function<void(SiteId)> watcher) {
  nodes_[node].watchers.push_back(std::move(watcher));
}

/// A node with many edges waits until the others are done, so that it passes on many sites at once.
std::size_t PointsTo::weight() const {
  std::size_t all = nodes_.size();
  for (const Set& set : nodes_) all += set.sites.size();
  return all;
}

void PointsTo::solve(const Budget& budget) {
  constexpr std::size_t kManyEdges = 64;
  std::deque<Node> hubs, due;
  while (!(waiting_.empty() && hubs.empty() && due.empty()) && !budget.is_expired()) {
    if (waiting_.empty() && due.empty()) due.swap(hubs);
    std::deque<Node>& queue = due.empty() ? waiting_ : due;
    const Node from = queue.front();
    queue.pop_front();
    Set& set = nodes_[from];
    if (&queue == &waiting_ && set.next.size() > kManyEdges) {
      hubs.push_back(from);
      continue;
    }
    const auto first = static_cast<std::ptrdiff_t>(std::exchange(set.passed_on, set.sites.size()));
    const Sites added(set.sites.begin() + first, set.sites.end());
    for (const Node to : set.next) add_all(from, added, to);
    for (const auto& watcher : set.watchers) std::ranges::for_each(added, std::ref(watcher));
  }
}

}  // namespace heapsum::assumptions
