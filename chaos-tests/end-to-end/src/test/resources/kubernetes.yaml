# Values of the chart for KubernetesTest: small enough for five nodes on one machine, and reached from outside.
heap: 256m
resources:
  requests: {cpu: 50m, memory: 512Mi}
  limits: {memory: 1536Mi}
storage:
  size: 1Gi
service:
  type: NodePort
