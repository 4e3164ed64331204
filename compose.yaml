# Runs a server, a worker, PostgreSQL and S3 storage (SeaweedFS). The server listens on 127.0.0.1:8080.
#
# Set QUORUM_DB_PASSWORD and QUORUM_S3_SECRET in the environment or in .env. QUORUM_EXTRA=models adds the built-in
# Whisper and embeddings to the image, and QUORUM_EXTRA=training also fine-tuning.
#
#   docker compose up --detach
#   docker compose logs server        shows the set-up link
#   docker compose up --detach --scale worker=3
#
# Put a TLS reverse proxy in front of it; see docs/reference/operating/proxy.md.

x-quorum: &quorum
  image: quorum
  pull_policy: never
  restart: unless-stopped
  depends_on: &dependencies
    database:
      condition: service_healthy
    storage:
      condition: service_healthy
  environment: &environment
    QUORUM_DATABASE: postgresql://quorum@database/quorum
    # Docker may give containers the variables of a proxy, which cannot reach the storage.
    no_proxy: storage,localhost,127.0.0.1,${NO_PROXY:-}
    # Kept out of the URL, where special characters would need percent-encoding.
    PGPASSWORD: ${QUORUM_DB_PASSWORD:?choose one}
    QUORUM_INSTALL_COMMAND: QUORUM_EXTRA={extra} docker compose up --build --detach
    # Data that exceeds the memory needs a disk, and /tmp is in memory.
    TMPDIR: /var/tmp
    QUORUM_MEDIA: s3://quorum
    AWS_ENDPOINT_URL: http://storage:8333
    AWS_ACCESS_KEY_ID: quorum
    AWS_SECRET_ACCESS_KEY: ${QUORUM_S3_SECRET:?choose one}
  volumes:
    - data:/srv/quorum
    - /var/tmp
  read_only: true
  tmpfs:
    - /tmp
  cap_drop: [ALL]
  security_opt:
    - no-new-privileges:true

services:
  database:
    image: postgres:17-bookworm
    restart: unless-stopped
    environment:
      POSTGRES_USER: quorum
      POSTGRES_DB: quorum
      POSTGRES_PASSWORD: ${QUORUM_DB_PASSWORD:?choose one}
    volumes:
      - database:/var/lib/postgresql/data
    healthcheck:
      # On the first start, a temporary server answers on the socket before the database exists.
      test: [CMD, pg_isready, --host=127.0.0.1, --username=quorum, --dbname=quorum]
      interval: 5s
      timeout: 5s
      retries: 12

  storage:
    image: chrislusf/seaweedfs:4.48
    restart: unless-stopped
    command: [mini, -dir=/data, -ip=storage, -ip.bind=0.0.0.0, -bucket=quorum, -webdav=false, -admin.ui=false]
    environment:
      AWS_ACCESS_KEY_ID: quorum
      AWS_SECRET_ACCESS_KEY: ${QUORUM_S3_SECRET:?choose one}
      # It only calls itself, and the health check's wget ignores no_proxy.
      http_proxy: ""
      https_proxy: ""
      HTTP_PROXY: ""
      HTTPS_PROXY: ""
    volumes:
      - storage:/data
    healthcheck:
      test: [CMD, wget, --quiet, --spider, "http://127.0.0.1:8333/healthz"]
      interval: 5s
      timeout: 5s
      retries: 12

  server:
    <<: *quorum
    # Only one service builds the image. Two would export it at the same time, and one of them would fail.
    build:
      context: .
      args:
        EXTRA: ${QUORUM_EXTRA:-}
    command: [serve]
    environment:
      <<: *environment
      QUORUM_WORKERS: "0"
    ports:
      - 127.0.0.1:8080:8080
    stop_grace_period: 30s

  worker:
    <<: *quorum
    command: [worker]
    depends_on:
      <<: *dependencies
      server:
        condition: service_started
    healthcheck:
      disable: true
    stop_grace_period: 30s

volumes:
  data:
  database:
  storage:
