# SPDX-License-Identifier: Apache-2.0
"""pack.py JAR VERSION...: writes the class of each version into the jar, all under one name."""
import subprocess
import sys
import warnings
import zipfile
from pathlib import Path

warnings.simplefilter("ignore")
with zipfile.ZipFile(sys.argv[1], "w") as jar:
    for version in sys.argv[2:]:
        folder = Path(__file__).parent / version
        if not (folder / "Rate.class").exists():
            subprocess.run(["javac", "-g", folder / "Rate.java"], check=True)
        jar.write(folder / "Rate.class", "Rate.class")
