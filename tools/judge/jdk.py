# SPDX-License-Identifier: Apache-2.0
"""Programs whose calls the driver draws from the JDK by reflection. Each class fails on a value that a JVM has observed."""
import random
import re

from jvm import Jvm
from source import APP, IMPORTS, Lines, Program, block

EXPERIMENTS = 12
# Each declares a field for a state of the type {0} from the expression {1}, and reads it.
HOMES = [
    ("private final {0} held = {1};", "held"),
    ("private static final {0} HELD = {1};", "HELD"),
    ("private static final List HELD = List.copyOf(java.util.stream.Stream.of(0).map(n -> (Object) {1}).toList());",
     "({0}) HELD.get(0)"),
    ("", "{1}"),
]
CONSTANT_ARGUMENT = re.compile(r"\(\(([\w.\[\]]+)\) (null|-?\d+L?|true|false|\"\w*\"|[\w.]+\.[A-Z_]+)\)")


def experiment_class(name: str, drawn: list[str], choices: random.Random) -> Lines:
    of, built, reference, change, look, condition = drawn[:6]
    if reference and choices.random() < 0.5:
        built = f"({of}) Optional.empty().orElseGet({reference})"
    field, read = (part.format(of, built) for part in choices.choices(HOMES, [4, 1, 1, 1])[0])
    members = [field] if field else []

    def as_input(argument: re.Match[str]) -> str:
        if choices.random() < 0.5:
            return argument[0]
        members.append(f"private {argument[1]} given{len(members)} = {argument[0]};")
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
        return Program({APP: ["package p;", *IMPORTS, *block("public class App", body)]}, options=("--bounds", "fixed"))

    choices = random.Random(seed)
    cases = [(experiment_class(f"Case{n}", drawn, choices), drawn[6:]) for n, drawn in enumerate(jvm.draw(seed, EXPERIMENTS))]
    if jvm.compile(program_of([lines for lines, _ in cases])):
        # Reflection admits a few calls that javac rejects for the bounds of their type variables.
        cases = [case for case in cases if not jvm.compile(program_of([case[0]]))]
    return program_of([lines for lines, _ in cases]), {method for _, methods in cases for method in methods}
