# Apply after conclave-shards has completed. The pod stays up so that the report can be copied from it.
apiVersion: v1
kind: Pod
metadata:
  name: conclave-merge
spec:
  restartPolicy: Never
  initContainers:
    - name: merge
      image: registry.example.com/conclave
      command: [sh, -c, 'conclave merge /results/shard-*.json > /results/report.json']
      volumeMounts:
        - { name: results, mountPath: /results }
  containers:
    - name: report
      image: registry.example.com/conclave
      command: [sleep, '3600']
      volumeMounts:
        - { name: results, mountPath: /results }
  volumes:
    - name: results
      persistentVolumeClaim: { claimName: conclave-results }
