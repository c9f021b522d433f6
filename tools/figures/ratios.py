# SPDX-License-Identifier: Apache-2.0
"""Measures the time of a summary over that of the best lazy policy, and finds a bound at which the ratio is meaningful."""
import math
import statistics
from collections.abc import Callable
from dataclasses import dataclass, replace

from measuring import Bench, count

LAZY_POLICIES = ["lazier#", "lazier", "lazy"]
LARGEST_BOUND = 1000
TIMEOUT = 10  # processor seconds of a run, by default


@dataclass(frozen=True)
class Run:
    policy: str
    seconds: float
    paths: int | None  # complete paths; None if the run was stopped
    cut: int = 0
    megabytes: int = 0

    @property
    def stopped(self) -> bool:
        return self.paths is None

    def cells(self) -> list[str]:
        return ["stopped", f"> {self.seconds:.1f}"] if self.paths is None else [count(self.paths), f"{self.seconds:.3f}"]


def shown(ratio: float) -> str:
    return f"{ratio:.0f}" if ratio >= 10 else f"{ratio:.1f}" if ratio >= 1 else f"{ratio:.2g}"


@dataclass(frozen=True)
class Ratio:
    flags: str
    summary: Run
    lazy: Run

    @property
    def value(self) -> float:
        return self.summary.seconds / self.lazy.seconds

    @property
    def slower(self) -> float:
        return max(self.summary.seconds, self.lazy.seconds)

    @property
    def known(self) -> bool:
        return not (self.summary.stopped and self.lazy.stopped)

    @property
    def mark(self) -> str:
        """Is empty if both runs ended. Otherwise the value is only a lower or an upper bound."""
        return "> " if self.summary.stopped else "< " if self.lazy.stopped else ""

    def __str__(self) -> str:
        return self.mark + shown(self.value) if self.known else "unknown"

    def cells(self) -> list[str]:
        policy = "none" if self.lazy.stopped else self.lazy.policy
        return [f"`{self.flags}`", *self.summary.cells(), policy, *self.lazy.cells(), str(self)]


def next_bound(times: dict[int, float], enough: float) -> int:
    """Extrapolates the last two times exponentially. Short times are mostly noise, so a bound grows by a third at most."""
    *earlier, bound = sorted(times)
    step = max(1, bound // 3)
    if earlier and times[bound] > times[earlier[-1]]:
        growth = math.log(times[bound] / times[earlier[-1]]) / (bound - earlier[-1])
        step = min(step, math.ceil(math.log(1.3 * enough / times[bound]) / growth))
    return min(bound + step, LARGEST_BOUND)


@dataclass(frozen=True)
class Program:
    bench: Bench
    file: str

    def run(self, flags: str, policy: str, limit: float) -> Run:
        # The limit is ours, since --timeout counts wall time, which depends on the load.
        done = self.bench.measure(str(self.bench.binary), "run", self.file, *flags.split(), "--mode", policy,
                                  "-q", "-j", "1", "--format", "json", "--timeout", "0", limit=limit)
        if done.killed or not done.report["complete"]:
            return Run(policy, done.seconds, None, megabytes=done.megabytes)
        paths = done.report["stats"]["paths"]
        return Run(policy, max(done.seconds, 0.001), paths["complete"], paths["cut"], done.megabytes)

    def flows(self, flags: str, policy: str) -> int | None:
        """Counts the flows among the complete paths. It has no time limit, so it is for a run that is known to end."""
        row = self.bench.heapsum("compare", self.file, *flags.split(), "--modes", policy, "--format", "json",
                                 "--timeout", "0").report["rows"][0]
        return int(row["figures"]["flows"]) if row["status"] == "finished" else None

    def probe(self, flags: str, policy: str) -> Ratio:
        """Compares the summary with one lazy policy only."""
        return Ratio(flags, self.run(flags, "summary", self.bench.timeout), self.run(flags, policy, self.bench.timeout))

    def ratio_on_same_flows(self, flags: str) -> Ratio:
        """Compares with the fastest lazy policy that has as many flows as the summary. Lazy always has."""
        if self.file.endswith(".java"):
            self.run(flags, "summary", self.bench.timeout)  # the first run compiles the source
        probe = self.probe(flags, "lazy")
        if probe.summary.stopped:
            return probe
        others = [self.run(flags, policy, probe.lazy.seconds) for policy in LAZY_POLICIES if policy != "lazy"]
        for other in sorted(others, key=lambda run: run.seconds):
            is_faster = not other.stopped and other.seconds < probe.lazy.seconds
            if is_faster and self.flows(flags, other.policy) == probe.summary.paths:
                return replace(probe, lazy=other)
        return probe

    def with_best_policy(self, probe: Ratio) -> Ratio:
        """Gives each other lazy policy the time of the best so far."""
        best = probe.lazy
        for policy in LAZY_POLICIES:
            if policy != probe.lazy.policy:
                other = self.run(probe.flags, policy, self.bench.timeout if best.stopped else best.seconds)
                best = min(best, other, key=lambda run: (run.stopped, run.seconds))
        return replace(probe, lazy=best)

    def ratio_at(self, flags: str) -> Ratio:
        return self.with_best_policy(self.probe(flags, LAZY_POLICIES[0]))

    def raised(self, flags: Callable[[int], str], bound: int, enough: float,
               binds: Callable[[Run], bool] = lambda _: True) -> tuple[int, Ratio]:
        """Raises a bound until the slower side takes enough seconds. If neither side ends there, returns the bound before."""
        times: dict[int, float] = {}
        last: Ratio | None = None
        stopped: dict[int, Ratio] = {}
        while True:
            now = stopped.pop(bound, None) or self.probe(flags(bound), last.lazy.policy if last else LAZY_POLICIES[0])
            if now.mark and last and bound > max(times) + 1:  # a bound that was skipped may give an exact ratio
                stopped[bound] = now
                bound = (bound + max(times)) // 2
                continue
            is_last = bound >= LARGEST_BOUND or not binds(now.summary)
            if now.slower >= enough or now.mark or is_last:
                now = self.with_best_policy(now)
                if last and not now.known:
                    return max(times), self.with_best_policy(last)
                if now.slower >= enough or now.mark or is_last:
                    return bound, now
            last, times[bound] = now, now.slower
            bound = min([next_bound(times, enough), *stopped])

    def ratio(self, enough: float = 1.0) -> Ratio:
        """Raises --k and --unwind together, and then --unwind alone if the next k is out of reach."""
        k, ratio = self.raised(lambda k: f"--k {k} --unwind {k + 1}", 1, enough)
        if ratio.slower >= enough or not ratio.summary.cut:
            return ratio
        return self.raised(lambda unwind: f"--k {k} --unwind {unwind}", k + 1, enough, lambda run: run.cut > 0)[1]

    def ratio_without_k(self, enough: float = 1.0) -> Ratio:
        return self.raised(lambda unwind: f"--k none --unwind {unwind}", 1, enough, lambda run: run.cut > 0)[1]


def totals(ratios: dict[str, Ratio]) -> str:
    """States the worst ratio and the geometric mean, in which a stopped run counts with the time that it got."""
    known = {name: ratio for name, ratio in ratios.items() if ratio.known}
    if not known:
        return "No ratio is known."
    worst = max(known, key=lambda name: known[name].value)
    marks = [ratio.mark for ratio in known.values()]
    mean = statistics.geometric_mean(ratio.value for ratio in known.values())
    return (f"The worst ratio is {known[worst]}, of {worst}. The geometric mean of {len(known)} is {shown(mean)} "
            f"(lower bounds: {marks.count('> ')}, upper bounds: {marks.count('< ')}, unknown: {len(ratios) - len(known)}).")
