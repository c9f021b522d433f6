// SPDX-License-Identifier: Apache-2.0
#include "interim.hpp"

#include <algorithm>
#include <utility>

#include "java/shown_by_calls.hpp"

namespace heapsum::equiv {

Interim::Interim(report::EquivFindings head, const Versions& versions, const Settings& settings)
    : head_(std::move(head)), versions_(versions), settings_(settings) {
  pass_on();
}

void Interim::add_pool(const Pooled& pooled) {
  const std::lock_guard lock(mutex_);
  pooled_ = pooled;
  pass_on();
}

void Interim::add(const Topic& topic, const Row& row) {
  if (row.method.verdict() != report::EquivVerdict::different || row.needs_calls) return;
  const std::lock_guard lock(mutex_);
  if (topic.calls) {
    of_classes_.insert_or_assign({topic.subject, row.method.entry}, row);
  } else {
    const Subject& subject = versions_.subjects.at(topic.subject);
    if (subject.role == Subject::Role::lemma) return;
    reinterpreted_.learn_from(subject, row);
    of_subjects_.insert_or_assign(topic.subject, row);
  }
  pass_on();
}

void Interim::add_built(const Row& row) {
  if (row.method.verdict() != report::EquivVerdict::different) return;
  const std::lock_guard lock(mutex_);
  of_classes_.insert_or_assign({0, row.method.entry}, row);
  pass_on();
}

void Interim::pass_on() const {
  if (!settings_.on_interim) return;
  const auto counts = [&](const Row& row) { return reinterpreted_.explaining(row).empty(); };
  std::map<std::size_t, Row> by_subject;
  std::vector<Row> of_classes;
  for (const auto& [n, row] : of_subjects_)
    if (counts(row)) by_subject.emplace(n, row);
  for (const auto& [key, row] : of_classes_)
    if (counts(row)) of_classes.push_back(row);
  // The other subjects are still open.
  for (const auto& [n, calls] : pooled_.by_subject)
    by_subject.try_emplace(
        n, Row{{.entry = versions_.subjects[n].name, .where = versions_.subjects[n].where}});
  show_by_calls(pooled_, settings_, by_subject, of_classes);
  report::EquivFindings found = head_;
  const auto keep = [&](const Row& row) {
    if (!row.method.differences.empty()) found.methods.push_back(row.method.reported());
  };
  for (auto& [n, row] : by_subject) keep(row);
  std::ranges::for_each(of_classes, keep);
  settings_.on_interim(found);
}

}  // namespace heapsum::equiv
