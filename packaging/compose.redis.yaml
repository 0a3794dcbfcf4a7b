# Adds the Redis port to compose.yaml, at 6379 to 6381 of this machine:
#   docker compose -p gramme -f packaging/compose.yaml -f packaging/compose.redis.yaml up
x-redis: &redis {GRAMME_JVM_OPTIONS: -Dgramme.redis.port=6379}

services:
  n1: {environment: *redis, ports: ["127.0.0.1:6379:6379"]}
  n2: {environment: *redis, ports: ["127.0.0.1:6380:6379"]}
  n3: {environment: *redis, ports: ["127.0.0.1:6381:6379"]}

  # Creates the type at the first start, and ends.
  create-type:
    image: gramme
    entrypoint: [bash, -c]
    command: ["echo 'types.redis.gramme_consistent = true' | gramme apply - --wait 300"]
    environment: {GRAMME_NODE: "n1:8098", GRAMME_RING_KEY_FILE: /etc/gramme/key/ring-key}
    volumes: ["key:/etc/gramme/key:ro"]
    depends_on:
      create: {condition: service_completed_successfully}

  # A set-up can have grants on the type.
  apply:
    depends_on:
      create-type: {condition: service_completed_successfully}
