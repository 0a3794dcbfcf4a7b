# A ring of three nodes on this machine: docker compose -p gramme -f packaging/compose.yaml up
# Build the distribution first: mvn -Dmaven.test.skip=true -pl server -am package
# Clients need TLS and a user, unless GRAMME_OPEN=true is set. docs/operate/install.md describes both.
x-image: &image
  build:
    context: ..
    dockerfile: packaging/Containerfile
  image: gramme

x-operator: &operator
  GRAMME_RING_KEY_FILE: /etc/gramme/key/ring-key

x-settings: &settings
  <<: *operator
  # The volume "backups" is there, or the folder of this machine that GRAMME_BACKUP_DIR names.
  GRAMME_BACKUP_DIR: /var/backups/gramme
  # These come from your environment, or from the file .env.
  GRAMME_BACKUP_AT:
  GRAMME_BACKUP_KEEP:
  GRAMME_OPEN:

x-node: &node
  <<: *image
  depends_on:
    key: {condition: service_completed_successfully}
  # Each node sizes its heap and cache by this limit.
  mem_limit: 1g
  restart: on-failure
  stop_grace_period: 90s
  # Some tools ignore the check of the image.
  healthcheck:
    test: [CMD, gramme-health]
    interval: 5s
    start_period: 60s

services:
  # Writes a random ring key at the first start, and ends.
  key:
    <<: *image
    entrypoint: [bash, -ec]
    command:
      - |
        cd /etc/gramme/key
        [ ! -s ring-key ] || exit 0
        umask 077
        head -c 32 /dev/urandom | base64 | tr +/ _- | tr -d = >new
        sync new
        mv new ring-key
        sync .
    volumes: ["key:/etc/gramme/key"]

  n1:
    <<: *node
    environment: {<<: *settings, GRAMME_NODE_ID: n1, GRAMME_HTTP_ADVERTISED: "n1:8098", GRAMME_SEEDS: "n2:8098,n3:8098"}
    ports: ["127.0.0.1:8098:8098", "127.0.0.1:8087:8087"]
    volumes: ["n1:/var/lib/gramme", "key:/etc/gramme/key:ro", "${GRAMME_BACKUP_DIR:-backups}:/var/backups/gramme"]
  n2:
    <<: *node
    environment: {<<: *settings, GRAMME_NODE_ID: n2, GRAMME_HTTP_ADVERTISED: "n2:8098", GRAMME_SEEDS: "n1:8098,n3:8098"}
    ports: ["127.0.0.1:8099:8098", "127.0.0.1:8088:8087"]
    volumes: ["n2:/var/lib/gramme", "key:/etc/gramme/key:ro", "${GRAMME_BACKUP_DIR:-backups}:/var/backups/gramme"]
  n3:
    <<: *node
    environment: {<<: *settings, GRAMME_NODE_ID: n3, GRAMME_HTTP_ADVERTISED: "n3:8098", GRAMME_SEEDS: "n1:8098,n2:8098"}
    ports: ["127.0.0.1:8100:8098", "127.0.0.1:8089:8087"]
    volumes: ["n3:/var/lib/gramme", "key:/etc/gramme/key:ro", "${GRAMME_BACKUP_DIR:-backups}:/var/backups/gramme"]

  # Creates the ring at the first start, and ends.
  create:
    image: gramme
    entrypoint: [bash, -c]
    command: ["gramme --node n1:8098 members | grep -q n3 || gramme create n1:8098 n2:8098 n3:8098"]
    environment: *operator
    volumes: ["key:/etc/gramme/key:ro"]
    depends_on:
      n1: {condition: service_healthy}
      n2: {condition: service_healthy}
      n3: {condition: service_healthy}

  # Applies setup.conf, or the file that GRAMME_SETUP names, at each start, and ends.
  apply:
    image: gramme
    entrypoint: [gramme, apply, /etc/gramme/setup.conf, --wait, "300"]
    environment: {<<: *operator, GRAMME_NODE: "n1:8098,n2:8098,n3:8098"}
    volumes: ["${GRAMME_SETUP:-./setup.conf}:/etc/gramme/setup.conf:ro", "key:/etc/gramme/key:ro"]
    depends_on:
      create: {condition: service_completed_successfully}

volumes:
  key:
  backups:
  n1:
  n2:
  n3:
