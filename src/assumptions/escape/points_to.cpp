// SPDX-License-Identifier: Apache-2.0
#include "points_to.hpp"

#include <bit>

namespace heapsum::assumptions {

namespace {

constexpr std::size_t kWordBits = 64;

inline std::uint64_t word_at(const std::vector<std::uint64_t>& bits, std::size_t n) {
  return n < bits.size() ? bits[n] : 0;
}

inline bool has_bit(const std::vector<std::uint64_t>& bits, SiteId site) {
  return ((word_at(bits, site / kWordBits) >> (site % kWordBits)) & 1U) != 0;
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
  if (added.size() < given.size()) {
    for (const SiteId site : added) add(to, site);
    return;
  }
  const Bits& refused = nodes_[to].type->second.refused;
  for (std::size_t n = 0; n < given.size(); ++n)
    for (auto left = given[n] & ~word_at(known, n) & ~word_at(refused, n); left != 0;
         left &= left - 1)
      add(to, static_cast<SiteId>(n * kWordBits) + static_cast<SiteId>(std::countr_zero(left)));
}

void PointsTo::flow(Node from, Node to) {
  if (from == to) return;
  nodes_[from].next.push_back(to);
  add_all(from, nodes_[from].sites, to);
}

void PointsTo::watch(Node node, std::function<void(SiteId)> watcher) {
  nodes_[node].watchers.push_back(std::move(watcher));
}

void PointsTo::solve(const Budget& budget) {
  for (; !waiting_.empty() && !budget.is_expired(); waiting_.pop_front()) {
    const Node from = waiting_.front();
    Set& set = nodes_[from];
    const auto first = static_cast<std::ptrdiff_t>(std::exchange(set.passed_on, set.sites.size()));
    const Sites added(set.sites.begin() + first, set.sites.end());
    for (const Node to : set.next) add_all(from, added, to);
    for (const auto& watcher : set.watchers) std::ranges::for_each(added, std::ref(watcher));
  }
}

}  // namespace heapsum::assumptions
