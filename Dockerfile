# The wheel, installed on a slim Debian. All state is in the volume /srv/quorum.
#
#   docker build --tag quorum .
#   docker run --publish 127.0.0.1:8080:8080 --volume quorum:/srv/quorum quorum
#
# For the built-in Whisper and --embed, add --build-arg EXTRA=models. For fine-tuning too, EXTRA=training.
# To get only the wheel and its sources: docker build --target wheel --output dist .

FROM swift:6.3-bookworm AS build
WORKDIR /src
COPY scripts scripts
COPY Tests/requirements.txt Tests/requirements.txt
RUN scripts/setup.sh build
COPY . .
# For the links in the wheel's description.
ARG QUORUM_REPOSITORY_URL=""
RUN packaging/build-wheel.sh

FROM scratch AS wheel
COPY --from=build /src/dist /

FROM debian:bookworm-slim
# hadolint ignore=DL3008
RUN apt-get update \
    && apt-get upgrade --yes \
    && apt-get install --yes --no-install-recommends ca-certificates curl python3-venv tzdata \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --system --uid 10001 --user-group --home-dir /srv/quorum --shell /usr/sbin/nologin quorum \
    && install --directory --owner quorum --group quorum --mode 0700 /srv/quorum
RUN --mount=from=wheel,target=/wheel \
    python3 -m venv /opt/quorum \
    && /opt/quorum/bin/pip install --no-cache-dir --no-index /wheel/quorum_data-*.whl \
    && ln --symbolic /opt/quorum/bin/quorum /usr/local/bin/quorum
ARG EXTRA=""
RUN --mount=from=wheel,target=/wheel --mount=target=/src \
    [ -z "$EXTRA" ] || /src/packaging/install-extra.sh /opt/quorum/bin/pip /wheel/quorum_data-*.whl "$EXTRA"

USER 10001:10001
VOLUME /srv/quorum
ENV QUORUM_DATA=/srv/quorum QUORUM_HOST=0.0.0.0 QUORUM_PORT=8080 \
    QUORUM_INSTALL_COMMAND="docker build --build-arg EXTRA={extra} --tag quorum ."
EXPOSE 8080
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=30s --timeout=5s --start-period=10s --retries=3 \
    CMD ["curl", "--fail", "--silent", "--show-error", "--noproxy", "*", "http://127.0.0.1:8080/readyz"]
ENTRYPOINT ["/usr/local/bin/quorum"]
CMD ["serve"]
