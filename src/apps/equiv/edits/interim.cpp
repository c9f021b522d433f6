// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <utility>

#include "java/pooled.hpp"

namespace heapsum::equiv {

Interim::Interim(report::EquivFindings head, const Versions& versions, const Sources& sources,
                 const Settings& settings)
    : head_(std::move(head)), versions_(versions), sources_(sources), settings_(settings) {
  pass_on();
}

void Interim::add_pool(const std::vector<Row>& rows) {
  const std::lock_guard lock(mutex_);
  pooled_ = rows;
  pass_on();
}

void Interim::add(const Topic& topic, const Row& row) {
  if (row.method.verdict != report::EquivVerdict::different || row.needs_calls) return;
  const std::lock_guard lock(mutex_);
  if (!topic.calls) {
    const Subject& subject = versions_.subjects.at(topic.subject);
    if (subject.role == Subject::Role::lemma) return;
    reinterpreted_.learn_from(subject, row);
  }
  different_.insert_or_assign({topic.subject, row.method.entry}, row);
  pass_on();
}

void Interim::pass_on() const {
  if (!settings_.on_interim) return;
  std::vector<Row> rows;
  for (const auto& [key, row] : different_)
    if (reinterpreted_.explaining(row).empty()) rows.push_back(row);
  // A row that is still open keeps the pool from refuting a proof.
  rows.emplace_back().method.verdict = report::EquivVerdict::inconclusive;
  add_pooled(pooled_, sources_, settings_, rows);
  report::EquivFindings found = head_;
  for (Row& row : rows)
    if (!row.method.differences.empty()) found.methods.push_back(std::move(row.method));
  settings_.on_interim(found);
}

}  // namespace heapsum::equiv
