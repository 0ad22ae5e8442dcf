# Tries new seeds and the statistical claims each night. A failure prints the command that repeats it.
name: Soak
on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  soak:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 20
          cache: npm
      # The soak fetches the reference version of Elixir with it.
      - uses: mamba-org/setup-micromamba@v2
      - run: npm run soak -- --from "$((GITHUB_RUN_NUMBER * 100000))" --minutes 60
