# Three replicas on one machine, with TLS and authentication. In this directory:
#     docker compose run --rm cli init n1 n2 n3
#     docker compose run --rm copy
#     docker compose up --detach
#     docker compose run --rm cli bootstrap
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

  # Runs a command as the cluster's user root. The profile keeps `up` from starting it. The volume
  # `admin` has the directory of `init`, with root's token and the CA's key: no replica mounts it.
  cli: &cli
    <<: *container
    profiles: [cli]
    environment: { QUORATE: /var/lib/quorate/cluster/connection }
    volumes: ["admin:/var/lib/quorate", "config:/etc/quorate", "backups:/var/backups/quorate"]

  # Gives the replicas their files from that directory.
  copy:
    <<: *cli
    entrypoint: [sh, -c, "cp cluster/n?.toml cluster/n?.pem /etc/quorate"]

  # Takes a backup every hour, and keeps 48. It needs a token that can do nothing else; see
  # docs/guides/backup-and-restore.md. Start it with `docker compose --profile backup up --detach`.
  backup:
    <<: *container
    profiles: [backup]
    restart: unless-stopped
    init: true
    environment: { QUORATE: /var/lib/quorate/connection }
    # After a failure, the container exits, and is restarted.
    entrypoint: [sh, -c, "while quorate backup /var/backups/quorate --keep 48; do sleep 3600; done"]
    volumes: ["backup-token:/var/lib/quorate", "backups:/var/backups/quorate"]

volumes:
  admin:
  config:
  backup-token:
  backups:
  n1:
  n2:
  n3:
