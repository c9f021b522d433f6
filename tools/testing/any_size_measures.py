# SPDX-License-Identifier: Apache-2.0
"""Java methods for the words of a lemma: `field$f(t)`, and `measure$m(t)` for valid, nodes, min, max and the passes.

They follow src/core/unfold/summaries/invariant. Those that depend on the invariant run copies of the mutant's own checker.
The copies burn no fuel, so evaluating a lemma does not shorten the method's run.
"""
import re
from dataclasses import dataclass, replace

from any_size_lemmas import BEYOND
from any_size_mutants import Mutant
from any_size_subjects import Subject, checker_of, section_at
from javalite_as_java import method
from javalite_forms import Form, classes

DECLARATION = re.compile(r"^  (?:private |public )?(?P<type>\w+) (?P<name>\w+)\((?P<parameters>[^)]*)\) \{", re.MULTILINE)
JAVA_METHOD = re.compile(r"^  \w.*?^  \}$", re.MULTILINE | re.DOTALL)
JAVA_REJECTION = re.compile(r"if \((?!n == null\))[^;{}]*\) return -\d+;")
OF_NULL = {"left": "null", "right": "null", "parent": "null", "red": "false"}
COMMON = """
  int nodesUpTo$(Node t, int most) {{
    if (t == null || most <= 0) return 0;
    int left = nodesUpTo$(t.left, most - 1);
    return 1 + left + nodesUpTo$(t.right, most - 1 - left);
  }}
  long measure$nodes(Node t) {{ return t == null ? 0 : 1 + measure$nodes(t.left) + measure$nodes(t.right); }}
  long measure$min(Node t) {{
    return t == null ? {beyond}L : Math.min(t.key, Math.min(measure$min(t.left), measure$min(t.right)));
  }}
  long measure$max(Node t) {{
    return t == null ? -{beyond}L : Math.max(t.key, Math.max(measure$max(t.left), measure$max(t.right)));
  }}
  boolean measure$valid(Node t) {{
    try {{ return t == null || {is_valid}; }} catch (RuntimeException | StackOverflowError failure) {{ return false; }}
  }}
"""


@dataclass(frozen=True)
class Measures:
    java: str  # members of the holder's class
    names: frozenset[str]


def without_rejections(form: Form) -> Form:
    """Drops each branch that returns a negative literal for a node."""
    items = tuple(map(without_rejections, form.items))
    if form.words[:1] == ["if"] and "null" not in items[1].words:
        for dropped, kept in ((2, 4), (4, 2)):
            if re.fullmatch(r"-\d+", items[dropped].word):
                return items[kept]
    return replace(form, items=items)


def checker_methods(subject: Subject, text: str) -> dict[str, tuple[str, str]]:
    """Returns the Java of each method by its name: as it is, and without its rejections."""
    if subject.is_java:
        pairs = [(java, JAVA_REJECTION.sub("{ }", java)) for java in JAVA_METHOD.findall(checker_of(text))]
    else:
        forms = [form for form in classes(text)[-1].items[-1].items if section_at(text, form.start) == "Checker"]
        pairs = [(f"  {method(form)}", f"  {method(without_rejections(form))}") for form in forms]
    return {header["name"]: pair for pair in pairs if (header := DECLARATION.match(pair[0]))}


def accessor(field: str) -> str:
    default = OF_NULL.get(field, "0")
    result = {"null": "Node", "false": "boolean", "0": "long"}[default]
    return f"  {result} field${field}(Node t) {{ return t == null ? {default} : t.{field}; }}"


def measures_of(mutant: Mutant) -> Measures:
    subject = mutant.subject
    methods = checker_methods(subject, mutant.text)

    def copy(java: str) -> str:
        return re.sub(rf"\b({'|'.join(methods)})\(", r"copy$\1(", java.replace("Fuel.burn();", ""))

    members = [COMMON.format(beyond=BEYOND, is_valid=copy(subject.is_valid)), *map(accessor, subject.node_fields)]
    names = {"valid", "nodes", "min", "max"}
    for name, (exact, lenient) in methods.items():
        members.append(copy(exact))
        # A root that fails a test still has a height, so a pass is measured without its rejections.
        if name not in names and f" int {name}(Node n) " in exact:
            members.append(copy(lenient).replace(f"copy${name}(", f"measure${name}(", 1))
            names.add(name)
    # The count and a pass may both be printed as `nodes`. They need not agree once that pass is mutated.
    if methods.get("nodes") != checker_methods(subject, subject.text).get("nodes"):
        names.remove("nodes")
    return Measures("\n".join(members) + "\n", frozenset(names))
