# For docker-compose.yml. In Kubernetes, the usual job for the annotation prometheus.io/scrape finds the pods; add alerts.yml there.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files: [alerts.yml]

scrape_configs:
  - job_name: dragg-zero
    static_configs:
      - targets: [zero1:6080, zero2:6080, zero3:6080]
  - job_name: dragg-alpha
    static_configs:
      - targets: [alpha1:8080, alpha2:8080, alpha3:8080, alpha4:8080, alpha5:8080, alpha6:8080]
