# SPDX-License-Identifier: Apache-2.0
# heapsum with a JDK, Z3, Graphviz and the examples. docs/install.md shows how to use the image.

FROM mambaorg/micromamba:2 AS micromamba

FROM debian:12 AS build
# With Git, heapsum --version names the commit.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates git
# ./dev installs GCC 16 and CMake 4.4 with it.
COPY --from=micromamba /bin/micromamba /usr/local/bin/
WORKDIR /heapsum
COPY . .
RUN ./dev mpi && ./dev package

# `--target packages --output DIR` exports the packages, and `--build-context packages=DIR` takes them without compiling.
FROM scratch AS packages
COPY --from=build /heapsum/build/release/*.deb /

# The slim variant of this image would drop /usr/share/doc, which has the manual and the examples.
FROM debian:12
COPY --from=packages /heapsum_*.deb /tmp/
RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      /tmp/heapsum_*.deb default-jdk-headless git graphviz junit4 python3 z3 \
 && rm -rf /tmp/heapsum_*.deb /var/lib/apt/lists/*
RUN useradd --create-home --shell /bin/bash heapsum
USER heapsum
WORKDIR /home/heapsum
RUN cp -r /usr/share/doc/heapsum/examples . && mkdir build
# A user whom `docker run --user` names has no home, but can write to /tmp.
ENV LANG=C.UTF-8 XDG_CACHE_HOME=/tmp
CMD ["bash"]
