// SPDX-License-Identifier: Apache-2.0
// The call graph of a Java program (docs/decisions/0029-one-analysis-of-bytecode.md).
//
// It has the calls between the program's methods, also those that pass through the JDK. It does not have the calls that a
// caller's own subclass or lambda makes. One thread at a time may use it.
#pragma once

#include <functional>
#include <memory>

#include <heapsum/analysis/code.hpp>
#include <heapsum/analysis/flags.hpp>

namespace heapsum::analysis {

enum class Edge : std::uint8_t {
  direct,       // to the method that the call resolves to
  override,     // to another method that a virtual call on a type of the program may select
  lambda,       // from the creation of a lambda or a method reference to its body
  initializer,  // from a use of a class to its initializer
  callback,     // through the JDK or a lambda, on an object that the program's code brings there
  assumed,      // the same, on any object that nothing rules out
};
using Edges = Flags<Edge>;
inline constexpr Edges kAllEdges = Edges::all();
/// The calls that the code itself shows.
inline constexpr Edges kEvidentCalls{Edge::direct, Edge::override, Edge::lambda, Edge::callback};

/// Code that supports exit code 0 asks surely_not. Code that only chooses inputs reads `found`.
template <typename T>
struct Answer {
  T found{};
  /// False after a limit, a native method, a class that is not an own one, an undescribed method of the JDK, or an edge of a
  /// kind that was not asked for.
  bool is_complete = true;

  [[nodiscard]] bool surely_not(const auto& test) const {
    return is_complete && !std::invoke(test, found);
  }
};

struct Target {
  MethodPlace to;
  Edge edge;
  const Klass* receiver = nullptr;     // the call selects it on objects of this class
  const Function* function = nullptr;  // or on this function
};

struct Reach {
  Edges edges = kAllEdges;
  std::size_t most = ~std::size_t{0};  // methods
  /// The client knows that the other targets cannot run, or that they do not matter to it.
  std::function<bool(const Target&)> admits{};
  /// Rapid type analysis: the only receivers are the objects that the reached code allocates.
  bool has_only_new_receivers = false;
  /// The verdict names the fact `no-reflection`, so undescribed code only makes virtual calls on what it is given.
  bool trusts_no_reflection = false;
};

class Callbacks;

class CallGraph : public Code {
 public:
  CallGraph(Hierarchy& hierarchy, std::vector<std::string> classes);
  CallGraph(const CallGraph&) = delete;
  CallGraph& operator=(const CallGraph&) = delete;
  ~CallGraph();

  Answer<std::vector<Target>> targets(const Point& at, Edges edges);
  /// Returns the own methods that have an edge to the method. One may occur twice.
  std::vector<MethodPlace> callers(const MethodPlace& method, Edges edges);
  /// Returns these methods and the own ones that may run them, the nearest first.
  std::vector<MethodPlace> reaching(std::vector<MethodPlace> methods, Edges edges);
  /// Returns these methods and those that they may run, the nearest first. Abstract methods are among them.
  Answer<std::vector<MethodPlace>> reached(const std::vector<MethodPlace>& from,
                                           const Reach& how = {});
  /// Returns the methods that these instructions may run.
  Answer<std::vector<MethodPlace>> reached_by(const std::vector<Point>& from,
                                              const Reach& how = {});

 private:
  class Walk;
  struct Callers;

  std::unique_ptr<Callbacks> callbacks_;
  std::unique_ptr<Callers> callers_;
};

/// Returns the method with code that a call resolves to, unless it is the JDK's.
std::optional<MethodPlace> direct_target(Hierarchy& hierarchy, const classfile::MethodRef& call);

}  // namespace heapsum::analysis
