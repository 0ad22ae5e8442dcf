# Runs the gate for every change, and publishes main if all tests pass. The full suite runs each night, in soak.yml.
name: Tests
on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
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
          node-version: 26
          cache: npm
      # The build installs the packages.
      - run: npm run build
      - run: npx biome ci .
      - run: npx playwright test --project=smoke --retries=1
      - run: npx vitest run golden tools/ src/cli/output.test.ts --project=unit --project=slow
      - run: node tools/cli.mjs run examples/supervised-app.ex --until 2s

  gate:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          # The gate needs the history to find the changed folders.
          fetch-depth: 0
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # The tests fetch the reference version of Elixir with it.
      - uses: mamba-org/setup-micromamba@v3
      - run: npm ci --engine-strict
      # A first or forced push names a commit that the repository does not have.
      - run: .ci/run --since "$(git rev-parse --quiet --verify "$BASE^{commit}" || echo HEAD)"
        env:
          BASE: ${{ github.event.pull_request.base.sha || github.event.before }}

  publish:
    if: github.ref == 'refs/heads/main'
    needs: [other-systems, gate]
    permissions:
      contents: read
      pages: write
      id-token: write
    uses: ./.github/workflows/pages.yml
