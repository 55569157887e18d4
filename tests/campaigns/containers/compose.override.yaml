# What the campaign adds to deploy/compose.yaml: little memory, and two programs that compete.
x-small: &small
  mem_limit: 256m
  memswap_limit: 256m

services:
  n1: *small
  n2: *small
  n3: *small
  program:
    image: quorate
    profiles: [programs]
    deploy: { replicas: 2 }
    environment: [QUORATE]
    entrypoint: [python, /campaign/program.py]
    volumes: ["/work/campaign:/campaign:ro"]
