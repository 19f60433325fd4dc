# Three Zeros, two groups of three Alphas, Prometheus and Grafana on one machine:
#   docker compose -f deploy/docker-compose.yml up --build
# Ports: 9080 (gRPC), 8080 (HTTP) and 7687 (Bolt) of alpha1, 6080 of Zero, 9090 of Prometheus, 3000 of Grafana.
# To encrypt the data, mount a key file in every Zero and Alpha and add --encryption-key FILE to their commands before the first
# start: see "Encryption at rest" in docs/security.md.
name: dragg

x-node: &node
  image: dragg:latest
  build: { context: .., dockerfile: deploy/Dockerfile }
  restart: unless-stopped
  stop_grace_period: 30s # time to transfer leaderships
  environment: # the ports are published on this machine only; for others, mount certificates and set DRAGG_CERTS instead
    DRAGG_BIND: 0.0.0.0
    DRAGG_INSECURE: "true"

services:
  zero1:
    <<: *node
    command: [zero, --idx, "1", --zeros, "zero1:5080,zero2:5080,zero3:5080", --my, "zero1:5080", --replicas, "3", --log-format, json]
    volumes: ["zero1:/data"]
    ports: ["127.0.0.1:6080:6080"]
  zero2:
    <<: *node
    command: [zero, --idx, "2", --zeros, "zero1:5080,zero2:5080,zero3:5080", --my, "zero2:5080", --replicas, "3", --log-format, json]
    volumes: ["zero2:/data"]
  zero3:
    <<: *node
    command: [zero, --idx, "3", --zeros, "zero1:5080,zero2:5080,zero3:5080", --my, "zero3:5080", --replicas, "3", --log-format, json]
    volumes: ["zero3:/data"]
  alpha1:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha1:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha1:/data"]
    ports: ["127.0.0.1:9080:9080", "127.0.0.1:8080:8080", "127.0.0.1:7687:7687"]
  alpha2:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha2:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha2:/data"]
  alpha3:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha3:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha3:/data"]
  alpha4:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha4:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha4:/data"]
  alpha5:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha5:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha5:/data"]
  alpha6:
    <<: *node
    command: [alpha, --zero, "zero1:5080,zero2:5080,zero3:5080", --my, "alpha6:7080", --memory-limit, 1GiB, --log-format, json]
    volumes: ["alpha6:/data"]
  prometheus:
    image: prom/prometheus:latest
    volumes:
      - ./prometheus:/etc/prometheus:ro
      - prometheus:/prometheus
    ports: ["127.0.0.1:9090:9090"]
  grafana:
    image: grafana/grafana:latest
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
    volumes:
      - ./grafana/provisioning:/etc/grafana/provisioning:ro
      - ./grafana/dragg.json:/var/lib/grafana/dashboards/dragg.json:ro
    ports: ["127.0.0.1:3000:3000"]

volumes:
  zero1: {}
  zero2: {}
  zero3: {}
  alpha1: {}
  alpha2: {}
  alpha3: {}
  alpha4: {}
  alpha5: {}
  alpha6: {}
  prometheus: {}
