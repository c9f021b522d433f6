# SPDX-License-Identifier: Apache-2.0
"""validate.py SCHEMA DOCUMENT prints what is wrong with a JSON document. A key that the schema does not name is wrong."""
import json
import os
import sys
from pathlib import Path

SYSTEM_PYTHON = "/usr/bin/python3"

try:
    from jsonschema import Draft7Validator
except ImportError:
    # The system's package is not visible to a Python of the user's own.
    if sys.executable == SYSTEM_PYTHON:
        raise
    os.execv(SYSTEM_PYTHON, [SYSTEM_PYTHON, *sys.argv])


def closed(schema):
    """A schema without a type only adds conditions to another one, and stays open."""
    if "properties" in schema and not isinstance(schema.get("type", {}), dict):
        schema.setdefault("additionalProperties", False)
    return schema


validator = Draft7Validator(json.loads(Path(sys.argv[1]).read_bytes(), object_hook=closed))
for error in validator.iter_errors(json.loads(Path(sys.argv[2]).read_bytes())):
    print(f"{error.json_path}: {error.message}")
