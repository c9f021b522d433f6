// SPDX-License-Identifier: Apache-2.0
#include <heapsum/analysis/calls.hpp>

#include <algorithm>
#include <unordered_set>
#include <utility>

#include "callbacks.hpp"

namespace heapsum::analysis {
namespace {

using classfile::Opcode;

/// While a method runs, the initializers of its class and of the superclasses have begun.
void add_initializers(Code& code, const std::string& used, const Klass& from,
                      std::vector<Target>& all) {
  if (used == from.name || code.is_jdks(used)) return;
  for (const Klass* k : code.hierarchy().above_of(used)) {
    if (k->file == nullptr || code.is_jdks(k->name) ||
        (!k->is_interface() && code.hierarchy().is_below(from.name, k->name)))
      continue;
    for (const classfile::Method* m : code.hierarchy().path().methods_named(*k->file, "<clinit>"))
      all.push_back({{k, m}, Edge::initializer});
  }
}

/// Returns the targets that follow from the instruction and the class hierarchy alone.
std::vector<Target> named_targets(Code& code, const Point& at) {
  std::vector<Target> all;
  if (at.op() == Opcode::getstatic || at.op() == Opcode::putstatic)
    add_initializers(code, std::string(at.field().owner.name), *at.in.owner, all);
  if (at.op() == Opcode::new_)
    add_initializers(code, name_of(*type_of(at.in, static_cast<Def>(at.index))), *at.in.owner, all);
  const Function* function = code.function(at);
  if (function == nullptr && !is_call(at.op())) return all;
  const classfile::MethodRef& ref = function != nullptr ? *function->target : at.called();
  const Opcode op = function != nullptr ? function->call : at.op();
  if (code.is_jdks(ref.owner.name)) return all;
  const Dispatch& found = code.dispatch(ref, op);
  if (found.resolved && !code.is_jdks(found.resolved->owner->name))
    all.push_back({*found.resolved, function != nullptr ? Edge::lambda : Edge::direct});
  for (const auto& [receiver, m] : found.selected)
    if (!code.is_jdks(m.owner->name) && (!found.resolved || m.method != found.resolved->method))
      all.push_back({m, Edge::override, receiver});
  if (op == Opcode::invokestatic || (function != nullptr && ref.name == "<init>"))
    add_initializers(code, std::string(ref.owner.name), *at.in.owner, all);
  return all;
}

bool is_invocation(const Point& at) {
  return is_within(at.op(), Opcode::invokevirtual, Opcode::invokedynamic);
}

}  // namespace

/// Collects the targets of instructions. It takes each hook and each function only once.
class CallGraph::Walk {
 public:
  Walk(CallGraph& graph, const Reach& how) : graph_(graph), how_(how) {}

  void step(const Point& at) {
    if (!is_within(at.op(), Opcode::getstatic, Opcode::new_)) return;
    if (how_.has_only_new_receivers) note_allocation(at);
    offer(named_targets(graph_, at));
    if (!is_invocation(at)) return;
    if (!how_.edges.has(Edge::assumed)) {
      all_.is_complete = false;
      if (how_.edges.has(Edge::callback)) offer(callbacks_.evident(at));
      return;
    }
    const ForeignCall call = callbacks_.foreign_call(at);
    all_.is_complete &= call.is_described || how_.trusts_no_reflection;
    offer(callbacks_.assumed(call.hooks.without(std::exchange(hooks_, hooks_.with(call.hooks)))));
    if (const Function* function = graph_.function(at))
      offer(callbacks_.implementing(*function->target));
    if (at.op() == Opcode::invokeinterface) offer(callbacks_.implementing(at.called()));
  }

  void add(const Target& target) {
    if (!seen_.insert(target.to.method).second) return;
    all_.is_complete &= all_.found.size() < how_.most && !target.to.method->flags.is_native() &&
                        (graph_.is_own(target.to.owner->name) || how_.trusts_no_reflection);
    if (all_.found.size() < how_.most) all_.found.push_back(target);
  }

  [[nodiscard]] Hooks hooks() const { return hooks_; }
  Answer<std::vector<Target>> targets() && { return std::move(all_); }

  Answer<std::vector<MethodPlace>> closure() && {
    std::vector<MethodPlace> methods;
    while (methods.size() < all_.found.size())
      for (const Point& at : points_of(methods.emplace_back(all_.found[methods.size()].to)))
        if (all_.is_complete || all_.found.size() < how_.most) step(at);
    return {std::move(methods), all_.is_complete};
  }

 private:
  void offer(const std::vector<Target>& targets) {
    for (const Target& target : targets) {
      const void* receiver =
          target.function != nullptr ? static_cast<const void*>(target.function) : target.receiver;
      if (how_.has_only_new_receivers && receiver != nullptr && !allocated_.contains(receiver))
        parked_[receiver].push_back(target);
      else if (target.to.method == nullptr)
        run(*target.function);
      else if (how_.admits && !how_.admits(target))
        continue;
      else if (how_.edges.has(target.edge))
        add(target);
      else
        all_.is_complete = false;
    }
  }

  /// A method reference may call the JDK, another function or an initializer in turn.
  void run(const Function& function) {
    if (how_.edges.has(Edge::assumed) && seen_.insert(&function).second) step(function.at);
  }

  void note_allocation(const Point& at) {
    const auto allocate = [&](const void* receiver) {
      if (allocated_.insert(receiver).second) offer(std::exchange(parked_[receiver], {}));
    };
    const Function* function = graph_.function(at);
    if (function != nullptr) allocate(function);
    if (function != nullptr && function->target->name == "<init>")
      allocate(&graph_.hierarchy().find(std::string(function->target->owner.name)));
    if (function != nullptr || at.op() == Opcode::new_)
      allocate(&graph_.hierarchy().find(name_of(*type_of(at.in, static_cast<Def>(at.index)))));
  }

  CallGraph& graph_;
  const Reach& how_;
  Callbacks& callbacks_ = *graph_.callbacks_;
  Answer<std::vector<Target>> all_{};
  Hooks hooks_{};
  std::unordered_set<const void*> seen_{}, allocated_{};
  std::unordered_map<const void*, std::vector<Target>>
      parked_{};  // until their receiver is allocated
};

/// The edges backwards. Each kind is indexed when it is first needed.
struct CallGraph::Callers {
  std::map<Edge, std::unordered_map<const classfile::Method*, std::vector<MethodPlace>>> by_edge{};
  std::vector<std::pair<MethodPlace, Hooks>>
      by_hooks{};  // these stand for the assumed edges to overrides, which are many

  void index(CallGraph& graph, Edge edge) {
    const auto [known, is_new] = by_edge.try_emplace(edge);
    if (!is_new) return;
    const Reach how{.edges = {edge}, .admits = [](const Target& t) {
                      return t.edge != Edge::assumed || t.function != nullptr;
                    }};
    for (const MethodPlace& m : graph.methods()) {
      Walk walk(graph, how);
      for (const Point& at : points_of(m)) walk.step(at);
      if (edge == Edge::assumed) by_hooks.emplace_back(m, walk.hooks());
      for (const Target& target : std::move(walk).targets().found)
        known->second[target.to.method].push_back(m);
    }
  }
};

CallGraph::CallGraph(Hierarchy& hierarchy, std::vector<std::string> classes)
    : Code(hierarchy, std::move(classes)),
      callbacks_(std::make_unique<Callbacks>(*this)),
      callers_(std::make_unique<Callers>()) {}

CallGraph::~CallGraph() = default;

Answer<std::vector<Target>> CallGraph::targets(const Point& at, Edges edges) {
  const Reach how{edges};
  Walk walk(*this, how);
  walk.step(at);
  return std::move(walk).targets();
}

std::vector<MethodPlace> CallGraph::callers(const MethodPlace& method, Edges edges) {
  std::vector<MethodPlace> all;
  using enum Edge;
  const std::optional<Hooks> hooks =
      edges.meets({callback, assumed}) ? callbacks_->hooks_of(*method.method) : std::nullopt;
  if (!hooks) edges = edges.without({callback, assumed});
  if (edges.has(assumed)) edges = edges.without({callback});
  if (method.method->name != "<clinit>") edges = edges.without({initializer});
  for (const Edge edge : {direct, override, lambda, initializer, callback, assumed})
    if (edges.has(edge)) {
      callers_->index(*this, edge);
      std::ranges::copy(callers_->by_edge[edge][method.method], std::back_inserter(all));
    }
  if (edges.has(assumed))
    for (const auto& [caller, used] : callers_->by_hooks)
      if (used.meets(*hooks)) all.push_back(caller);
  return all;
}

std::vector<MethodPlace> CallGraph::reaching(std::vector<MethodPlace> methods, Edges edges) {
  std::unordered_set<const classfile::Method*> seen;
  std::erase_if(methods, [&](const MethodPlace& m) { return !seen.insert(m.method).second; });
  for (std::size_t n = 0; n < methods.size(); ++n)
    for (const MethodPlace& caller : callers(methods[n], edges))
      if (seen.insert(caller.method).second) methods.push_back(caller);
  return methods;
}

Answer<std::vector<MethodPlace>> CallGraph::reached(const std::vector<MethodPlace>& from,
                                                    const Reach& how) {
  Walk walk(*this, how);
  for (const MethodPlace& m : from) walk.add({m, Edge::direct});
  return std::move(walk).closure();
}

Answer<std::vector<MethodPlace>> CallGraph::reached_by(const std::vector<Point>& from,
                                                       const Reach& how) {
  Walk walk(*this, how);
  for (const Point& at : from) walk.step(at);
  return std::move(walk).closure();
}

std::optional<MethodPlace> direct_target(Hierarchy& hierarchy, const classfile::MethodRef& call) {
  if (classfile::is_of_the_runtime(call.owner.name)) return {};
  const auto place = hierarchy.method(call);
  return place && place->method->code && !classfile::is_of_the_runtime(place->owner->name)
             ? place
             : std::nullopt;
}

}  // namespace heapsum::analysis
