#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Judges `heapsum run --where` on random programs and expressions: judge_where.py HEAPSUM [--seed S] [--programs N]

An interpreter of its own runs each program on all inputs within the bounds, with numbers from a small range. Each flow on
which the expression is true for some input must be listed. Each printed input must take its path and make the expression true,
here and on the concrete machine."""
import argparse
import collections
import json
import pathlib
import random
import subprocess
import tempfile

NUMBERS = (0, 1, 2)
MOST_STEPS = 60
MODES = (["--mode", "summary"], ["--mode", "summary"], ["--mode", "summary"], ["--sets", "listed"], ["--mode", "lazy"],
         ["--mode", "lazier"], ["--mode", "lazier#"])
BOUNDS = (["--k", "2"], ["--k", "3"], ["--scope", "Node=3", "--k", "none", "--unwind", "4"])
COMPARISONS = {"=": lambda a, b: a == b, "!=": lambda a, b: a != b, "<": lambda a, b: a < b}


class Maker:
    """An expression is a tuple that reads as its text in Javalite, so `text` only adds the brackets."""

    def __init__(self, seed):
        self.dice = random.Random(seed)
        self.variables = ["this", "p", "x"]
        self.has_old = False

    def old(self, make):
        self.has_old = False
        value = make()
        self.has_old = True
        return ("old", value)

    def reference(self):
        if self.has_old and self.dice.random() < 0.25:
            return self.old(self.reference)
        variable = self.dice.choice(self.variables)
        if self.dice.random() < 0.55:
            return variable
        return (variable if self.dice.random() < 0.8 else self.reference(), "$", self.dice.choice(["next", "next", "other"]))

    def number(self):
        if self.has_old and self.dice.random() < 0.3:
            return self.old(self.number)
        return self.dice.choice([lambda: "n", lambda: self.dice.choice(NUMBERS), lambda: (self.reference(), "$", "val"),
                                 lambda: (self.reference(), "$", "val"), lambda: (self.number(), "+", 1)])()

    def comparison(self):
        if self.dice.random() < 0.4:
            return (self.number(), self.dice.choice(list(COMPARISONS)), self.number())
        return (self.reference(), self.dice.choice(["=", "!="]), self.dice.choice(["null", self.reference()]))

    def statement(self, depth):
        holder = self.dice.choice(self.variables)
        kinds = [lambda: (holder, "$", "val", ":=", self.number()), lambda: ("x", ":=", self.reference()),
                 lambda: (holder, "$", self.dice.choice(["next", "other"]), ":=", self.reference())] * 3
        kinds += [lambda: ("x", ":=", ("new", "Node")), lambda: ("p", ":=", self.reference()),
                  lambda: (self.dice.choice(["assert", "assume"]), self.comparison())]
        if depth > 0:
            kinds += [lambda: ("if", self.comparison(), self.block(depth - 1), "else", self.block(depth - 1))] * 6
            kinds += [lambda: ("while", ("x", "!=", "null"), ("begin", self.statement(0), ("x", ":=", ("x", "$", "next"))))]
        return self.dice.choice(kinds)()

    def block(self, depth):
        return ("begin", *(self.statement(depth) for _ in range(self.dice.randint(1, 3))), "true")

    def body(self):
        result = ("if", self.comparison(), "true", "else", "false")
        return ("var", "Node", "x", ":=", ("this", "$", "next"), "in", ("begin", self.block(2), result))

    def question(self, depth=2):
        self.variables, self.has_old = ["this", "p"], True
        kinds = [self.comparison] * 4 + [lambda: "result"]
        if depth > 0:
            kinds += [lambda: (self.question(depth - 1), self.dice.choice(["and", "and", "or"]), self.question(depth - 1))] * 3
            kinds += [lambda: ("not", self.question(depth - 1))]
        return self.dice.choice(kinds)()


def text(e):
    return f"({' '.join(map(text, e))})" if isinstance(e, tuple) else str(e)


class Ended(Exception):
    pass


class Choices:
    """An input that is chosen as it is read. Objects are numbers, and `this` is 0."""

    def __init__(self, prefix, k, scope):
        self.prefix, self.k, self.scope = prefix, k, scope
        self.taken, self.depths, self.known = [], [0], {}

    def choose(self, options):
        at = len(self.taken)
        self.taken.append((self.prefix[at] if at < len(self.prefix) else 0, len(options)))
        return options[self.taken[-1][0]]

    def read(self, holder, field):
        if (holder, field) not in self.known:
            depth, count = 1 if holder is None else self.depths[holder] + 1, len(self.depths)
            targets = [None, *range(count + (depth <= self.k and count < self.scope))]
            self.known[holder, field] = self.choose(NUMBERS if field in ("val", "n") else targets)
            if field not in ("val", "n") and self.known[holder, field] == count:
                self.depths.append(depth)
        return self.known[holder, field]


class Literal:
    def __init__(self, witness):
        numbers = {name: at for at, name in enumerate(sorted(witness["objects"], key=lambda name: name != witness["this"]))}
        self.known = {(None, name): numbers.get(value, value) for name, value in witness["arguments"].items()}
        for name, one in witness["objects"].items():
            self.known.update({(numbers[name], field): numbers.get(value, value) for field, value in one["fields"].items()})

    def read(self, holder, field):
        return self.known.get((holder, field), 0 if field in ("val", "n") else None)


class Run:
    def __init__(self, given, body, question):
        self.given, self.written, self.flow, self.steps, self.allocated = given, {}, [], 0, 0
        roots = {"this": 0, "p": given.read(None, "p"), "n": given.read(None, "n")}
        self.variables = dict(roots)
        try:
            roots["result"], self.outcome = self.value(body), "returned"
        except Ended as end:
            self.outcome = str(end)
        self.key = (tuple(self.flow), self.outcome)
        self.variables = roots
        try:
            self.holds = self.outcome not in ("cut", "excluded") and self.value(question)
        except Ended:
            self.holds = False

    def decide(self, truth):
        self.flow.append(truth)
        return truth

    def holder(self, e):
        target = self.value(e)
        if self.decide(target is None):
            raise Ended("null dereference")
        return target

    def value(self, e):
        match e:
            case int():
                return e
            case "true" | "false" | "null":
                return {"true": True, "false": False, "null": None}[e]
            case str():
                if e not in self.variables:
                    raise Ended("no result")
                return self.variables[e]
            case (base, "$", field):
                return self.field(self.holder(base), field)
            case (base, "$", field, ":=", value):
                value = self.value(value)
                self.written[self.holder(base), field] = value
            case (name, ":=", value):
                self.variables[name] = self.value(value)
            case ("var", _, name, ":=", value, "in", body):
                self.variables[name] = self.value(value)
                return self.value(body)
            case ("begin", *steps):
                return [self.value(step) for step in steps][-1]
            case ("new", _):
                self.allocated -= 1
                self.written.update({(self.allocated, f): v for f, v in (("next", None), ("other", None), ("val", 0))})
                return self.allocated
            case ("old", inner):
                now, self.written = self.written, {}
                value, self.written = self.value(inner), now
                return value
            case _:
                return self.operation(e)

    def field(self, holder, field):
        return self.written[holder, field] if (holder, field) in self.written else self.given.read(holder, field)

    def operation(self, e):
        match e:
            case ("if", test, yes, "else", no):
                return self.value(yes if self.decide(self.value(test)) else no)
            case ("while", test, body):
                while self.decide(self.value(test)):
                    self.steps += 1
                    if self.steps > MOST_STEPS:
                        raise Ended("cut")
                    self.value(body)
            case ("assert" | "assume" as kind, test):
                if not self.decide(self.value(test)):
                    raise Ended("excluded" if kind == "assume" else "assertion failure")
            case ("not", inner):
                return not self.value(inner)
            case (left, "and", right):
                return self.value(left) and self.value(right)
            case (left, "or", right):
                return self.value(left) or self.value(right)
            case (left, "+", right):
                return (self.value(left) + self.value(right) + 2**31) % 2**32 - 2**31
            case (left, operator, right):
                return COMPARISONS[operator](self.value(left), self.value(right))


def true_flows(body, question, k, scope):
    """Returns the flows on which the expression holds for some input, or None if there are too many inputs."""
    flows, prefix = set(), []
    for _ in range(6000):
        given = Choices(prefix, k, scope)
        run = Run(given, body, question)
        if run.holds:
            flows.add(run.key)
        while given.taken and given.taken[-1][0] + 1 == given.taken[-1][1]:
            given.taken.pop()
        if not given.taken:
            return flows
        prefix = [choice for choice, _ in given.taken]
        prefix[-1] += 1
    return None


def judge(heapsum, seed, file, tally):
    maker = Maker(seed)
    body, question = maker.body(), maker.question()
    mode, bounds = maker.dice.choice(MODES), maker.dice.choice(BOUNDS)
    k, scope = (int(bounds[1]), 99) if bounds[0] == "--k" else (99, 3)
    # Lazier and lazier# count only the objects that they use, so their paths have other inputs at the bounds.
    discovers_late = "lazier" in mode[1]
    expected = true_flows(body, question, k, scope)
    if expected is None:
        return
    file.write_text(f"(((class Node ([Node next] [Node other] [int val]) ((bool m [Node p] [int n] {text(body)})))) (Node m))")
    about = f"seed {seed}: {mode} {bounds} --where '{text(question)}' on {file.read_text()}"

    def run(*words, given=None):
        command = [heapsum, "run", file, "--format", "json", "--brief", *words]
        done = subprocess.run(command, input=given, capture_output=True, text=True, check=False)
        assert done.returncode == 0, f"{done.stderr} {about}"
        return json.loads(done.stdout)

    plain = {path["number"]: path for path in run(*mode, *bounds, "--witness")["paths"]}
    asked = run(*mode, *bounds, "--where", text(question))
    flow_of = {number: Run(Literal(path["witness"]), body, "true").key for number, path in plain.items()
               if path["outcome"] not in ("cut", "excluded")}
    holding = [path for path in asked["paths"] if path["answer"] == "holds"]
    for path in asked["paths"]:
        assert all(path[key] == plain[path["number"]][key] for key in ("outcome", "condition")), about
    for path in holding:
        again = Run(Literal(path["witness"]), body, question)
        assert again.holds and again.key == flow_of[path["number"]], f"path {path['number']} is wrong; {about}"
        assert len(path["witness"]["objects"]) <= scope or discovers_late, about
    for path in holding[-1:]:
        again = run("--mode", "concrete", "--heap", "-", "--where", text(question), given=json.dumps(path["witness"]))
        assert again["answers"] == {"holds": 1, "may": 0}, about
    listed = {flow_of.get(path["number"]) for path in asked["paths"]}
    if not discovers_late or scope < 99:
        assert expected & set(flow_of.values()) <= listed, f"a path is missing; {about}"
    tally.update({"programs": 1, "complete paths": len(flow_of), "cut paths": asked["stats"]["paths"]["cut"], **asked["answers"]})


def main():
    options = argparse.ArgumentParser()
    options.add_argument("heapsum")
    options.add_argument("--seed", type=int, default=0)
    options.add_argument("--programs", type=int, default=300)
    given = options.parse_args()
    tally, seed = collections.Counter(), given.seed
    with tempfile.TemporaryDirectory() as folder:
        while tally["programs"] < given.programs:
            judge(given.heapsum, seed, pathlib.Path(folder) / "random.javalite", tally)
            seed += 1
    print(json.dumps(tally))


if __name__ == "__main__":
    main()
