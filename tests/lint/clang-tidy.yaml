# Checks for every C++ file that is not listed in exempt.txt. `./dev test static` runs them.
Checks: >
  -*,
  bugprone-*,
  -bugprone-easily-swappable-parameters,
  misc-redundant-expression,
  misc-unused-*,
  modernize-use-nullptr,
  modernize-use-override,
  performance-*,
  readability-container-size-empty,
  readability-misleading-indentation,
  readability-redundant-*
WarningsAsErrors: '*'
