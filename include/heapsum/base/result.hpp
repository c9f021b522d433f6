// SPDX-License-Identifier: Apache-2.0
// Result<T, E>: a value or an error, never both. Unlike std::expected, it checks each access in
// every build, and the compiler warns where one is dropped.
#pragma once

#include <expected>
#include <utility>

#include <heapsum/base/check.hpp>

namespace heapsum {

template <typename E>
struct Failure {
  E error;
};

template <typename T, typename E>
class [[nodiscard]] Result {
 public:
  Result(T value) : content_(std::in_place, std::move(value)) {}
  Result(Failure<E> f) : content_(std::unexpect, std::move(f.error)) {}

  [[nodiscard]] bool ok() const { return content_.has_value(); }
  explicit operator bool() const { return ok(); }
  [[nodiscard]] const T& value() const& { return HS_CHECK(ok()), *content_; }
  [[nodiscard]] T&& value() && { return HS_CHECK(ok()), *std::move(content_); }
  [[nodiscard]] const E& error() const { return HS_CHECK(!ok()), content_.error(); }

 private:
  std::expected<T, E> content_;
};

}  // namespace heapsum
