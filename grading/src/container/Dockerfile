# Gossip Kit with a JDK and a sandbox. Build it from the unpacked zip: see grading/docs/PLATFORMS.md.
FROM docker.io/library/debian:13-slim

RUN apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends git openjdk-25-jdk-headless \
 && rm -rf /var/lib/apt/lists/*

COPY . /opt/gossip-kit
# A zip that was unpacked on Windows has lost its file modes.
RUN install -m 755 /opt/gossip-kit/grading/container-entry /usr/local/bin/gossip-kit-entry \
 && chmod 755 /opt/gossip-kit/kit \
 && ln -s /opt/gossip-kit/kit /usr/local/bin/kit

ENV LANG=C.UTF-8
WORKDIR /work
ENTRYPOINT ["gossip-kit-entry"]
CMD ["doctor"]
