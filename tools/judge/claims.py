# SPDX-License-Identifier: Apache-2.0
"""What heapsum claims of a program, and which observations on a JVM contradict that."""
import re
from dataclasses import dataclass
from typing import Any

from asking import Request
from findings import Finding
from heapsum import Answer
from jvm import Fact, Failure, Observed

KINDS = {
    "java.lang.NullPointerException": "null dereference", "java.lang.ArithmeticException": "division by zero",
    "java.lang.ArrayIndexOutOfBoundsException": "index out of bounds", "java.lang.AssertionError": "assertion failure",
    "java.lang.NegativeArraySizeException": "negative array size", "java.lang.ClassCastException": "class cast failure",
    "java.lang.ArrayStoreException": "array store failure",
}
CLAUSE_KINDS = {"precondition": {"precondition failure"}, "assert": {"assertion failure"},
                "postcondition or invariant": {"postcondition failure", "invariant failure"}}


@dataclass(frozen=True)
class Claims:
    request: Request
    answer: Answer

    @property
    def report(self) -> dict[str, Any]:
        return self.answer.report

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
        nested = failure.owner.partition(".")[2]
        labels = {owner, owner + "Stub", nested, nested.replace("$", "-"), re.split(r"\$(?=\D)", nested)[-1]}
        own = [one for entry, one in entries if entry[0] in labels and entry[-1] == name]
        # A method of an abstract class may be listed under a subclass. Generated names with a number are not reused.
        inherited = [one for entry, one in entries if entry[-1] == name and name[-1].isdigit()]
        return own or (inherited if owner.startswith(("Front", "Source", "Base", "Peer", "App")) else [])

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

    def _rests_on_unproved_contract(self, failure: Failure) -> bool:
        """A modular verdict claims nothing if it says that it trusts a callee which is a violation or was not selected."""
        verdicts = {one["entry"]: one["verdict"] for one in self.methods()}
        trusted = {word for fact in self.report.get("assumptions", {}).get("trusted", []) if fact["name"] == "jml-contract"
                   for word in fact["sentence"].split()}
        return any(callee in trusted and verdicts.get(callee) in (None, "violation")
                   for one in self._entries(failure) for callee in one.get("options", {}).get("by_contract", []))

    def _contradiction(self, failure: Failure) -> tuple[str, str] | None:
        if not self.request.covers(failure) or self._rests_on_unproved_contract(failure):
            return None
        if failure.method == "values":
            return None  # javac wrote it. It fails only if the enum's initialiser does, and then all its methods do.
        verdicts = [one["verdict"] for one in self._entries(failure)]
        is_checked = bool(verdicts) and len(verdicts) >= failure.overloads
        if not is_checked and self._is_listed(failure):
            return None
        if self.answer.is_positive and not is_checked:
            return "unlisted", "; the file is safe, and the method is neither checked nor listed as not checked"
        if is_checked and (self.answer.is_positive or all(one == "safe" for one in verdicts)):
            return "safe", "; heapsum calls the method safe"
        is_excluded = failure.lines and all(self._is_excluded_at(line, failure) for line in failure.lines)
        if is_excluded and (is_checked or failure.origin == "clause"):
            return "pass", "; heapsum says pass or not reached"
        if not verdicts and failure.method != "<clinit>":
            return "unlisted", "; the method is neither checked nor listed as not checked"
        return None

    def findings(self, seen: Observed) -> list[Finding]:
        if not self.report:
            return [Finding("crash", self.answer.crash)] if self.answer.crash else []
        found = [Finding("fact", str(fact), "", " does not hold", sequence, fact) for fact, sequence in seen.broken.items()]
        for failure, sequence in seen.failures.items():
            if wrong := self._contradiction(failure):
                where = f" at line {', '.join(map(str, failure.lines))}" if failure.lines else ""
                found.append(Finding(wrong[0], failure.name(), failure.thrown, where + wrong[1], sequence))
        return list(dict.fromkeys(found))
