# Every pod writes its shard to this volume, so the storage class must support ReadWriteMany (NFS, for example).
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: conclave-results
spec:
  accessModes: [ReadWriteMany]
  resources:
    requests:
      storage: 1Gi
---
apiVersion: batch/v1
kind: Job
metadata:
  name: conclave-shards
spec:
  completionMode: Indexed
  completions: 40
  parallelism: 20
  # Counts retries per shard. With the default backoffLimit, six failed pods in total would fail the whole Job.
  backoffLimitPerIndex: 3
  template:
    spec:
      restartPolicy: Never # required by backoffLimitPerIndex
      containers:
        - name: lab
          image: registry.example.com/conclave
          command: [sh, -c]
          args:
            - >-
              SHARD=$((JOB_COMPLETION_INDEX + 1));
              conclave lab /input/scenario.json --runs 100000 --jobs 1 --shard $SHARD/40
              > /results/shard-$SHARD.json
          resources:
            requests: { cpu: 1, memory: 512Mi }
          volumeMounts:
            - { name: input, mountPath: /input }
            - { name: results, mountPath: /results }
      volumes:
        - name: input
          configMap: { name: conclave-scenario }
        - name: results
          persistentVolumeClaim: { claimName: conclave-results }
