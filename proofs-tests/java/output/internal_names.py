#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Prints the names of a lowered program that the outputs for Java examples have. usage: internal_names.py FILE.java..."""
import base64
import html
import json
import pathlib
import re
import subprocess
import sys
import tempfile
import zlib

# Java has no name with a hyphen or with a final ! or ?. The others are how Javalite writes types, and how the JDK stores strings.
INTERNAL = re.compile(r"""(?<![-\w/])[A-Z]\w*-+[A-Za-z]|\w\.[A-Za-z_]\w*-+\w|[A-Za-z]\w*-\w+(?:-\w+)*: (?:\?|true|false|\d)
                          |[A-Za-z0-9]!(?!=)|[A-Za-z0-9]\?|\(array\s|\bbool\b|\bcoder\b|\bp\d\.|\bInitialised\b|\bConstants\b""", re.X)
LIMITS = ["--max-work", "30000", "--k", "1"]


def heapsum(*words):
    run = subprocess.run(["heapsum", *map(str, words), *LIMITS], capture_output=True, text=True)
    assert run.returncode in (0, 5, 10), f"{words}: {run.stderr}"
    return run.stdout


def strings_in(value):
    """The strings of a JSON value, without the heap literals, which only --heap reads."""
    if isinstance(value, dict):
        return [text for key, part in value.items() if key != "witness" for text in strings_in(part)]
    if isinstance(value, list):
        return [text for part in value for text in strings_in(part)]
    return [value] if isinstance(value, str) else []


def parts_of(page):
    for kind, name, data in re.findall(r'<script type="([^"]+)" data-part="([^"]+)"[^>]*>(.*?)</script>', page, re.S):
        if name in ("check", "run", "places", "behind"):
            yield name, json.loads(data if kind == "application/json" else zlib.decompress(base64.b64decode(data)))


def labels_of(dot):
    return "\n".join(re.findall(r'label="((?:[^"\\]|\\.)*)"', dot))


def outputs(source, folder):
    """The text and the pictures of check, the page with all paths, and the other formats for the method with the most paths."""
    yield "check", heapsum("check", source, "-v", "--trace", "--replay", "off", "--dot", folder,
                           "--report", f"junit-xml={folder}/check.xml")
    for file in folder.iterdir():
        text = html.unescape(file.read_text())
        yield file.name, labels_of(text) if file.suffix == ".dot" else text
    heapsum("view", source, "--replay", "off", "-o", folder / "page.html")
    parts = list(parts_of((folder / "page.html").read_text()))
    for name, value in parts:
        yield f"page ({name})", "\n".join(strings_in(value))
    runs = [value for name, value in parts if name == "run"]
    entries = [run["subject"]["entry"] for run in runs]
    own = [run for run, entry in zip(runs, entries) if entries.count(entry) == 1 and entry.startswith(source.stem + ".")]
    method = max(own, key=lambda run: run["stats"]["paths"]["complete"])["subject"]["entry"].split(".")[-1]
    yield "run", heapsum("run", source, "--entry", method, "-v")
    yield "effects", labels_of(heapsum("effects", source, "--entry", method, "--format", "dot"))


for argument in sys.argv[1:]:
    with tempfile.TemporaryDirectory() as scratch:
        for output, text in outputs(pathlib.Path(argument), pathlib.Path(scratch)):
            assert text or output.startswith("page"), f"{argument}: {output} is empty"
            for line in sorted({line.strip() for line in text.splitlines() if INTERNAL.search(line)})[:3]:
                print(f"{argument}: {output}: {line[:200]}")
