# heapsum's dependencies from conda-forge, for any Linux and without root. docs/install.md shows how to use them.
name: heapsum
channels:
  - conda-forge
  - nodefaults
dependencies:
  # To build
  - gxx >=16
  - cmake >=4.4
  - ninja
  - ccache
  - cereal
  - cli11
  - fmt
  - libboost-headers
  - libseccomp
  - libzip
  - nlohmann_json
  - openssl
  - pugixml
  - libutf8proc
  - range-v3
  - z3-solver
  - zlib
  # For Java programs
  - openjdk
  # For ./dev test
  - graphviz
  - gtest
  - jsonschema
  - python
  - rapidcheck
