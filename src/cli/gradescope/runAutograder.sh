#!/usr/bin/env bash
# Gradescope runs this for each submission. Exit code 15 comes with a provisional score.
set -euo pipefail
cd "${AUTOGRADER_DIR:-/autograder}"
mapfile -t options < source/options.txt
results=$(source/node/bin/node source/conclave.mjs test submission --format gradescope "${options[@]}") || [ $? = 15 ]
mkdir -p results
printf '%s\n' "$results" > results/results.json
