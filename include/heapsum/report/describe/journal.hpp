// SPDX-License-Identifier: Apache-2.0
// Containers whose changes can be undone. The printer follows the tree of paths with them: it goes back to where a path leaves
// the one before it, and works only on the rest.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <utility>
#include <vector>

#include <heapsum/base/check.hpp>

namespace heapsum::report {

/// The order of the changes to several containers. Changes before its first mark are final.
class Journal {
 public:
  using Mark = std::size_t;

  class Part {
   public:
    explicit Part(Journal& journal)
        : journal_(journal), older_(std::exchange(journal.newest_, this)) {}
    Part(const Part&) = delete;
    Part& operator=(const Part&) = delete;
    virtual void undo_last() = 0;
    virtual void clear() = 0;

   protected:
    ~Part() = default;
    /// Returns false if the change will never be undone.
    [[gnu::always_inline]] bool note_change() {
      if (journal_.has_mark_) journal_.changes_.push_back(this);
      return journal_.has_mark_;
    }

   private:
    friend Journal;
    Journal& journal_;
    Part* older_;
  };

  Mark mark() {
    has_mark_ = true;
    return changes_.size();
  }
  void undo_to(Mark mark) {
    for (; changes_.size() > mark; changes_.pop_back()) changes_.back()->undo_last();
  }
  /// Empties all the containers and removes all marks. The containers keep their memory.
  void clear() {
    for (Part* part = newest_; part != nullptr; part = part->older_) part->clear();
    changes_.clear();
    has_mark_ = false;
  }

 private:
  Part* newest_ = nullptr;
  std::vector<Part*> changes_;
  bool has_mark_ = false;
};

template <typename T>
class Journaled final : Journal::Part {
 public:
  using Part::Part;

  const T& operator*() const { return value_; }
  const T* operator->() const { return &value_; }
  T& edit() {
    if (note_change()) old_.push_back(value_);
    return value_;
  }

 private:
  void undo_last() override {
    value_ = std::move(old_.back());
    old_.pop_back();
  }
  void clear() override {
    value_ = {};
    old_.clear();
  }

  T value_{};
  std::vector<T> old_;
};

template <typename T>
class JournaledVector final : Journal::Part {
 public:
  using Part::Part;

  [[nodiscard]] const std::vector<T>& all() const { return items_; }
  [[nodiscard]] std::size_t size() const { return items_.size(); }
  const T& operator[](std::size_t i) const { return items_[i]; }
  [[nodiscard]] const T& back() const { return items_.back(); }

  void push_back(T item) {
    if (note_change()) edited_.push_back(kAppended);
    items_.push_back(std::move(item));
  }
  /// The item may be changed without `edit` until the next mark.
  template <typename... Arguments>
  T& emplace_back(const Arguments&... arguments) {
    if (note_change()) edited_.push_back(kAppended);
    return items_.emplace_back(arguments...);
  }
  T& edit(std::size_t i) {
    if (note_change()) {
      edited_.push_back(i);
      old_.push_back(items_[i]);
    }
    return items_[i];
  }

 private:
  static constexpr std::size_t kAppended = SIZE_MAX;

  void undo_last() override {
    const std::size_t i = edited_.back();
    edited_.pop_back();
    if (i == kAppended) return items_.pop_back();
    items_[i] = std::move(old_.back());
    old_.pop_back();
  }
  void clear() override {
    items_.clear();
    old_.clear();
    edited_.clear();
  }

  std::vector<T> items_, old_;
  std::vector<std::size_t> edited_;
};

/// Values by small numbers, each of which has the blank value at first.
template <typename T>
class JournaledTable final : Journal::Part {
 public:
  explicit JournaledTable(Journal& journal, T blank = {}) : Part(journal), blank_(blank) {}

  const T& operator[](std::size_t i) const { return i < items_.size() ? items_[i] : blank_; }
  void set(std::size_t i, T value) {
    if (i >= items_.size()) items_.resize(i + kSpare, blank_);
    if (note_change()) old_.emplace_back(i, items_[i]);
    items_[i] = std::move(value);
  }

 private:
  static constexpr std::size_t kSpare = 16;

  void undo_last() override {
    items_[old_.back().first] = std::move(old_.back().second);
    old_.pop_back();
  }
  void clear() override {
    items_.clear();
    old_.clear();
  }

  T blank_;
  std::vector<T> items_;
  std::vector<std::pair<std::size_t, T>> old_;
};

/// A new value of a key stands before the old one in its chain, so an undo only removes the newest entry. A value keeps its
/// address until then.
template <typename Key, typename T, typename Hash = std::hash<Key>>
class JournaledMap final : Journal::Part {
 public:
  using Part::Part;

  /// Returns null if the key has no value.
  [[nodiscard]] const T* find(const Key& key) const {
    for (const Entry* at = chains_.empty() ? nullptr : chains_[chain_of(key)]; at != nullptr;
         at = at->next)
      if (at->key == key) return &at->value;
    return nullptr;
  }
  [[nodiscard]] bool contains(const Key& key) const { return find(key) != nullptr; }
  [[nodiscard]] const T& at(const Key& key) const {
    const T* found = find(key);
    HS_CHECK(found != nullptr);
    return *found;
  }
  const T& set(const Key& key, T value) {
    note_change();
    if (size_ * kChainsOfEntry == chains_.size()) grow();
    if (size_ == entries_.size()) entries_.push_back(std::make_unique<Entry>());
    Entry& entry = *entries_[size_++];
    entry.key = key;
    entry.value = std::move(value);
    link(entry);
    return entry.value;
  }

 private:
  static constexpr std::size_t kChainsOfEntry = 4;  // at least, so that most chains are empty

  struct Entry {
    Key key;
    T value;
    const Entry* next = nullptr;
  };

  [[nodiscard]] std::size_t chain_of(const Key& key) const {
    return (Hash{}(key)*0x9E3779B97F4A7C15ULL >> 32U) & (chains_.size() - 1);
  }
  void link(Entry& entry) { entry.next = std::exchange(chains_[chain_of(entry.key)], &entry); }
  void grow() {
    constexpr std::size_t kLeastChains = 256;
    chains_.assign(chains_.empty() ? kLeastChains : 2 * chains_.size(), nullptr);
    for (std::size_t i = 0; i < size_; ++i) link(*entries_[i]);
  }
  void undo_last() override {
    const Entry& newest = *entries_[--size_];
    chains_[chain_of(newest.key)] = newest.next;
  }
  void clear() override {
    size_ = 0;
    chains_.clear();
  }

  std::vector<std::unique_ptr<Entry>> entries_;  // those from `size_` on are spare
  std::size_t size_ = 0;
  std::vector<const Entry*> chains_;  // a power of two
};

}  // namespace heapsum::report
