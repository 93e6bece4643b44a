# Three nodes in three zones on one machine. Load or build the image first, or name another in TERN_IMAGE.
# Then, in the unpacked archive or a checkout:
#   docker compose -f deploy/compose.yaml up --detach
# Any of the nodes takes any request: http://localhost:9324, :9334, :9344. The console is at http://localhost:9325, :9335, :9345.
# With Prometheus and Grafana on http://localhost:3000:
#   docker compose -f deploy/compose.yaml --profile monitoring up --detach
# If you have only this file, that profile needs the release's monitoring archive unpacked beside it.
x-node: &node
  image: ${TERN_IMAGE:-tern:local}
  read_only: true
  tmpfs: ["/tmp:exec"]
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  # Connections are open files. Where the daemon allows few, add: ulimits: {nofile: 65536}
  # Longer than a node takes at most to hand over what it leads.
  stop_grace_period: 30s

# No authentication is required, and the ports are published only on this machine. To require it, see docs/security/security.md.
x-environment: &environment
  TERN_ACCESS: open
  TERN_CONSOLE: read-write
  TERN_CLUSTER: n1/zone-a=n1:9326:9327,n2/zone-b=n2:9326:9327,n3/zone-c=n3:9326:9327

services:
  n1:
    <<: *node
    environment: {<<: *environment, TERN_NODE_ID: n1}
    ports: ["127.0.0.1:9324:9324", "127.0.0.1:9325:9325"]
    volumes: [n1:/data]
  n2:
    <<: *node
    environment: {<<: *environment, TERN_NODE_ID: n2}
    ports: ["127.0.0.1:9334:9324", "127.0.0.1:9335:9325"]
    volumes: [n2:/data]
  n3:
    <<: *node
    environment: {<<: *environment, TERN_NODE_ID: n3}
    ports: ["127.0.0.1:9344:9324", "127.0.0.1:9345:9325"]
    volumes: [n3:/data]

  prometheus:
    profiles: [monitoring]
    image: ${PROMETHEUS_IMAGE:-prom/prometheus:v3.5.0}
    ports: ["127.0.0.1:9090:9090"]
    volumes: [./monitoring:/etc/prometheus:ro]
  grafana:
    profiles: [monitoring]
    image: ${GRAFANA_IMAGE:-grafana/grafana:12.1.0}
    environment: {GF_AUTH_ANONYMOUS_ENABLED: "true", GF_AUTH_ANONYMOUS_ORG_ROLE: Admin}
    ports: ["127.0.0.1:3000:3000"]
    volumes:
      - ./monitoring/grafana/sources.yaml:/etc/grafana/provisioning/datasources/tern.yaml:ro
      - ./monitoring/grafana/dashboards.yaml:/etc/grafana/provisioning/dashboards/tern.yaml:ro
      - ./monitoring:/dashboards:ro

volumes: {n1: {}, n2: {}, n3: {}}
