// SPDX-License-Identifier: Apache-2.0
#include "points_to.hpp"

namespace heapsum::assumptions {

Node PointsTo::node(std::string type) {
  nodes_.push_back({type == kObject ? std::string() : std::move(type)});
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

bool PointsTo::has(Node node, SiteId site) const {
  const std::vector<bool>& is_member = nodes_[node].is_member;
  return site < is_member.size() && is_member[site];
}

void PointsTo::add(Node to, SiteId site) {
  Set& set = nodes_[to];
  if (has(to, site) || !fits(sites_[site], set.type)) return;
  if (site >= set.is_member.size()) set.is_member.resize(site + 1);
  set.is_member[site] = true;
  set.sites.push_back(site);
  waiting_.emplace_back(to, site);
}

void PointsTo::flow(Node from, Node to) {
  if (from == to) return;
  nodes_[from].next.push_back(to);
  for (const SiteId site : nodes_[from].sites) add(to, site);
}

void PointsTo::watch(Node node, std::function<void(SiteId)> watcher) {
  nodes_[node].watchers.push_back(std::move(watcher));
}

void PointsTo::solve() {
  while (!waiting_.empty()) {
    const auto [from, site] = waiting_.back();
    waiting_.pop_back();
    for (const Node to : nodes_[from].next) add(to, site);
    for (const auto& watcher : nodes_[from].watchers) watcher(site);
  }
}

}  // namespace heapsum::assumptions
