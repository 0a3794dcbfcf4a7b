# Adds the Redis port to compose.yaml, at 6379 to 6381 of this machine:
#   docker compose -p gramme -f packaging/compose.yaml -f packaging/compose.redis.yaml up
x-redis: &redis {GRAMME_JVM_OPTIONS: -Dgramme.redis.port=6379}

services:
  n1: {environment: *redis, ports: ["127.0.0.1:6379:6379"]}
  n2: {environment: *redis, ports: ["127.0.0.1:6380:6379"]}
  n3: {environment: *redis, ports: ["127.0.0.1:6381:6379"]}

  # Creates the type at the first start, and ends. A new ring can reject it for a moment.
  create-type:
    image: gramme
    entrypoint: [bash, -c]
    command: ["gramme props --type redis || gramme types create redis gramme_consistent=true"]
    environment: {GRAMME_NODE: "n1:8098"}
    restart: on-failure:10
    depends_on:
      create: {condition: service_completed_successfully}
