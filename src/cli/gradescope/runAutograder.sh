#!/usr/bin/env bash
# Gradescope runs this for each submission. Without a verdict it writes no results, so that nobody gets a false 0.
set -euo pipefail
cd "${AUTOGRADER_DIR:-/autograder}"
mapfile -t options < source/options.txt
results=$(source/node/bin/node source/conclave.mjs test submission --format gradescope "${options[@]}")
mkdir -p results
printf '%s\n' "$results" > results/results.json
