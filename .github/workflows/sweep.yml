# Each night, runs the tests on every story and seed, and sweeps every system on seeds that no earlier run has used.
name: Nightly

on:
  schedule:
    - cron: '17 3 * * *'
  workflow_dispatch:

permissions:
  contents: read

env:
  SEEDS_PER_RUN: 4000

defaults:
  run:
    shell: bash

jobs:
  test:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run test:nightly

  sweep:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - name: Sweep this shard of every system
        env:
          SHARD: ${{ matrix.shard }}
          SHARDS: ${{ strategy.job-total }}
        run: |
          seeds="$((GITHUB_RUN_NUMBER * SEEDS_PER_RUN + 1))..$(((GITHUB_RUN_NUMBER + 1) * SEEDS_PER_RUN))"
          for system in $(node dist/node/netsplit.js list --json | jq -r '.systems[].sim'); do
            mkdir -p "results/$system"
            # Exit 1 is a finding, which the merge job reports.
            node dist/node/netsplit.js sweep "$system" --chaos --seeds "$seeds" --shard "$SHARD/$SHARDS" --json \
              > "results/$system/$SHARD.json" || [ $? -eq 1 ]
          done
      - uses: actions/upload-artifact@v7
        with:
          name: shard-${{ matrix.shard }}
          path: results

  merge:
    needs: sweep
    runs-on: ubuntu-latest
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - uses: actions/download-artifact@v8
        with:
          pattern: shard-*
          merge-multiple: true
          path: results
      - name: Merge the shards, and fail if a guarantee broke
        run: |
          status=0
          for folder in results/*; do
            printf '### %s\n~~~\n' "${folder#results/}"
            node dist/node/netsplit.js merge "$folder"/*.json || status=1
            printf '~~~\n'
          done >> "$GITHUB_STEP_SUMMARY"
          exit "$status"
