name: nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test-long:
    runs-on: ubuntu-24.04
    timeout-minutes: 330
    container:
      image: golang:1.26-trixie
      options: --privileged --init # the tests mount small disks and loop devices
    steps:
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0 # the tests build the releases from the history
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: git config --global --add safe.directory "$PWD"
      - run: .ci/run test-long
        env:
          FUZZTIME: 2m
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: fuzz-inputs
          path: "**/testdata/fuzz"
