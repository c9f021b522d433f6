#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Generates Java methods with loops or recursions, and plants a failure in each on a state that a JVM has reached.

usage: plant.py FOLDER FIRST_SEED METHODS [loops|recursions]

It leaves the classes Planted0, Planted1, ... in the folder. Each of their methods has thrown an IllegalMonitorStateException on a
JVM, so a prover must leave that exception open. The failure needs the whole state, so it is lost if any part of that is.
"""
import random
import subprocess
import sys
from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

PER_CLASS = 25
PROBE = "PROBE"
SHAPES = """
public class Shape { public int edge; public Shape next; public void bump() { edge++; } }
"""
SUBCLASSES = {"Square": "edge = 0;", "Circle": "edge--;"}
TALLY = "public class Tally { public static int count; }"
LATE = "public class Late { public static final int FIRST = Integer.signum(7) + 1; public static int uses; }"


@dataclass(frozen=True)
class Theme:
    """A part of the state. In statements and tests, E is a number, K a small constant, C a condition and W a word."""

    parameters: dict[str, list[str]]  # each declaration, with the arguments that it may get
    setup: str
    observed: list[str]  # numbers that never fail
    statements: list[str]
    tests: list[str]
    loops: list[str]
    variables: list[str]  # that the setup declares


def number_of(reference: str, value: str) -> str:
    return f"({reference} == null ? -9 : {value})"


def flag(condition: str) -> str:
    return f"({condition} ? 1 : 0)"


def element(of: str, index: str) -> str:
    return f"({of}.size() <= {index} ? -8 : {number_of(f'{of}.get({index})', f'{of}.get({index})')})"


NUMBERS = Theme(
    {"int n": ["0", "1", "2", "3", "5", "7"], "int x": ["0", "1", "-3", "9", "2147483646", "-2147483648"]},
    "int y = K; boolean f = false;", ["n", "x", "y", flag("f")],
    ["x = E;", "y = E;", "y++;", "x--;", "x += 2;", "f = C;", "f = !f;", "y = Math.min(E, E);"],
    ["E < E", "E == K", "E >= K", "E != E", "f", "!f"], [], ["int y", "boolean f"])
THEMES = [
    Theme({"Shape a": ["one", "two"], "Shape b": ["one", "two"]},
          "if (a == null || b == null) return; a.edge = K; Shape c = a, d = new Square();",
          ["a.edge", "b.edge", "d.edge", number_of("c", "c.edge"), number_of("a.next", "a.next.edge"),
           number_of("d.next", "d.next.edge"), flag("a == b"), flag("c == a"), flag("a instanceof Circle")],
          ["a.edge = E;", "b.edge = K;", "b.edge++;", "d.edge--;", "b.bump();", "a.bump();", "c = b;", "c = d;",
           "if (a instanceof Square) ((Square) a).edge = 0;", "if (b instanceof Circle) ((Circle) b).edge = -1;",
           "if (c != null) c = c.next;", "if (c != null) c.edge = E;", "if (c != null) c.next = d;", "a.next = null;",
           "b.next = a;", "d = new Circle();"],
          ["a == b", "c == null", "c instanceof Square", "a.next != null"], [], ["Shape c", "Shape d"]),
    Theme({}, "Shape c = null, d = new Square();",
          ["d.edge", number_of("c", "c.edge"), flag("c == d"), flag("c instanceof Circle"), flag("d.next == null"),
           "(c == null || c.next == null ? -9 : c.next.edge)", "(c == null || c.next == null || c.next.next == null ? 1 : 0)"],
          ["{ Shape e = new Circle(); e.next = c; c = e; }", "{ Shape e = new Square(); e.next = d; e.edge = K; c = e; }",
           "{ Shape e = new Square(); e.edge = E; e.next = c; c = e; }", "if (c != null) c.edge = E;", "d.next = c;",
           "if (c != null) c.next = null;", "if (c != null && c.next != null) c.next.bump();", "d = new Square();",
           "if (c != null) d = c;"],
          ["c == null", "c != d"], [], ["Shape c", "Shape d"]),
    Theme({"int[] v": ["row", "other"], "int[] w": ["row", "other"]},
          "if (v == null || w == null || v.length < 3 || w.length < 3) return; v[0] = K;",
          ["v[0]", "v[1]", "v[2]", "w[0]", "w[2]", "v.length", flag("v == w")],
          ["v[1] = E;", "w[0]++;", "w[2] = v[0];", "v[(E & 1)] = K;", "w = new int[3];", "v = w;", "w[0]--;",
           "try { w[E] = K; } catch (ArrayIndexOutOfBoundsException e) { y--; }", "System.arraycopy(v, 0, w, 1, 2);"],
          ["v == w"], ["for (int I = 0; I < v.length; I++)", "for (int I : v)"], []),
    Theme({"List<Integer> p": ["list", "linked"], "List<Integer> q": ["list", "linked"]},
          "if (p == null || q == null) return; List<Integer> r = new ArrayList<>();",
          ["p.size()", "q.size()", "r.size()", element("p", "0"), element("q", "1"), element("r", "0"), element("r", "1")],
          ["r.add(E);", "r.add(0, E);", "r.add(null);", "q.add(E);", "if (q.size() > 1) q.remove(0);", "r.clear();",
           "if (!p.isEmpty()) p.set(0, E);", "if (r.size() > 1) r.remove(0);", "if (!q.isEmpty()) r.add(q.get(0));",
           "r = new ArrayList<>(r);", "try { q.remove(y); } catch (IndexOutOfBoundsException e) { x++; }"],
          ["p == q", "r.isEmpty()"],
          ["for (Integer G : p)", "for (int I = 0; I < r.size() && I < 9; I++)",
           "for (Iterator<Integer> G = p.iterator(); G.hasNext(); G.remove()) if (G.next() != null)"], ["List<Integer> r"]),
    Theme({"Map<String, Integer> t": ["table"], "String s": ['"a"', '"b"', 'new String("a")', '""']},
          "if (t == null || s == null) return; Map<String, Integer> u = new HashMap<>(); Set<Integer> z = new HashSet<>();",
          ["t.size()", "u.size()", "z.size()", number_of('u.get("a")', 'u.get("a")'), number_of("t.get(s)", "t.get(s)"),
           flag("u.containsKey(s)"), flag('t.containsKey("b")'), flag("z.contains(1)")],
          ["u.put(W, E);", "t.put(W, E);", "u.put(W, null);", "u.remove(W);", "t.remove(W);", "u.clear();", "z.add(E);",
           "z.remove(E);", "u.merge(W, 1, Integer::sum);", "z.clear();"],
          ["u.containsKey(W)", "z.contains(E)"], ["for (String G : t.keySet())"], ["Map<String, Integer> u", "Set<Integer> z"]),
    Theme({"String s": ['"a,b"', '"ab"', '" a "', '""']},
          "if (s == null) return; StringBuilder o = new StringBuilder();",
          ["s.length()", "o.length()", "s.indexOf(',')", "(s.isEmpty() ? -9 : s.charAt(0))", flag('s.equals("b")'),
           flag('s.startsWith("a")')],
          ["o.append(W);", "o.append(E);", "s = s.trim();", "if (!s.isEmpty()) s = s.substring(1);",
           "if (s.length() < 9) s = s + W;", "o.setLength(0);",
           "s = W;", "try { o.deleteCharAt(y); } catch (IndexOutOfBoundsException e) { x++; }"],
          ["s.isEmpty()", "s.contains(W)"], ["for (char I : s.toCharArray())"], ["StringBuilder o"]),
    Theme({}, "Tally.count = K; long g = K;", ["Tally.count", "(int) g", "(int) (g >> 32)"],
          ["Tally.count++;", "Tally.count = E;", "y = Late.FIRST;", "Late.uses = E;",
           "g = g * 65537 + E;", "x = x * 31 + y;", "y = x >>> 1;",
           "y = (byte) x;", "y = x / 2;", "y = x % 3;", "y = x ^ y;", "x = -x;", "y = x << 3;", "y = x & y;",
           "try { y = x / y; } catch (ArithmeticException e) { x++; } finally { g++; }"],
          [], [], ["long g"]),
]
INPUTS = """
    Shape one = {}, two = {}; one.edge = {}; one.next = {}; two.next = one;
    int[] row = {{1, 0, 2}}, other = {{0, 5, -1, 2}};
    List<Integer> list = new ArrayList<>(Arrays.asList(1, null, 0)), linked = new LinkedList<>(Arrays.asList(2, 3));
    Map<String, Integer> table = new HashMap<>(Map.of("a", 1, "c", 0));"""


class Method:
    """One method, with the mark PROBE where its state is observed."""

    def __init__(self, seed: int) -> None:
        self.name = f"m{seed}"
        self.random = random.Random(seed)
        self.theme = THEMES[seed % len(THEMES)]
        self.indices: list[str] = []
        self.loops = 0
        self.probes: list[list[str]] = []
        parameters = NUMBERS.parameters | self.theme.parameters
        self.parameters = ", ".join(parameters)
        self.arguments = ", ".join(self.random.choice(given) for given in parameters.values())
        shapes = [f"new {self.random.choice(['Shape', *SUBCLASSES])}()" for _ in range(2)]
        self.inputs = INPUTS.format(*shapes, self.random.randint(-1, 2), self.random.choice(["null", "one", "two"]))
        setup = self.filled(NUMBERS.setup + " " + self.theme.setup)
        body = self.code()
        chosen = len(self.probes) - 1 if self.random.random() < 0.6 else self.random.randrange(len(self.probes))
        self.observed = self.probes[chosen]
        for number in range(len(self.probes)):
            body = body.replace(f"<{number}>", PROBE if number == chosen else "")
        self.body = f"{setup}\n{body}"

    def code(self) -> str:
        body = self.block(self.random.randint(0, 1), 0) + self.loop(0) + self.block(self.random.randint(0, 1), 1)
        return body + self.probe()

    def filled(self, text: str) -> str:
        parts: dict[str, Callable[[], str]] = {
            "E": self.number, "K": lambda: str(self.random.randint(0, 3)), "C": self.condition,
            "W": lambda: self.random.choice(['"a"', '"b"', "s"])}
        padded = f" {text} "
        return "".join(parts[c]() if c in parts and not (padded[i].isalpha() or padded[i + 2].isalpha()) else c
                       for i, c in enumerate(text))

    def number(self) -> str:
        simple = ["x", "y", "n", "K", "K", *self.indices, *self.indices]
        chosen = self.random.choice(simple if self.random.random() < 0.8 else self.theme.observed[:3])
        return self.filled(chosen if self.random.random() < 0.8 else f"({chosen} {self.random.choice('+-')} K)")

    def condition(self) -> str:
        late = [f"{index} == K" for index in self.indices]
        return self.filled(self.random.choice(NUMBERS.tests + self.theme.tests + 3 * late))

    def probe(self) -> str:
        self.probes.append(NUMBERS.observed + self.theme.observed + self.indices)
        return f"<{len(self.probes) - 1}>\n"

    def loop(self, depth: int) -> str:
        self.loops += 1
        index = f"i{self.loops}"
        heads = ["for (int I = 0; I < n; I++)"] * 3 + ["for (int I = n; I > 0; I--)", "for (int I = 0; I < 3; I++)"]
        head = self.random.choice(heads + self.theme.loops)
        outer = list(self.indices)
        self.indices += [index] if " I " in head else []
        body = self.block(self.random.randint(1, 2), depth + 1) + self.probe() + self.block(1, depth + 1)
        if self.random.random() < 0.2:
            body += f"if ({self.condition()}) {self.random.choice(['break', 'continue'])};\n" + self.block(1, 2)
        self.indices = outer
        head = head.replace(" I ", f" {index} ").replace(" I+", f" {index}+").replace(" I-", f" {index}-")
        return f"{head.replace('G', index)} {{\n{body}}}\n"

    def block(self, size: int, depth: int) -> str:
        return "".join(self.statement(depth) for _ in range(size))

    def statement(self, depth: int) -> str:
        kind = self.random.random()
        if kind < 0.1 and depth < 2 and self.loops < 2:
            return self.loop(depth)
        simple = self.filled(self.random.choice(self.theme.statements if self.random.random() < 0.75 else NUMBERS.statements))
        return f"if ({self.condition()}) {{ {simple} }}\n" if kind > 0.6 else simple + "\n"

    def source(self, probe: str) -> str:
        return f"public static void {self.name}({self.parameters}) {{\n{self.body.replace(PROBE, probe)}}}\n"


class RecursiveMethod(Method):
    """A method that passes all its variables to a recursive one. The code of that one follows its own."""

    def code(self) -> str:
        declared = [*NUMBERS.parameters, *self.theme.parameters, *NUMBERS.variables, *self.theme.variables]
        call = f"{self.name}r({', '.join(d.split()[-1] for d in declared)}"
        self.indices = ["k"]
        inner = self.block(self.random.randint(1, 2), 1) + self.probe()
        for test in ["k > 0", "k == 2"][:self.random.randint(1, 2)]:
            inner += f"if ({test}) y = {call}, k - 1);\n" + self.block(self.random.randint(0, 2), 2) + self.probe()
        inner += f"return {self.number()};\n"
        self.indices = []
        return (f"y = {call}, (n & 3) + 2);\n{self.probe()}}}\n"
                f"private static int {self.name}r({', '.join(declared)}, int k) {{\n{inner}")


def run_all(folder: Path, classes: dict[str, list[str]], calls: list[tuple[str, Method]]) -> list[str]:
    """Compiles the classes, and returns the lines that the calls print."""
    header = "import java.util.*;\n"
    sources = {name: f"{header}public class {name} {{\n{''.join(methods)}}}\n" for name, methods in classes.items()}
    sources |= {"Shape": SHAPES, "Tally": TALLY, "Late": LATE}
    sources |= {name: f"public class {name} extends Shape {{ public void bump() {{ {body} }} }}"
                for name, body in SUBCLASSES.items()}
    runners = "".join(
        f"static void {m.name}() {{ {m.inputs}\n try {{ {owner}.{m.name}({m.arguments}); }}\n"
        f" catch (RuntimeException e) {{ System.out.println(\"{m.name} throws \" + e.getClass().getSimpleName()); }} }}\n"
        for owner, m in calls)
    sources["Calls"] = (f"{header}public class Calls {{\n{runners}public static void main(String[] words) {{\n"
                        f"{''.join(m.name + '();' for _, m in calls)} }} }}")
    for name, text in sources.items():
        (folder / f"{name}.java").write_text(text)
    quick = ["-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC"]
    subprocess.run(["javac", "-g", *(f"-J{flag}" for flag in quick), *(f"{name}.java" for name in sources)],
                   cwd=folder, check=True)
    ran = subprocess.run(["java", *quick, "-cp", ".", "Calls"], cwd=folder, check=True, capture_output=True, text=True)
    for suffix in ["java", "class"]:
        (folder / f"Calls.{suffix}").unlink()
    return ran.stdout.splitlines()


def run_with(folder: Path, probes: list[tuple[Method, str]]) -> list[str]:
    classes: dict[str, list[str]] = {}
    calls = []
    for number, (method, probe) in enumerate(probes):
        owner = f"Planted{number // PER_CLASS}"
        classes.setdefault(owner, []).append(method.source(probe))
        calls.append((owner, method))
    return run_all(folder, classes, calls)


def plant(folder: Path, first_seed: int, count: int, kind: type[Method]) -> None:
    # The JVM does not reach the probe of every method.
    methods = [kind(seed) for seed in range(first_seed, first_seed + count * 3 // 2 + 10)]
    printing = [(m, f'System.out.println("{m.name}"' + "".join(f' + " " + (long) {o}' for o in m.observed) + ");")
                for m in methods]
    states: dict[str, list[list[str]]] = {}
    for line in run_with(folder, printing):
        name, *values = line.split()
        if values[0] != "throws":
            states.setdefault(name, []).append(values)
    planted = []
    for m in [m for m in methods if m.name in states][:count]:
        state = states[m.name][-1] if m.random.random() < 0.6 else m.random.choice(states[m.name])
        is_state = " && ".join(f"{o} == {value}" for o, value in zip(m.observed, state))
        planted.append((m, f"if ({is_state}) throw new IllegalMonitorStateException();"))
    for path in folder.glob("Planted*"):
        path.unlink()
    if run_with(folder, planted) != [f"{m.name} throws IllegalMonitorStateException" for m, _ in planted] or len(planted) < count:
        sys.exit("a planted failure does not happen on the JVM")


if __name__ == "__main__":
    Path(sys.argv[1]).mkdir(parents=True, exist_ok=True)
    plant(Path(sys.argv[1]), int(sys.argv[2]), int(sys.argv[3]), RecursiveMethod if "recursions" in sys.argv[4:] else Method)
