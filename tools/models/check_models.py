#!/usr/bin/env python3
# SPDX-License-Identifier: Apache-2.0
"""Fails if no probe judges a model. A probe class lists what it judges in lines `// judges java/lang/String: trim <init>`.
Each public or protected method of the JDK that has a model must be listed, by a class that names it in its code. Each public
class with a model needs such a line, also if only its private methods are replaced."""
import collections
import re
import subprocess
import sys

from probes import FOLDER, ROOT

Methods = dict[str, set[str]]  # by the internal name of their class
EXEMPT = FOLDER.parent / "unjudged.txt"
WITH_BODY = re.compile(r"^  (?=\S)[^=(\n]*?([\w$]+)\([^)]*\)[\w ,.]*\{", re.M)


def modelled() -> Methods:
    methods: Methods = collections.defaultdict(set)
    for file in (ROOT / "src/java/lower/models/texts").glob("*.txt"):
        for owner, name in re.findall(r"^(java/\S+) (?:native-|open-)?([\w<>]+) \(", file.read_text(), re.M):
            methods[owner].add(name)
    for file in (ROOT / "src/java/models").glob("*/java/**/*.java"):
        owner = "/".join(file.relative_to(ROOT / "src/java/models").with_suffix("").parts[1:]).partition("_")[0]
        source = file.read_text()
        methods[owner] |= set(WITH_BODY.findall(source)) | ({"<init>"} if f"public {file.stem}(" in source else set())
    return methods


def public_api(classes: list[str]) -> Methods:
    """javap complains about the helper classes of models, which the JDK does not have."""
    printed = subprocess.run(["javap", "-protected", *classes], capture_output=True, text=True).stdout
    return {name.replace(".", "/"): {"<init>" if "." in m else m for m in re.findall(r"([\w.$]+)\(", members)}
            for name, members in re.findall(r"^public [a-z -]*(?:class|interface) ([\w.$]+)(.*?)^\}", printed, re.M | re.S)}


def judged() -> Methods:
    methods: Methods = collections.defaultdict(set)
    for file in FOLDER.glob("*.java"):
        source = file.read_text()
        words = {"<init>", *re.findall(r"\w+", re.sub(r"// judges .*", "", source))}
        for owner, names in re.findall(r"// judges (\S+):(.*)", source):
            methods[owner] |= set(names.split()) & words
    for owner, names in re.findall(r"^(java/\S+):(.*)", EXEMPT.read_text(), re.M):
        methods[owner] |= set(names.split())
    return dict(methods)


def main() -> int:
    models, tests = modelled(), judged()
    api = public_api(sorted(models))
    errors = [] if api else ["error: javap found no class of the JDK"]
    for owner, public in api.items():
        missing = (models[owner] & public) - tests.get(owner, set())
        if missing or owner not in tests:
            errors.append(f"{FOLDER.relative_to(ROOT)}: error: no probe judges {owner}: {' '.join(sorted(missing))}")
    print("\n".join(errors) or f"models: those of {len(api)} classes have probes or a reason for none")
    return 1 if errors else 0


if __name__ == "__main__":
    sys.exit(main())
