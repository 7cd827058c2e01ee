# Builds Sawt's Debian package from these sources, and installs it in a small image. compose.yaml serves the sample with it.
ARG BASE=debian:12-slim

FROM ${BASE} AS build
WORKDIR /src
COPY . .
RUN apt-get update -qq && apt-get upgrade -qq -y && ./dev package --trial debian

FROM ${BASE}
COPY --from=build /src/build/package/*.deb /tmp/
RUN apt-get update -qq && apt-get upgrade -qq -y \
    && DEBIAN_FRONTEND=noninteractive apt-get install -qq -y --no-install-recommends /tmp/*.deb \
    && rm -rf /tmp/*.deb /var/lib/apt/lists/* \
    && useradd --uid 1000 --home-dir /data container && install -d -m 700 -o 1000 -g 1000 /data
USER 1000:1000
ENV HOME=/data TMPDIR=/data SAWT_DATA=/data SAWT_NO_KEYS=true
VOLUME /data
EXPOSE 8080
ENTRYPOINT ["/usr/bin/sawt"]
CMD ["serve"]
