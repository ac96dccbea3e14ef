# Build the image as the Dockerfile describes, and run `docker compose up --wait` in this folder.
services:
  pulsar:
    image: pulsewire:local
    pull_policy: never
    command: sh -c "bin/apply-config-from-env.py conf/standalone.conf && exec bin/pulsar standalone"
    environment:
      PULSAR_PREFIX_transactionCoordinatorEnabled: "true"
    ports:
      - 127.0.0.1:6650:6650
      - 127.0.0.1:8080:8080
    volumes:
      - data:/pulsar/data

volumes:
  data:
