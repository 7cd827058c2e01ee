# Checks for every C++ file that is not listed in exempt.txt. `./dev test lint` runs them through tidy.mjs.
Checks: >
  -*,
  bugprone-*,
  -bugprone-easily-swappable-parameters,
  -bugprone-implicit-widening-of-multiplication-result,
  -bugprone-narrowing-conversions,
  concurrency-*,
  misc-redundant-expression,
  misc-unused-*,
  modernize-use-nullptr,
  modernize-use-override,
  performance-*,
  readability-container-size-empty,
  readability-function-cognitive-complexity,
  readability-misleading-indentation,
  readability-redundant-*
WarningsAsErrors: '*'
CheckOptions:
  # Each Catch2 assertion expands to a loop and a try block.
  - { key: readability-function-cognitive-complexity.IgnoreMacros, value: true }
