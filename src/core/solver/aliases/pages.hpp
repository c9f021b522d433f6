// SPDX-License-Identifier: Apache-2.0
// An array whose copies share their pages. A fork therefore costs a pointer for each page, and then the pages that change.
//
// Outside a search, an edit first makes its page private. A search edits in place, even a shared page, since it takes all changes
// back before another closure is used. It flags those pages, and a copy that is made during the search gets its own.
#pragma once

#include <array>
#include <cstdint>

#include <boost/container/small_vector.hpp>

#include <heapsum/base/counted.hpp>

#include "aliases/workspace.hpp"

namespace heapsum::solver::aliases {

/// The bytes of some pages that exist. If it is null, nobody counts them.
using Account = Counted<std::size_t>;

template <typename T>
class Pages {
 public:
  explicit Pages(Workspace& ws) : ws_(ws) {}
  /// The pages that the copy comes to allocate are charged to the account.
  Pages(const Pages& other, Account account)
      : ws_(other.ws_), account_(std::move(account)), pages_(other.pages_) {
    ws_.work += pages_.size() / 4;
    if (!ws_.is_trailed()) return;
    for (Counted<Page>& page : pages_)
      if (page->is_edited != 0) make_private(page);
  }
  Pages(const Pages&) = delete;
  Pages& operator=(const Pages&) = delete;

  const T& operator[](std::uint32_t i) const { return pages_[i / kSize]->items[i % kSize]; }
  [[gnu::always_inline]] T& edit(std::uint32_t i) {
    Counted<Page>& page = pages_[i / kSize];
    if (ws_.is_trailed()) {
      ws_.set(page->is_edited, 1);
    } else if (page.is_shared()) {
      make_private(page);
    }
    return page->items[i % kSize];
  }
  /// Makes room for so many items. No item moves, so a search may do this, and need not take it back.
  void reserve(std::uint32_t count) {
    while (pages_.size() * kSize < count) pages_.push_back(Counted<Page>::make(account_));
  }
  [[nodiscard]] const Account& account() const { return account_; }

 private:
  static constexpr std::uint32_t kSize = 16;
  struct Page {
    explicit Page(Account to) : account(std::move(to)) { charge(); }
    Page(Account to, const Page& like) : account(std::move(to)), items(like.items) { charge(); }
    Page(const Page&) = delete;
    Page& operator=(const Page&) = delete;
    ~Page() {
      if (account) *account -= sizeof(Page);
    }
    void charge() const {
      if (account) *account += sizeof(Page);
    }

    Account account;
    std::uint32_t is_edited = 0;  // by the running search
    std::array<T, kSize> items{};
  };

  [[gnu::noinline]] void make_private(Counted<Page>& page) {
    ws_.work += kSize / 4;
    page = Counted<Page>::make(account_, *page);
  }

  Workspace& ws_;
  Account account_;
  boost::container::small_vector<Counted<Page>, 4> pages_;
};

}  // namespace heapsum::solver::aliases
