# SPDX-License-Identifier: Apache-2.0
"""Generates the members of everyday classes: private types, static tables, guards and collections. Most of them are correct."""
import random
from collections.abc import Callable

# A class of the program may have one of these names of java.util, and the method that adds an element there.
JDK_NAMES = {"Stack": "push", "Vector": "add", "LinkedList": "add", "PriorityQueue": "offer", "ArrayDeque": "push"}
HOLDERS = ["List<{t}> {f} = new ArrayList<>()", "List<{t}> {f} = new LinkedList<>()", "Deque<{t}> {f} = new ArrayDeque<>()"]


class Idioms:
    """Each idiom returns members whose names end in a fresh number, so that any class can have any of them."""

    def __init__(self, choices: random.Random) -> None:
        self.random = choices
        self.count = 0

    def members(self) -> list[str]:
        self.count += 1
        idioms: list[Callable[[int], list[str]]] = [self.record, self.record, self.node, self.node, self.guarded_table,
                                                    self.guarded_table, self.lookup_table, self.constant, self.names]
        return self.random.choice(idioms)(self.count)

    def some(self, members: list[str]) -> list[str]:
        return [member for member in members if self.random.random() < 0.6]

    def record(self, n: int) -> list[str]:
        of, value = self.random.choice([("int", "b"), ("String", '"" + b'), ("long", "b + 1L")])
        made = f"new Pair{n}(a, {value})"
        holder = self.random.choice(HOLDERS).format(t=f"Pair{n}", f="all")
        body = self.random.choice([
            f"return {made}.first() / 2;", f"return {made}.equals(new Pair{n}(b, {value})) ? 1 : 0;",
            f"{holder}; all.add({made}); return all.iterator().next().first();",
            f"Set<Pair{n}> all = new HashSet<>(); all.add({made}); return all.size();"])
        return [f"private record Pair{n}(int first, {of} second) {{}}", f"public int pair{n}(int a, int b) {{ {body} }}",
                *([f"public Object leak{n}(int a, int b) {{ return {made}; }}"] if self.random.random() < 0.15 else [])]

    def node(self, n: int) -> list[str]:
        overrides = self.some([
            f'public String toString() {{ return key + "->" + {self.random.choice(["next.key", "(next != null)"])}; }}',
            f"public boolean equals(Object o) {{ return o instanceof Node{n} other && other.key == key; }}",
            "public int hashCode() { return key; }"])
        exits: list[list[str]] = [[], [], [], [f'public String show{n}() {{ return "" + top{n}; }}'],
                                  [f"public Object peek{n}() {{ return top{n}; }}"]]
        uses = self.random.choice(exits)
        return [f"private static final class Node{n} {{ int key; Node{n} next; {' '.join(overrides)} }}",
                f"private Node{n} top{n};", f"public int key{n}() {{ return top{n} == null ? 0 : top{n}.key; }}",
                f"public void push{n}(int key) {{ Node{n} x = new Node{n}(); x.key = key; x.next = top{n}; top{n} = x; }}", *uses]

    def guarded_table(self, n: int) -> list[str]:
        size = self.random.randint(3, 12)
        table, read = self.random.choice([
            (f"int[] TABLE{n} = {{{', '.join(str(k * k) for k in range(size))}}}", f"TABLE{n}[i]"),
            (f'String TABLE{n} = "{"abcdefghijkl"[:size]}"', f"TABLE{n}.charAt(i)"),
            (f"List<Integer> TABLE{n} = List.of({', '.join(map(str, range(size)))})", f"TABLE{n}.get(i)")])
        limit = size + self.random.choice([0, 0, 1])
        test = self.random.choice([f"i >= 0 && i < {limit}", f"0 <= i && i <= {limit - 1}", f"!(i < 0 || i >= {limit})",
                                   f"i < {size - 1}"])
        body = self.random.choice([f"if (!fits{n}(i)) return -1; return {read};", f"return fits{n}(i) ? {read} : -1;"])
        return [f"private static final {table};", f"private static boolean fits{n}(int i) {{ return {test}; }}",
                f"public static int at{n}(int i) {{ {body} }}"]

    def lookup_table(self, n: int) -> list[str]:
        entries = ", ".join(f'Map.entry({key}, "s{key}")' for key in range(self.random.choice([2, 5, 20, 80])))
        fill = self.random.choice([f"NAMES{n}.forEach((code, name) -> CODES{n}.put(name, code));",
                                   f"for (int code : NAMES{n}.keySet()) CODES{n}.put(NAMES{n}.get(code), code);"])
        return [f"private static final Map<Integer, String> NAMES{n} = Map.ofEntries({entries});",
                f"private static final Map<String, Integer> CODES{n} = new HashMap<>();", f"static {{ {fill} }}",
                f"public static int code{n}(String name) {{ return CODES{n}.getOrDefault(name, -1); }}"]

    def constant(self, n: int) -> list[str]:
        of, value, use = self.random.choice([
            ("java.time.Duration", "java.time.Duration.ofSeconds(3)", "toMillis()"),
            ("java.time.Clock", "java.time.Clock.fixed(java.time.Instant.EPOCH, java.time.ZoneOffset.UTC)", "millis()"),
            ("java.math.BigInteger", "java.math.BigInteger.valueOf(7)", "longValue()"),
            ("Set<String>", 'Set.of("a", "b", "c")', "size()"), ("List<String>", 'Arrays.asList("a", "b")', "size()")])
        return [f"private static final {of} VALUE{n} = {value};", f"public static long value{n}() {{ return VALUE{n}.{use}; }}"]

    def names(self, n: int) -> list[str]:
        field = f"names{n}"
        walk = self.random.choice([f"for (String s : {field}) b.append(s);", f"{field}.forEach(b::append);",
                                   f"{field}.iterator().forEachRemaining(b::append);"])
        return [f"private final {self.random.choice(HOLDERS[:2]).format(t='String', f=field)};",
                f"public void add{n}(String s) {{ if (s != null) {field}.add(s); }}",
                f"public int length{n}() {{ return {field}.isEmpty() ? 0 : {field}.get(0).length(); }}",
                f"public void join{n}() {{ StringBuilder b = new StringBuilder(); {walk} }}"]


def everyday_class(seed: int) -> dict[str, str]:
    """Returns the class Main, and perhaps a class beside it that hides one of the JDK, by their paths."""
    choices = random.Random(f"class {seed}")
    idioms = Idioms(choices)
    members = [member for _ in range(choices.choice([1, 1, 2])) for member in idioms.members()]
    files = {}
    if choices.random() < 0.2:
        name, add = choices.choice(list(JDK_NAMES.items()))
        files[f"{name}.java"] = (f"public class {name}<T> {{\n"
                                 f"  private final Object[] items = new Object[{choices.randint(1, 4)}];\n"
                                 f"  private int size;\n  public void {add}(T v) {{ items[size++] = v; }}\n"
                                 "  public int size() { return size; }\n}\n")
        adds = " ".join(f"all.{add}({value});" for value in range(choices.randint(1, 4)))
        members.append(f"public static int fill() {{ {name}<Integer> all = new {name}<>(); {adds} return all.size(); }}")
    lines = ["import java.util.*;", "public class Main {", *(f"  {member}" for member in members), "}"]
    return {"Main.java": "\n".join(lines) + "\n", **files}
