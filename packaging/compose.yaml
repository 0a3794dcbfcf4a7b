# A ring of three nodes on this machine: docker compose -p gramme -f packaging/compose.yaml up
# Build the distribution first: mvn -Dmaven.test.skip=true -pl server -am package
x-node: &node
  build:
    context: ..
    dockerfile: packaging/Containerfile
  image: gramme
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
  n1:
    <<: *node
    environment: {GRAMME_NODE_ID: n1, GRAMME_HTTP_ADVERTISED: "n1:8098", GRAMME_SEEDS: "n2:8098,n3:8098"}
    ports: ["127.0.0.1:8098:8098", "127.0.0.1:8087:8087"]
    volumes: ["n1:/var/lib/gramme"]
  n2:
    <<: *node
    environment: {GRAMME_NODE_ID: n2, GRAMME_HTTP_ADVERTISED: "n2:8098", GRAMME_SEEDS: "n1:8098,n3:8098"}
    ports: ["127.0.0.1:8099:8098", "127.0.0.1:8088:8087"]
    volumes: ["n2:/var/lib/gramme"]
  n3:
    <<: *node
    environment: {GRAMME_NODE_ID: n3, GRAMME_HTTP_ADVERTISED: "n3:8098", GRAMME_SEEDS: "n1:8098,n2:8098"}
    ports: ["127.0.0.1:8100:8098", "127.0.0.1:8089:8087"]
    volumes: ["n3:/var/lib/gramme"]

  # Creates the ring at the first start, and ends.
  create:
    image: gramme
    entrypoint: [bash, -c]
    command: ["gramme --node n1:8098 members | grep -q n3 || gramme create n1:8098 n2:8098 n3:8098"]
    depends_on:
      n1: {condition: service_healthy}
      n2: {condition: service_healthy}
      n3: {condition: service_healthy}

  # Applies setup.conf, or the file that GRAMME_SETUP names, at each start, and ends.
  apply:
    image: gramme
    entrypoint: [gramme, apply, /etc/gramme/setup.conf, --wait, "300"]
    environment: {GRAMME_NODE: "n1:8098,n2:8098,n3:8098"}
    volumes: ["${GRAMME_SETUP:-./setup.conf}:/etc/gramme/setup.conf:ro"]
    depends_on:
      create: {condition: service_completed_successfully}

volumes:
  n1:
  n2:
  n3:
