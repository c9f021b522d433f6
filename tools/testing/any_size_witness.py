# SPDX-License-Identifier: Apache-2.0
"""An input on which the judge saw a mutant break: its text, its heap literal, and its replay on the concrete machine."""
import json
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from any_size_mutants import Mutant
from any_size_subjects import takes_key
from javalite_forms import classes

COLUMNS = ("key", "left", "right", "parent", "number", "red")  # as in Input.java
# This method returns unless the input is valid and the call goes wrong.
REPLAY = """
     (bool replay [int key] (if (this @ valid) (begin (this @ {call}) (assert (this @ valid)) true) else false))"""


@dataclass(frozen=True)
class Witness:
    cells: list[int]
    count: int
    key: int

    @property
    def size(self) -> int:
        return len(self.cells) // len(COLUMNS)

    def nodes(self, mutant: Mutant) -> dict[str, dict[str, object]]:
        nodes = {}
        for index in range(self.size):
            row = dict(zip(COLUMNS, self.cells[index * len(COLUMNS):(index + 1) * len(COLUMNS)]))
            values: dict[str, object] = {"key": row["key"], "red": row["red"] == 1}
            values |= {link: None if row[link] < 0 else f"n{row[link]}" for link in ("left", "right", "parent")}
            nodes[f"n{index}"] = {field: values.get(field, row["number"]) for field in mutant.subject.node_fields}
        return nodes

    def heap_literal(self, mutant: Mutant) -> str:
        holder = {"root": "n0" if self.size else None} | ({"count": self.count} if "count" in mutant.subject.fields else {})
        objects = {name: {"class": "Node", "fields": fields} for name, fields in self.nodes(mutant).items()}
        return json.dumps({"this": "tree", "arguments": {"key": self.key},
                           "objects": {"tree": {"class": "Tree", "fields": holder}, **objects}})

    def summary(self, mutant: Mutant) -> str:
        return f"on {self.size} nodes" + (f" with key {self.key}" if takes_key(mutant.entry) else "")

    def is_reproduced(self, binary: Path, mutant: Mutant, folder: Path) -> bool:
        """Tells whether the concrete machine agrees with the translation: the input is valid, and the call fails or is cut."""
        end = classes(mutant.text)[-1].items[-1].end - 1
        replay = REPLAY.format(call=mutant.entry + (" key" if takes_key(mutant.entry) else ""))
        program = folder / "replay.javalite"
        program.write_text(mutant.text[:end] + replay + mutant.text[end:])
        command = [str(binary), "run", str(program), "--entry", "replay", "--mode", "concrete", "--heap", "-",
                   "--unwind", str(2 * self.size + 50)]
        run = subprocess.run(command, input=self.heap_literal(mutant), capture_output=True, text=True)
        return run.returncode == 0 and re.search(r"^path 1 +(?!returned)\w", run.stdout, re.MULTILINE) is not None
