# Builds Sawt from these sources into a small image. compose.yaml serves the sample with it.
ARG BASE=debian:12-slim

FROM ${BASE} AS build
WORKDIR /src
# The dependencies have layers of their own, so a change to the sources does not fetch them again.
COPY --from=mambaorg/micromamba:2 /bin/micromamba /usr/local/bin/
COPY packaging/dependencies.sh packaging/install_tools packaging/conda_environment packaging/
RUN apt-get update -qq && apt-get upgrade -qq -y \
    && bash -euc '. packaging/dependencies.sh; install_missing "${build_packages[@]}"'
COPY web/package.json web/package-lock.json web/.npmrc web/
RUN bash -euc '. packaging/dependencies.sh; npm_packages build'
COPY . .
RUN CCACHE_DISABLE=1 ./dev image-files

FROM ${BASE}
COPY --from=build /src/build/image/packages /usr/share/sawt/packages
RUN apt-get update -qq && apt-get upgrade -qq -y \
    && DEBIAN_FRONTEND=noninteractive xargs apt-get install -qq -y --no-install-recommends tzdata </usr/share/sawt/packages \
    && rm -rf /var/lib/apt/lists/* \
    && useradd --uid 1000 --home-dir /data container && install -d -m 700 -o 1000 -g 1000 /data
COPY --from=build /src/build/image/copyright /usr/share/doc/sawt/copyright
COPY --from=build /src/build/image/sawt /usr/bin/sawt
USER 1000:1000
ENV HOME=/data TMPDIR=/data SAWT_DATA=/data SAWT_NO_KEYS=true
VOLUME /data
EXPOSE 8080
ENTRYPOINT ["/usr/bin/sawt"]
CMD ["serve"]
