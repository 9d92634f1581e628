#!/bin/bash
#SBATCH --array=1-40 --cpus-per-task=1
SHARD=$SLURM_ARRAY_TASK_ID
conclave lab examples/leader-crash.json --runs 100000 --jobs 1 --shard "$SHARD/40" > "shard-$SHARD.json"
