# Runs the short suite and all unit tests for every change, and the long suite on main.
name: Tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  short:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        # The oldest Node that package.json allows, and the newest with long-term support.
        node: ["20.19", "lts/*"]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      - run: npm ci --engine-strict
      - run: npm test
      # The unit tests that `npm test` leaves to the long suite, whose job runs neither for pull requests nor on the newest Node.
      - run: npx vitest run --project=dom --project=unit
        env:
          MABEAM_SUITE: long

  # What depends on the system: line ends, paths, the build, the browser and the hashes.
  other-systems:
    runs-on: ${{ matrix.os }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: "lts/*"
          cache: npm
      - run: node tools/test/test.mjs --stage "lint,build,browser"
      - run: npx vitest run golden tools/ --project=unit
      - run: node tools/cli.mjs run examples/supervised-app.ex --until 2s

  long:
    if: github.event_name != 'pull_request'
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      # The suite fetches the reference version of Elixir with it.
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run test:long
        env:
          # Keeps every test on the oldest Node.
          MABEAM_TEST_NODE: node
