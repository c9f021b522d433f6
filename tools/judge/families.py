# SPDX-License-Identifier: Apache-2.0
"""Generates a class family from a seed: a root with fields and methods, and subclasses in its file or beside it."""
from dataclasses import replace

from bodies import CALLBACKS, Body, Family
from routes import Value, signature
from source import Builder, JavaClass, Lines, Program, block, simple

FEATURES = ["overrides", "overrides", "callbacks", "identity", "values", "links", "arrays", "statics", "initializers", "strings",
            "sinks", "sinks", "printing", "monitors", "recursion", "control", "copies", "products"]
# Objects that a method may return. #i is an int, and #o is the caller's stream.
PRODUCTS = [
    ("IntBinaryOperator", ["Math::floorMod", "Math::addExact", "Math::max", "(m, n) -> m / #i", "(m, n) -> m + n"]),
    ("IntSupplier", ["() -> #i", "new IntSupplier() { public int getAsInt() { return 6 / #i; } }"]),
    ("java.io.OutputStreamWriter", ["new java.io.OutputStreamWriter(#o, java.nio.charset.StandardCharsets.UTF_8)"]),
    ("java.io.PrintStream", ["System.out", "new java.io.PrintStream(#o, true)"]),
    ("java.util.concurrent.locks.ReentrantLock", ["new java.util.concurrent.locks.ReentrantLock(true)"]),
    ("Locale", ["Locale.ROOT"]), ("Random", ["new Random(#i)"]), ("AtomicInteger", ["new AtomicInteger(#i)"]),
    ("int[]", ["new int[] {#i, 1}"]), ("List<String>", ['Arrays.asList("a", "b")', 'List.of("a")']),
]


def declare_classes(b: Builder, subclasses: int) -> list[JavaClass]:
    """Returns the root and its subclasses. App is one of them."""
    classes = [b.app]
    if b.chance(0.3):
        classes.insert(0, b.declare_elsewhere("p", "Peer") if b.chance(0.6) else b.declare_top_level("Base"))
        b.app.head += f" extends {classes[0].name}"
    for _ in range(subclasses):
        child = b.declare_elsewhere("p", "Peer") if b.chance(0.3) else b.declare("Kind")
        child.head += f" extends {b.pick(classes).name}"
        classes.append(child)
    if len(classes) > 1 and b.chance(0.25):
        classes[0].head = classes[0].head.replace("class", "abstract class", 1)
    return classes


def add_field(family: Family, of: str, initial: str, modifiers: str = "") -> str:
    b, name = family.b, family.b.fresh("f")
    access = b.pick(["private ", "private ", "private ", "public ", "public ", "protected "])
    family.root.add(f"{access}{modifiers}{of} {name}{f' = {initial}' if initial else ''};")
    return f"{family.root.name if 'static' in modifiers else '#e'}.{name}"


def add_fields(family: Family) -> None:
    b, features, root = family.b, family.features, family.root.name
    family.variables += [add_field(family, "int", b.pick(["", "1"])) for _ in range(b.pick([1, 2, 2]))]
    if "arrays" in features:
        family.variables.append(add_field(family, "int[]", "{1, 2}", "final ") + "[0]")
    if "statics" in features:
        family.variables.append(add_field(family, "int", "1", "static "))
        family.numbers.append(add_field(family, "int", "2", "static final "))
    if "values" in features:
        family.references.append(Value("Object", add_field(family, "Object", "")))
    if "links" in features:
        family.references.append(Value(root, add_field(family, root, "")))
        if b.chance(0.5):
            family.references.append(Value(root, add_field(family, f"{root}[]", f"new {root}[1]", "final ") + "[0]"))
    family.numbers += family.variables


def add_virtual(family: Family, name: str) -> None:
    """Adds a method that is harmless in most roots, and overrides that need not be."""
    b = family.b
    of, good, bad = ("String", '"a"', ['""', '"ab"', "null"]) if name == "toString" else ("int", "1", ["0", "0", "2"])
    access = "public " if name in CALLBACKS else b.pick(["public ", "protected ", ""])
    for cls in family.classes:
        if cls is family.root or b.chance(0.7):
            result = good if b.chance(0.85 if cls is family.root else 0.1) else b.pick(bad)
            cls.add(*block(f"{access}{of} {name}()", [f"return {result};"]))
    family.virtuals.append(name)


def add_constructors(family: Family) -> None:
    """Gives the root a second constructor, which some subclasses offer too."""
    b, root, body = family.b, family.root, Body(family, False)
    body.parameter("int")
    lines, throws = body.statement(), " throws java.io.IOException" * ("sinks" in family.features)
    for cls in family.classes:
        if cls is root or cls.head.endswith(f" {root.name}") and b.chance(0.6):
            onward = [f"super({', '.join(one.expression for one in body.parameters)});"]
            cls.add(f"public {simple(cls.name)}() {{ }}")
            cls.add(*block(f"public {simple(cls.name)}({signature(body.parameters)}){throws}", lines if cls is root else onward))


def result_of(body: Body) -> tuple[str, Lines]:
    """Returns a result type, and the statements that end the method."""
    b, family = body.b, body.family
    if "products" in family.features and b.chance(0.6):
        of, forms = b.pick(PRODUCTS)
        form = b.pick(forms)
        stream = body.parameter("java.io.OutputStream") if "#o" in form else ""
        number = body.number(0).replace("this", f"{family.root.name}.this") if "#i" in form else ""
        return of, [f"return {b.fill(form, o=stream, i=number)};"]
    if "copies" in family.features and not body.is_static and b.chance(0.5):
        of, name = family.root.name, b.fresh("x")
        copied = [f"{b.fill(one, e=name)} = {b.fill(one, e='this')};" for one in family.variables if b.chance(0.5)]
        return of, [f"{of} {name} = ({of}) super.clone();", *copied, f"return {name};"]
    of = b.pick(["void", "void", "int", "int", "boolean"])
    return of, [] if of == "void" else [f"return {body.number() if of == 'int' else body.condition()};"]


def add_method(family: Family, risk: float) -> None:
    b, features = family.b, family.features
    body = Body(family, b.chance(0.15))
    of, end = ("void", [body.risk()]) if b.chance(risk) else result_of(body)
    lines = [line for _ in range(b.pick([0, 0, 1] if end else [1, 2, 2])) for line in body.statement()]
    modifiers = b.pick(["public ", "public ", "public final ", ""]) + "static " * body.is_static
    modifiers += "synchronized " * ("monitors" in features and b.chance(0.8))
    thrown = ["java.io.IOException"] * ("sinks" in features) + ["CloneNotSupportedException"] * (of == family.root.name)
    throws = f" throws {', '.join(thrown)}" if thrown else ""
    family.root.add(*block(f"{modifiers}{of} {b.fresh('act')}({signature(body.parameters)}){throws}", lines + end))


def family_program(seed: int, methods: int, risk: float) -> Program:
    """`risk` is the share of the methods that end with a statement that may fail."""
    b = Builder(seed)
    features = set(b.random.sample(FEATURES, b.pick([1, 2, 2, 3, 4])))
    needs_subclass = features & {"overrides", "callbacks", "identity"}
    family = Family(b, features, declare_classes(b, b.pick([1, 1, 2] if needs_subclass else [0, 0, 1])))
    add_fields(family)
    if "overrides" in features:
        add_virtual(family, b.fresh("hook"))
    if "callbacks" in features or "printing" in features and b.chance(0.5):
        add_virtual(family, "toString" if "printing" in features else b.pick(list(CALLBACKS)))
    if b.chance(0.3):
        add_constructors(family)
    for _ in range(methods):
        add_method(family, risk)
    for one in family.variables:
        if b.chance(0.7):
            family.root.add(*block(f"public int {b.fresh('get')}()", [f"return {b.fill(one, e='this')};"]))
    if "copies" in features:
        family.root.head += " implements Cloneable"
    return replace(b.program(), options=("--bounds", "fixed"), is_shallow=True)
