# SPDX-License-Identifier: Apache-2.0
"""pack.py JAR FIRST SECOND: packs the class of each folder under one name, beside a manifest for several releases."""
import pathlib
import subprocess
import sys
import warnings
import zipfile

here = pathlib.Path(__file__).parent
warnings.simplefilter("ignore")
with zipfile.ZipFile(sys.argv[1], "w") as jar:
    jar.writestr("META-INF/MANIFEST.MF", "Manifest-Version: 1.0\r\nMulti-Release: true\r\n\r\n")
    for name in ("right", "wrong"):
        subprocess.run(["javac", "-g", "-d", f"classes/{name}", here / name / "Ratio.java"], check=True)
    jar.write("classes/right/Ratio.class", "Ratio.class")
    for name in sys.argv[2:]:
        jar.write(f"classes/{name}/Ratio.class", "META-INF/versions/11/Ratio.class")
