# For the nodes of deploy/compose.yaml.
global: {scrape_interval: 5s}
# A pattern, because only a release has the file.
rule_files: ["*-alerts.yaml"]
scrape_configs:
  - job_name: tern
    static_configs:
      - targets: ["n1:9325", "n2:9325", "n3:9325"]
