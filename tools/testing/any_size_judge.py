# SPDX-License-Identifier: Apache-2.0
"""The judge of any_size_sweep.py: it runs a mutant on a JVM, on the inputs that the mutant's own checker accepts.

The lemmas of its proof are evaluated in the same runs.
Javalite is translated into Java first, since the concrete machine is too slow for so many calls. Nothing here is symbolic.
"""
import hashlib
import json
import re
import subprocess
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass
from enum import Enum
from pathlib import Path
from typing import IO

from any_size_lemmas import Lemma
from any_size_mutants import Mutant
from any_size_probes import Instrumenter
from any_size_subjects import FOLDER, checker_of, takes_key
from any_size_tally import Tally, prepared_probes, read_tally
from any_size_witness import Witness
from javalite_as_java import as_java
from lint_java import JAVAC

JVM = ["java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MaxJavaStackTraceDepth=1", "-Xss8m", "-Xms256m"]
METHOD_OR_LOOP = re.compile(r"^(  \w| +while ).*\) \{$", re.MULTILINE)
# Reflection would spend most of the judge's time on writing fields.
ADAPTER = """
final class Adapter implements Subject {{
  private final {tree} tree = new {tree}();
  private final {node}[] nodes = new {node}[2001];  // nodes[0] is null
  Adapter() {{ for (int i = 1; i < nodes.length; i++) nodes[i] = {new_node}; }}
  public void load(Input input) {{
    Probes.input = input;
    tree.root = nodes[Math.min(input.nodes, 1)];
    {counter}
    for (int i = 0; i < input.nodes; i++) {{
      {node} n = nodes[i + 1];
      {writes}
    }}
  }}
  public boolean valid() {{ return tree.valid(); }}
  public boolean takesKey() {{ return {takes_key}; }}
  public void call(int key) {{
    Probes.start(key);
    try {{ tree.{entry}({argument}); }} finally {{ Probes.stop(); }}
  }}
}}
"""
CELLS = {"key": "input.get(i, Input.KEY)", "red": "input.get(i, Input.RED) != 0",
         **{link: f"nodes[input.get(i, Input.{link.upper()}) + 1]" for link in ("left", "right", "parent")},
         **{number: "input.get(i, Input.NUMBER)" for number in ("size", "height", "rank")}}


class Ruling(Enum):
    ILL_FORMED = "ill-formed"
    VACUOUS = "vacuous"  # the checker accepts none of the inputs
    KEPT = "kept"
    BROKEN = "broken"


@dataclass(frozen=True)
class Judgement:
    ruling: Ruling
    tally: Tally
    detail: str = ""
    witness: Witness | None = None


def with_fuel(mutant: Mutant) -> str:
    """Returns a Java source in which every call and iteration burns fuel."""
    return METHOD_OR_LOOP.sub(r"\g<0> Fuel.burn();", mutant.text) if mutant.subject.is_java else as_java(mutant.text)


def adapter(mutant: Mutant) -> str:
    subject, has_key = mutant.subject, takes_key(mutant.entry)
    if subject.is_java:
        tree = subject.source.stem
        node, new_node = f"{tree}.Node", f"new {tree}.Node(0)"
    else:
        tree, node, new_node = "Tree", "Node", "new Node()"
    writes = [f"n.{field} = {CELLS[field]};" for field in subject.node_fields]
    return ADAPTER.format(tree=tree, node=node, new_node=new_node, writes=" ".join(writes),
                          counter="tree.count = input.count;" if "count" in subject.fields else "",
                          entry=mutant.entry.replace("-", "_"), takes_key=str(has_key).lower(),
                          argument="key" if has_key else "")


@dataclass(frozen=True)
class Judge:
    requests: IO[str]
    answers: IO[str]

    def judge(self, mutant: Mutant, lemmas: Sequence[Lemma], folder: Path) -> Judgement:
        subject = mutant.subject
        source = folder / "judged" / (subject.file if subject.is_java else "Tree.java")
        source.parent.mkdir(parents=True, exist_ok=True)
        probed = Instrumenter(mutant, with_fuel(mutant), lemmas)
        source.write_text(probed.code + adapter(mutant) + prepared_probes(source.parent, len(lemmas)))
        digest = hashlib.sha256(checker_of(mutant.text).encode()).hexdigest()
        print(source, digest, " ".join(subject.fields), sep="\t", file=self.requests, flush=True)
        line = self.answers.readline()
        if not line:
            raise RuntimeError(f"the judge's JVM ended at {mutant.name}")
        answer = json.loads(line)
        ruling, tally = Ruling(answer["ruling"]), read_tally(source.parent, lemmas, probed.unreadable)
        if ruling is Ruling.BROKEN:
            return Judgement(ruling, tally, answer["how"], Witness(answer["cells"], answer["count"], answer["key"]))
        detail = f"{answer['calls']} calls on {answer['inputs']} inputs" if ruling is Ruling.KEPT else ""
        return Judgement(ruling, tally, detail)


@contextmanager
def started_judge(classes: Path, seed: int) -> Iterator[Judge]:
    subprocess.run([*JAVAC, "-d", str(classes), *map(str, (FOLDER / "judge").glob("*.java"))], check=True)
    command = [*JVM, "-cp", str(classes), "Judge", str(seed)]
    with subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True) as jvm:
        assert jvm.stdin and jvm.stdout
        yield Judge(jvm.stdin, jvm.stdout)
