# SPDX-License-Identifier: Apache-2.0
"""Generates small Java projects from a seed. Their classes take, store and return each other's objects, and many can fail."""
import random
import re
from collections.abc import Callable
from dataclasses import dataclass, field

from java_idioms import Idioms

# The last four are also names of java.util.
NAMES = "Order Ticket Route Shelf Badge Crate Ledger Parcel Visit Berth Quota Roster Stack Vector Date Currency".split()
JDK_TYPES = ["int", "int", "long", "boolean", "String", "Integer"]
# A container has its type, its start, and how it takes the value v, gives one and drops one. Each may use the number i.
CONTAINERS = [
    ("List<{t}>", "new ArrayList<>()", "{f}.add(v);", "{f}.get(i)", "{f}.remove(i);"),
    ("Deque<{t}>", "new ArrayDeque<>()", "{f}.push(v);", "{f}.peekLast()", "{f}.pop();"),
    ("Map<Integer, {t}>", "new TreeMap<>()", "{f}.put(i, v);", "{f}.get(i)", "{f}.keySet().removeIf(k -> k < i);"),
    ("Map<{t}, Integer>", "new HashMap<>()", "{f}.merge(v, i, Integer::sum);", "{f}.keySet().iterator().next()", "{f}.clear();"),
    ("Set<{t}>", "new LinkedHashSet<>()", "{f}.add(v);", "{f}.stream().skip(i).findFirst().orElse(null)", "{f}.clear();"),
    ("{t}[]", "new {t}[3]", "{f}[i % 3] = v;", "{f}[i]", "Arrays.fill({f}, null);"),
]
# Each subclass of an abstract collection keeps its elements in the list `all`.
COLLECTIONS = {
    "AbstractList<{t}>": ["public {t} get(int i) {{ return all.get(i); }}", "public void add(int i, {t} v) {{ all.add(i, v); }}"],
    "AbstractSet<{t}>": ["public Iterator<{t}> iterator() {{ return all.iterator(); }}",
                         "public boolean add({t} v) {{ return !all.contains(v) && all.add(v); }}"],
    "AbstractQueue<{t}>": ["public Iterator<{t}> iterator() {{ return all.iterator(); }}",
                           "public boolean offer({t} v) {{ return all.size() < 3 && all.add(v); }}",
                           "public {t} poll() {{ return all.isEmpty() ? null : all.remove(0); }}",
                           "public {t} peek() {{ return all.get(0); }}"],
    "AbstractMap<Integer, {t}>": ["public Set<Entry<Integer, {t}>> entrySet() {{ Set<Entry<Integer, {t}>> s = new HashSet<>(); "
                                  "for ({t} v : all) s.add(new SimpleEntry<>(s.size(), v)); return s; }}",
                                  "public {t} put(Integer i, {t} v) {{ all.add(v); return null; }}"],
}


@dataclass
class Type:
    """Every type of a project has the method `int size()`, so any class can use any other."""

    name: str
    head: str = ""
    members: list[str] = field(default_factory=list)
    is_extensible: bool = False


class Maker:
    def __init__(self, seed: int) -> None:
        self.random = random.Random(seed)
        self.types = [Type(name) for name in self.random.sample(NAMES, self.random.randint(3, 6))]
        kinds: list[Callable[[Type], None]] = [self.record, self.record, self.enum, self.interface, self.holder, self.holder,
                                               self.chain, self.tree, self.collection, self.heir]
        for one in self.types[:-1]:
            self.random.choice(kinds)(one)
        self.random.choice([self.holder, self.chain, self.tree])(self.types[-1])
        idioms = Idioms(random.Random(f"idioms {seed}"))
        for one in self.types:
            if "class " in one.head and idioms.random.random() < 0.3:
                one.members += idioms.members()

    def own(self) -> str:
        return self.random.choice(self.types).name

    def any_type(self) -> str:
        return self.own() if self.random.random() < 0.6 else self.random.choice(JDK_TYPES)

    def number_of(self, of: str, value: str) -> str:
        """Returns an int that depends on a value. It may dereference null."""
        plain = {"int": value, "Integer": value, "long": f"(int) {value}", "boolean": f"({value} ? 1 : 0)",
                 "String": f"{value}.length()"}
        return plain.get(of) or self.random.choice([f"{value}.size()", f"({value} == null ? 0 : {value}.size())"])

    def perhaps(self, text: str) -> str:
        return text if self.random.random() < 0.7 else ""

    def some(self, members: list[str]) -> list[str]:
        return [member for member in members if self.random.random() < 0.7]

    def record(self, one: Type) -> None:
        earlier = [other.name for other in self.types if other.head]
        of = self.random.choice(JDK_TYPES + earlier)
        one.head = f"record {one.name}(int id, {of} part)"
        one.members = [f"public int size() {{ return id + {self.number_of(of, 'part')}; }}", *self.some([
            f"public {one.name} {{ if (id < 0) throw new IllegalArgumentException(); }}",
            f"public {one.name} with({of} other) {{ return new {one.name}(id + 1, other); }}"])]

    def enum(self, one: Type) -> None:
        one.head = f"enum {one.name}"
        body = self.perhaps(" { @Override public int size() { return 7; } }")
        one.members = [f"LOW, MIDDLE{body}, HIGH;", "public int size() { return ordinal(); }", *self.some([
            f"public {one.name} next() {{ return values()[ordinal() + 1]; }}",
            f"public int weigh({self.own()} v) {{ return switch (this) {{ case LOW -> 0; default -> v.size(); }}; }}"])]

    def interface(self, one: Type) -> None:
        one.head, one.is_extensible = f"interface {one.name}", True
        one.members = ["int size();", *self.some([
            f"default boolean exceeds({self.own()} v) {{ return size() > v.size(); }}",
            f"static {one.name} fixed(int n) {{ return () -> n; }}"])]

    def holder(self, one: Type) -> None:
        kept, stored = self.any_type(), self.own()
        of, start, add, get, drop = (text.format(t=stored, f="items") for text in self.random.choice(CONTAINERS))
        access = self.random.choice(["private ", "private ", "protected ", ""])
        one.head, one.is_extensible = f"class {one.name}", True
        one.members = [
            f"private final {of} items = {start};", f"{access}{kept} kept;", f"{access}int count;", f"public {one.name}() {{}}",
            "public int size() { return count; }", f"public void store(int i, {stored} v) {{ {add} count++; }}", *self.some([
                f"public {one.name}({kept} kept) {{ this.kept = kept; }}",
                f"public void setKept({kept} v) {{ kept = v; }}", f"public {kept} kept() {{ return kept; }}",
                f"public {stored} find(int i) {{ {self.perhaps('if (i < 0 || i >= count) return null; ')}return {get}; }}",
                f"public void drop(int i) {{ if (count > 0) {{ {drop} {self.perhaps('count--; ')}}} }}",
                f"public int share() {{ return {self.number_of(kept, 'kept')} / {self.random.choice(['count', '2'])}; }}",
                f"public {of} items() {{ return items; }}"])]

    def heir(self, one: Type) -> None:
        """Extends or implements an earlier type, or Object."""
        above = self.random.choice([other for other in self.types if other.is_extensible] or [Type("Object", "class")])
        relation = "implements" if above.head.startswith("interface") else "extends"
        part = self.own()
        one.head = f"final class {one.name} {relation} {above.name}"
        one.members = self.random.choice([[], [f"private final {part} inner;", f"public {one.name}({part} v) {{ inner = v; }}"]])
        size = self.number_of(part, "inner") if one.members else "1"
        one.members += [f"public int size() {{ return {size}; }}", *self.some([
            f"@Override public boolean equals(Object o) {{ return o instanceof {one.name} v && v.size() == size(); }}",
            "@Override public int hashCode() { return size(); }"])]

    def chain(self, one: Type) -> None:
        of = self.any_type()
        guard = "if (first == null) throw new NoSuchElementException(); "
        one.head = f"final class {one.name}"
        one.members = [
            f"private static final class Link {{ {of} value; Link next; }}", "private Link first, last;", "private int count;",
            "public int size() { return count; }",
            f"public void append({of} v) {{ Link n = new Link(); n.value = v; "
            "if (last == null) first = n; else last.next = n; last = n; count++; }", *self.some([
                f"public {of} take() {{ {self.perhaps(guard)}Link n = first; first = n.next; "
                f"{self.perhaps('if (first == null) last = null; ')}count--; return n.value; }}",
                f"public int total() {{ int sum = 0; for (Link n = first; n != null; n = n.next) "
                f"sum += {self.number_of(of, 'n.value')}; return sum; }}",
                f"public {of} at(int i) {{ if (i < 0 || i >= count) throw new IndexOutOfBoundsException(); "
                "Link n = first; while (i-- > 0) n = n.next; return n.value; }",
                f"public void takeAll({one.name} other) {{ if (other != this) "
                "for (Link n = other.first; n != null; n = n.next) append(n.value); }"])]

    def tree(self, one: Type) -> None:
        of = self.any_type()
        one.head = f"final class {one.name}"
        one.members = [
            f"private final {one.name} parent;", f"private {one.name} left, right;", f"private {of} value;",
            f"public {one.name}({one.name} parent) {{ this.parent = parent; }}",
            "public int size() { return 1 + (left == null ? 0 : left.size()) + (right == null ? 0 : right.size()); }",
            f"public void grow({of} v) {{ {one.name} n = new {one.name}(this); n.value = v; "
            "if (left == null) left = n; else right = n; }", *self.some([
                f"public {one.name}() {{ this(null); }}", f"public {of} value() {{ return value; }}",
                f"public {one.name} root() {{ return parent == null ? this : parent.root(); }}",
                f"public void rotate() {{ {self.perhaps('if (left == null) return; ')}right = left; left = left.left; }}"])]

    def collection(self, one: Type) -> None:
        of = self.own()
        above, members = self.random.choice(list(COLLECTIONS.items()))
        one.head = f"final class {one.name} extends {above.format(t=of)}"
        one.members = [f"private final List<{of}> all = new ArrayList<>();", "public int size() { return all.size(); }",
                       *(member.format(t=of) for member in members)]


def project(seed: int) -> dict[str, str]:
    """Returns the sources by their paths. The types are in the unnamed package, in one package or in two."""
    maker = Maker(seed)
    packages = maker.random.choice([[""], ["shop"], ["shop", "shop.parts"]])
    placed = [(maker.random.choice(packages), one) for one in maker.types]
    files = {}
    for package, one in placed:
        imports = ["java.util.*", *(f"{its}.{other.name}" for its, other in placed if its != package)]
        lines = [f"package {package};"] * bool(package) + [f"import {name};" for name in imports]
        lines += [f"public {one.head} {{", *(f"  {member}" for member in one.members), "}"]
        files[re.sub(r"^/", "", f"{package.replace('.', '/')}/{one.name}.java")] = "\n".join(lines) + "\n"
    return files
