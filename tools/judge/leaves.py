# SPDX-License-Identifier: Apache-2.0
"""The values at the end of a chain of holders. Each has good values, on which its uses succeed, and bad ones."""
from dataclasses import dataclass, field, replace

from source import Builder, block

BOXES = {"int": "Integer", "long": "Long", "double": "Double", "char": "Character", "boolean": "Boolean"}


@dataclass(frozen=True)
class Shape:
    """A Java type with the operations on it. In the templates, #e is the value and #v is a value of the inner shape."""

    type: str
    good: list[str] = field(default_factory=list)  # expressions without #v
    bad: list[str] = field(default_factory=list)
    tests: list[str] = field(default_factory=list)  # of a leaf: true for good values
    uses: list[str] = field(default_factory=list)  # of a leaf: statements that fail on a bad value
    damages: list[str] = field(default_factory=list)  # statements that may make a good value bad
    inner: "Shape | None" = None
    makes: list[str] = field(default_factory=list)
    present: str = ""  # true if a read succeeds on a value that is not null
    reads: list[str] = field(default_factory=list)
    stores: list[str] = field(default_factory=list)
    copies: list[str] = field(default_factory=list)  # expressions of the same type: copies and views
    views: list[tuple[str, str]] = field(default_factory=list)  # type and expression
    zeroed: str = ""  # an array creation, or a primitive type, whose default content is good

    def is_primitive(self) -> bool:
        return self.type in BOXES

    def boxed(self) -> "Shape":
        return replace(self, type=BOXES[self.type], zeroed="") if self.is_primitive() else self

    def chain(self) -> list["Shape"]:
        return [self, *(self.inner.chain() if self.inner else [])]


POSITIVE = Shape("int", ["1", "2"], ["0", "0", "-1"], ["#e > 0", "#e >= 1"], ["int #n = 10 / #e;", "int #n = 7 % #e;"])

PRIMITIVES = [
    POSITIVE, POSITIVE, POSITIVE,
    Shape("int", ["0"], ["1", "-1"], ["#e == 0"], ["int #n = (new int[1])[#e];", "int[] #n = new int[-(#e & 1)];"], zeroed="int"),
    Shape("long", ["1L"], ["0L"], ["#e != 0"], ["long #n = 10 / #e;"]),
    Shape("double", ["1.0"], ["0.0", "Double.NaN"], ["#e > 0"]),
    Shape("char", ["'1'"], ["'0'"], ["#e != '0'"], ["int #n = 10 / (#e - '0');"]),
    Shape("boolean", ["false"], ["true"], ["!#e"], zeroed="boolean"),
]

OBJECTS = [
    Shape("String", ['"a"', '"ab"'], ['""'], ["!#e.isEmpty()", "#e.length() > 0"], ["char #n = #e.charAt(0);"]),
    Shape("Object", ["new Object()"], ["((Object) null)"], ["#e != null"],
          ["synchronized (#e) { }", "#e.getClass();", "Objects.requireNonNull(#e);"]),
    Shape("Object", ['((Object) "a")'], ["((Object) 1)"], ["#e instanceof String"], ["String #n = (String) #e;"]),
    Shape("StringBuilder", ['new StringBuilder("a")'], ["new StringBuilder()"], ["#e.length() > 0"], ["char #n = #e.charAt(0);"],
          ["#e.setLength(0);", "#e.delete(0, 9);"], copies=["new StringBuilder(#e)", '#e.append("")']),
    Shape("AtomicInteger", ["new AtomicInteger(1)"], ["new AtomicInteger()"], ["#e.get() > 0"],
          ["int #n = 10 / #e.get();", "int #n = 10 / #e.getAndDecrement();"], ["#e.set(0);", "#e.decrementAndGet();"]),
    Shape("BitSet", ["BitSet.valueOf(new long[] {1})"], ["new BitSet()"], ["#e.get(0)"], [], ["#e.clear();"]),
    Shape("Exception", ["new Exception()", 'new Exception("a")'], ["new Exception(new Error())", 'new Exception("a", null)'],
          ["#e.getCause() == null"], ["#e.initCause(new Error());"], ["#e.initCause(new Error());"]),
]


def shared_objects(b: Builder) -> tuple[list[str], str, str]:
    """Returns static types, and two objects of them that all code shares."""
    kind = b.pick(["enum", "enum", "sentinel", "sentinel", "jdk", "jdk"])
    if kind == "enum":
        face = b.declare("Tag", "interface")
        color = b.declare("Color", "enum", f" implements {face.name}")
        color.add(b.pick(["RED, GREEN;", "RED { }, GREEN;"]))
        return [color.name, color.name, face.name, "Enum<?>", "Object"], f"{color.name}.GREEN", f"{color.name}.RED"
    if kind == "sentinel":
        home = b.declare("Mark")
        of, made = b.pick([("Object", "new Object()"), (home.name, f"new {home.name}()"), ("int[]", "new int[0]"),
                           ("String", 'new String("a")'), ("Runnable", "() -> { }")])
        nil, getter = b.fresh("NIL"), b.fresh("nil")
        access = b.pick(["private ", ""])
        home.add(f"{access}static {b.pick(['final ', 'final ', ''])}{of} {nil} = {made};")
        home.add(*block(f"static {b.pick([of, 'Object'])} {b.fresh('mark')}()", [f"return {nil};"]))
        home.add(*block(f"static {of} {getter}()", [f"return {nil};"]))
        is_direct = not access and b.chance(0.6)
        return [of, "Object"], f"(({of}) {made})", f"{home.name}.{nil if is_direct else getter + '()'}"
    of, good, bad = b.pick([
        ("Class<?>", "Object.class", "String.class"), ("Class<?>", "Object.class", "int[].class"),
        ("String", '"b"', '"a"'), ("String", '"b"', '""'), ("Integer", "Integer.valueOf(5)", "Integer.valueOf(1)"),
        ("Long", "Long.valueOf(5)", "Long.valueOf(0)"), ("Boolean", "Boolean.FALSE", "Boolean.TRUE"),
        ("java.math.BigInteger", "java.math.BigInteger.ONE", "java.math.BigInteger.ZERO"),
        ("Optional<Object>", "Optional.<Object>of(1)", "Optional.<Object>empty()"),
        ("java.util.concurrent.TimeUnit", "java.util.concurrent.TimeUnit.HOURS", "java.util.concurrent.TimeUnit.DAYS")])
    return [of, "Object"], good, bad


def identity_leaf(b: Builder) -> Shape:
    """A reference whose bad value is one shared object."""
    types, good, bad = shared_objects(b)
    of = b.pick(types)
    same = b.fresh("same")
    b.app.add(*block(f"static boolean {same}(Object a, Object b)", ["return a == b;"]))
    tests = [f"#e != {bad}", f"#e != {bad}", f"!App.{same}(#e, {bad})", f"!{bad}.equals(#e)", f"!Objects.equals({bad}, #e)",
             f"!Collections.<Object>singletonList(#e).contains({bad})"]
    uses = []
    if "Color" in of:
        uses = [f"switch (({of}) #e) {{ case GREEN: break; default: throw new IllegalStateException(); }}",
                f"int #n = 1 / (({of}) #e).ordinal();"]
    return Shape(of, [f"(({of}) {good})"], [f"(({of}) {bad})"], tests, uses)


def callback_leaf(b: Builder) -> Shape:
    """An object with a method that the JDK calls back, and that fails in the bad objects."""
    base, method, result, uses = b.pick([
        ("Object", "String toString()", '"a"', ['String #n = "" + #e;', "String #n = String.valueOf(#e);",
                                                "Object #n = new AssertionError(#e);", "new StringBuilder().append(#e);"]),
        ("Object", "int hashCode()", "1", ["Objects.hash(#e, 1);", "new HashSet<Object>().add(#e);"]),
        ("Exception", "String getMessage()", '"a"', ["#e.toString();", "Object #n = new RuntimeException(#e);",
                                                     "#e.getLocalizedMessage();"])])
    made = b.declare("Fussy", "class", f" extends {base}")
    made.add("private final int parts;")
    made.add(*block(f"{made.name.rpartition('.')[2]}(int parts)", ["this.parts = parts;"]))
    made.add(*block(f"public {method}", ["int share = 1 / parts;", f"return {result};"]))
    made.add(*block("boolean isWhole()", ["return parts != 0;"]))
    return Shape(made.name, [f"new {made.name}(1)"], [f"new {made.name}(0)"], ["#e.isWhole()"], uses)


def random_leaf(b: Builder, identity_share: float) -> Shape:
    if b.chance(identity_share):
        return identity_leaf(b)
    if b.chance(0.05):
        return callback_leaf(b)
    return b.pick(PRIMITIVES if b.chance(0.65) else OBJECTS)
