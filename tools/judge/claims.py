# SPDX-License-Identifier: Apache-2.0
"""What heapsum claims of a program, and which observations on a JVM contradict that."""
import json
import re
import subprocess
from collections.abc import Sequence
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

from jvm import Fact, Failure, JudgeError, Observed

KINDS = {
    "java.lang.NullPointerException": "null dereference", "java.lang.ArithmeticException": "division by zero",
    "java.lang.ArrayIndexOutOfBoundsException": "index out of bounds", "java.lang.AssertionError": "assertion failure",
    "java.lang.NegativeArraySizeException": "negative array size", "java.lang.ClassCastException": "class cast failure",
    "java.lang.ArrayStoreException": "array store failure",
}
CLAUSE_KINDS = {"precondition": {"precondition failure"}, "assert": {"assertion failure"},
                "postcondition or invariant": {"postcondition failure", "invariant failure"}}
WORK = 400_000
SECONDS_WITHOUT_COUNTED_WORK = 1
SECONDS_OF_A_HANG = 600


@dataclass(frozen=True)
class Finding:
    """A wrong claim. Two findings are the same if they differ only in lines and sequences."""

    kind: str  # safe, pass, unlisted, fact or crash
    subject: str
    thrown: str = ""
    detail: str = field(default="", compare=False)
    sequence: int = field(default=-1, compare=False)
    fact: Fact | None = field(default=None, compare=False)

    def __str__(self) -> str:
        return f"{self.kind}: {self.subject}{f' fails with {self.thrown}' if self.thrown else ''}{self.detail}"


@dataclass
class Claims:
    """The JSON report of `heapsum check`. It is empty if heapsum refused the program or crashed."""

    report: dict[str, Any] = field(default_factory=dict)
    refusal: str = ""
    crash: str = ""

    def methods(self) -> list[dict[str, Any]]:
        return list(self.report.get("methods", []))

    def facts(self) -> list[Fact]:
        if "assumptions" in self.report:
            return [Fact(one["class"], one["predicate"], one["condition"]) for one in self.report["assumptions"]["proved"]]
        return [Fact(owner, "invariant", one) for owner, conditions in self.report.get("kept", {}).items() for one in conditions]

    def _entries(self, failure: Failure) -> list[dict[str, Any]]:
        """Returns the entries for the failing method. An entry has the simple or the nested name of a class."""
        owner = re.split(r"[.$]", failure.owner)[-1]
        name = owner if failure.method == "<init>" else failure.method
        entries = [(one["entry"].split(".")[-2:], one) for one in self.methods()]
        nested = failure.owner.removeprefix("p.")
        labels = {owner, owner + "Stub", nested, nested.replace("$", "-"), re.split(r"\$(?=\D)", nested)[-1]}
        own = [one for entry, one in entries if entry[0] in labels and entry[-1] == name]
        # A method of an abstract class may be listed under a subclass. Generated names with a number are not reused.
        inherited = [one for entry, one in entries if entry[-1] == name and name[-1].isdigit()]
        return own or (inherited if owner.startswith(("Front", "Source", "Base")) else [])

    def _is_listed(self, failure: Failure) -> bool:
        owner = failure.owner.replace("$", ".")
        names = {"<init>", owner.rpartition(".")[2]} if failure.method == "<init>" else {failure.method.replace("$", ".")}
        listed = (one["method"].partition("(")[0].strip().replace("$", ".")
                  for one in self.report.get("assumptions", {}).get("not_checked", []))
        return any(f".{owner}.{name}".endswith(f".{one}") for one in listed for name in names)

    def _is_excluded_at(self, line: int, failure: Failure) -> bool:
        """Tells whether every property of the line that could be this failure is pass or not reached."""
        here = [one for one in self.report["properties"]
                if one["where"]["line"] == line and one["where"].get("file", "App.java").endswith("App.java")]
        if failure.origin == "clause":
            here = [one for one in here if one["kind"] in CLAUSE_KINDS[failure.thrown]]
        elif failure.origin == "program":
            here = [one for one in here if one["kind"] in (KINDS.get(failure.thrown), "uncaught exception")]
        if failure.origin != "clause" and any(one["reasons"] for one in self._entries(failure)):
            # heapsum lists no property for code that it did not get to, so the line must have this very one.
            exact = (one["kind"] == KINDS.get(failure.thrown) and not one["where"]["text"].startswith("new ") for one in here)
            if failure.origin == "library" or not any(exact):
                return False
        return bool(here) and all(one["standing"] in ("pass", "not reached") for one in here)

    def _contradiction(self, failure: Failure) -> tuple[str, str] | None:
        if not re.match(r"p\.(?!Peer)", failure.owner):
            return None  # The method is in another file than the checked one.
        if failure.method == "values":
            return None  # javac wrote it. It fails only if the enum's initialiser does, and then all its methods do.
        verdicts = [one["verdict"] for one in self._entries(failure)]
        is_checked = bool(verdicts) and len(verdicts) >= failure.overloads
        if not is_checked and self._is_listed(failure):
            return None
        if self.report["verdict"] == "safe" and not is_checked:
            return "unlisted", "; the file is safe, and the method is neither checked nor listed as not checked"
        if is_checked and all(one == "safe" for one in verdicts):
            return "safe", "; heapsum calls the method safe"
        is_excluded = failure.lines and all(self._is_excluded_at(line, failure) for line in failure.lines)
        if is_excluded and (is_checked or failure.origin == "clause"):
            return "pass", "; heapsum says pass or not reached"
        if not verdicts and failure.method != "<clinit>":
            return "unlisted", "; the method is neither checked nor listed as not checked"
        return None

    def findings(self, seen: Observed) -> list[Finding]:
        if not self.report:
            return [Finding("crash", self.crash)] if self.crash else []
        found = [Finding("fact", str(fact), "", " does not hold", sequence, fact) for fact, sequence in seen.broken.items()]
        for failure, sequence in seen.failures.items():
            if wrong := self._contradiction(failure):
                where = f" at line {', '.join(map(str, failure.lines))}" if failure.lines else ""
                found.append(Finding(wrong[0], failure.name(), failure.thrown, where + wrong[1], sequence))
        return list(dict.fromkeys(found))


class Heapsum:
    def __init__(self, binary: str) -> None:
        self._command = [binary, "check", "--replay", "off", "-j", "1", "--report", "json"]
        # The first release cannot count work, so its results on a program that reaches the limit depend on the clock.
        counts_work = "--max-work" in subprocess.run([binary, "check", "--help"], capture_output=True, text=True).stdout
        self._command += ["--max-work", str(WORK)] if counts_work else ["--timeout", str(SECONDS_WITHOUT_COUNTED_WORK)]

    def check(self, subject: Path, options: Sequence[str]) -> Claims:
        try:
            done = subprocess.run([*self._command, *options, subject], capture_output=True, text=True, timeout=SECONDS_OF_A_HANG)
        except subprocess.TimeoutExpired:
            return Claims(crash=f"heapsum did not end in {SECONDS_OF_A_HANG} seconds")
        if done.returncode in (0, 5, 10):
            return Claims(json.loads(done.stdout))
        if done.returncode == 1:
            raise JudgeError(f"heapsum does not accept the judge's command:\n{done.stderr}")
        if done.returncode == 2:
            return Claims(refusal=done.stderr.strip().partition("\n")[0])
        return Claims(crash=f"heapsum ended with status {done.returncode}")
