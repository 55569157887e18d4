# Scrapes one cluster. Give each cluster a job of its own, with "quorate" in its name.
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: quorate
    static_configs:
      - targets: ["host1:7201", "host2:7201", "host3:7201"]
