# For clients outside Kubernetes that need HTTP/2 or gRPC, such as KCL and the Java client. A TCP load balancer passes TLS
# through to the nodes, whose certificate cert-manager issues.
service:
  type: LoadBalancer
  appProtocol: {http: tcp, grpc: tcp}
tls:
  clients: required
  names: [queues.example.org]
  certManager: {enabled: true}
options:
  base-url: https://queues.example.org:9324
