# The linters for Go code that is newer than LINT_BASE in tools/lint.mk.
version: "2"

run:
  build-tags: [systest]
  relative-path-mode: gitroot
  allow-parallel-runners: true

linters:
  default: none
  enable: [errcheck, errorlint, nilerr, usetesting]
  exclusions:
    rules:
      # Output for people has no better place for its errors.
      - linters: [errcheck]
        text: "fmt\\.Fprint"
      # Tests need not check the end of a connection or of a file that they have read.
      - linters: [errcheck]
        path: _test\.go$
        text: "\\.Close` is not checked"
      # A receive may only wait for the end of something, and staticcheck refuses "_ = <-done".
      - linters: [errcheck]
        text: "^Error return value is not checked"
        source: "<-"

issues:
  max-issues-per-linter: 0
  max-same-issues: 0
