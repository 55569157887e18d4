# Three replicas on one machine, with TLS and authentication. In this directory:
#     docker compose run --rm cli init n1 n2 n3 --dir /etc/quorate
#     docker compose up --detach
#     docker compose run --rm cli status
# See docs/guides/deploy.md.

x-container: &container
  image: quorate
  build: { context: .., dockerfile: deploy/Dockerfile }
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]

x-replica: &replica
  <<: *container
  restart: unless-stopped
  ulimits:
    nofile: 65536
  healthcheck:
    test:
      - CMD
      - python
      - -c
      - import urllib.request; urllib.request.urlopen("http://127.0.0.1:7201/readyz")
    interval: 10s
    timeout: 5s
    start_period: 60s

services:
  n1:
    <<: *replica
    environment: { QUORATE_CONFIG: /etc/quorate/n1.toml }
    volumes: ["config:/etc/quorate:ro", "n1:/var/lib/quorate"]
  n2:
    <<: *replica
    environment: { QUORATE_CONFIG: /etc/quorate/n2.toml }
    volumes: ["config:/etc/quorate:ro", "n2:/var/lib/quorate"]
  n3:
    <<: *replica
    environment: { QUORATE_CONFIG: /etc/quorate/n3.toml }
    volumes: ["config:/etc/quorate:ro", "n3:/var/lib/quorate"]

  # Runs a command as the cluster's user root. The profile keeps `up` from starting it.
  cli:
    <<: *container
    profiles: [cli]
    environment: { QUORATE: /etc/quorate/connection }
    volumes: ["config:/etc/quorate", "backups:/var/lib/quorate"]

volumes:
  config:
  backups:
  n1:
  n2:
  n3:
