# SPDX-License-Identifier: Apache-2.0
"""Programs whose calls the driver draws from the JDK by reflection. Each class fails on a value that a JVM has observed."""
import random
import re

from jvm import Jvm
from source import APP, IMPORTS, Lines, Program, block

EXPERIMENTS = 20
OPTIONS = ("--bounds", "fixed", "--include", "observe", "--max-work", str(50_000 * EXPERIMENTS))
# Each has the type of a field, its value with the supplier {0} of a state of the type {1}, and the read of the state.
CONTAINERS = [
    ("{1}", "({1}) Optional.empty().orElseGet({0})", "held"),
    ("List", "List.of(Optional.empty().orElseGet({0}))", "held.get(0)"),
    ("List", "List.copyOf(java.util.stream.Stream.generate({0}).limit(1).toList())", "held.get(0)"),
    ("Object[]", "{{Objects.requireNonNullElseGet(null, {0})}}", "held[0]"),
]
CONSTANT_ARGUMENT = re.compile(r"\(\(([\w.\[\]]+)\) (null|-?\d+L?|true|false|\"\w*\"|[\w.]+\.[A-Z_]+)\)")


def home(drawn: list[str], choices: random.Random) -> tuple[str, str]:
    """Returns the declaration of a field for the state, if it gets one, and the expression that reads the state."""
    of, built, reference, change = drawn[:4]
    if choices.random() < (0.1 if change else 0.4):
        return "", built
    # Static state differs from a local one only after a change.
    is_static = bool(change) and choices.random() < 0.7
    modifiers = "private static final" if is_static else "private final"
    if choices.random() < (0.2 if is_static or reference else 0.85):
        return f"{modifiers} {of} held = {built};", "held"
    container, value, read = choices.choice(CONTAINERS)
    supplier = f"(Supplier<Object>) {reference or '() -> ' + built}"
    return f"{modifiers} {container} held = {value};".format(supplier, of), f"({of}) {read}"


def experiment_class(name: str, drawn: list[str], choices: random.Random) -> Lines:
    of, _, _, change, look, condition = drawn[:6]
    field, read = home(drawn, choices)
    members = [field] if field else []

    def as_input(argument: re.Match[str]) -> str:
        if choices.random() < (0.2 if argument[2] == "null" else 0.7):
            return argument[0]
        members.append(f"public {argument[1]} given{len(members)} = {argument[0]};")
        return f"given{len(members) - 1}"

    look = CONSTANT_ARGUMENT.sub(as_input, look)
    state = [f"{of} state = {read};", *([f"{change};"] if change else [])]
    if change and field:
        members += block("public void change()", block("try", state, "} catch (RuntimeException e) {}"))
        state.pop()
    # All other failures are caught, so that none of them can stand in for the planted one.
    observe = block("try", [*state, f"var result = {look};", f"seen = {condition or 'false'};"],
                    f"}} catch (RuntimeException e) {{ seen = {'false' if condition else 'true'}; }}")
    members += block("public void observe()", ["boolean seen;", *observe, "assert !seen;"])
    return block(f'@SuppressWarnings("unchecked") public static class {name}', members)


def jdk_program(jvm: Jvm, seed: int) -> tuple[Program, set[str]]:
    """Returns a program, and the JDK methods that it calls."""
    def program_of(classes: list[Lines]) -> Program:
        body = [line for one in classes for line in one]
        return Program({APP: ["package p;", *IMPORTS, *block("public class App", body)]}, options=OPTIONS)

    choices = random.Random(seed)
    cases = [(experiment_class(f"Case{n}", drawn, choices), drawn[6:]) for n, drawn in enumerate(jvm.draw(seed, EXPERIMENTS))]
    if jvm.compile(program_of([lines for lines, _ in cases])):
        # Reflection admits a few calls that javac rejects for the bounds of their type variables.
        cases = [case for case in cases if not jvm.compile(program_of([case[0]]))]
    return program_of([lines for lines, _ in cases]), {method for _, methods in cases for method in methods}
