# Runs Pulsewire in place of apachepulsar/pulsar. In the root of the repository:
#   npm run image -- dist/image
#   docker build -f packages/server/image/Dockerfile -t pulsewire:local dist/image
FROM node:26.15-bookworm-slim

# Health checks and start scripts use these programs and this user of Pulsar's image.
RUN apt-get update && apt-get install -y --no-install-recommends ca-certificates curl openssl procps && rm -rf /var/lib/apt/lists/*
RUN useradd --uid 10000 --gid 0 --home-dir /pulsar --no-create-home pulsar

COPY --chown=10000:0 bin /pulsar/bin
COPY --chown=10000:0 conf /pulsar/conf
COPY lib /pulsar/lib
WORKDIR /pulsar
# Any user of the group 0 can write, as OpenShift requires.
RUN mkdir data logs && chown 10000:0 . data logs && chmod -R g+w bin conf data logs && chmod g+w .

ENV PULSEWIRE_CONTAINER=true
ENV PATH=$PATH:/pulsar/bin
USER 10000:0
EXPOSE 6650 8080
HEALTHCHECK --interval=5s --start-period=10s CMD ["bin/health"]
ENTRYPOINT []
CMD ["bin/pulsar", "standalone"]
