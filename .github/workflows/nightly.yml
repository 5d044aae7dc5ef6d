# Runs .ci/nightly every night, and on request.
name: Nightly
on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 360
    container:
      image: buildpack-deps:bookworm-scm # Debian 12 with git
      options: --privileged --init # the tests mount disks and boot machines
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # releases are built from the history
          path: fedcat # git refuses the workspace itself, which another user owns
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v3 # it installs the toolchain and actionlint
        with:
          init-shell: none
      - run: fedcat/.ci/nightly
