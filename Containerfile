# SPDX-License-Identifier: Apache-2.0
#
# An image of a server for desks. docs/operators/container.md is its manual.
#
#   podman build --format docker -t assay .

ARG BASE=debian:13-slim

# To use a micromamba of your own, give a folder that has it as bin/micromamba:
# --build-context micromamba=FOLDER
FROM docker.io/mambaorg/micromamba:2 AS micromamba

# To skip this stage, give a folder with an assay.deb that was built for BASE:
# --build-context compiled=FOLDER
FROM ${BASE} AS compiled
WORKDIR /source
COPY tools/install_deps.sh tools/progress.sh tools/
RUN tools/install_deps.sh build && \
    apt-get install -qq --no-install-recommends ca-certificates dpkg-dev file
COPY --from=micromamba /bin/micromamba /usr/local/bin/
COPY tools/conda_tools.sh tools/
RUN tools/conda_tools.sh /opt/tools gcc cmake
ENV PATH=/opt/tools/bin:$PATH
COPY . .
RUN cmake --preset package -D CMAKE_C_FLAGS_RELWITHDEBINFO="-O2 -DNDEBUG" && \
    cmake --build build/package --target package && \
    mv build/package/assay_*.deb /assay.deb && rm -r build

FROM ${BASE}
ARG DEBIAN_FRONTEND=noninteractive
# For video, pictures, the text in pictures, and backups by SFTP.
ARG EXTRAS="ffmpeg fonts-noto-core libheif-plugin-libde265 openssh-client tesseract-ocr"
RUN apt-get update -qq && \
    apt-get install -qq --no-install-recommends tini ${EXTRAS} && \
    apt-get clean && rm -r /var/lib/apt/lists/*

# The package is only unpacked, since installing it would bring a web server.
# The user has root's group, for volumes that only that group can write.
COPY --from=compiled /assay.deb /tmp/
RUN apt-get update -qq && \
    apt-get satisfy -qq --no-install-recommends \
        "$(dpkg-deb -f /tmp/assay.deb Depends | sed 's/caddy | httpd, //')" && \
    dpkg-deb --fsys-tarfile /tmp/assay.deb | tar -xC / ./usr && \
    apt-get clean && rm -r /var/lib/apt/lists/* /tmp/assay.deb && \
    useradd --uid 8420 --gid 0 --home-dir /data assay && \
    install -d -o assay -m 770 /data /backups
# A clone on Windows has no modes, and Docker's old builder has no COPY --chmod.
COPY packaging/container/assay-container /usr/bin/
RUN chmod 755 /usr/bin/assay-container

ENV HOME=/data \
    LANG=C.UTF-8 \
    TMPDIR=/data/tmp \
    ASSAY_LEDGER=/data/ledger \
    ASSAYD_HTTP_LISTEN=0.0.0.0:8420 \
    ASSAYD_BACKUP_FOLDER=/data/copy \
    ASSAYD_BACKUP_RESTIC=yes \
    RESTIC_REPOSITORY=/backups/restic \
    RESTIC_CACHE_DIR=/data/restic-cache
USER 8420:0
VOLUME /data /backups
EXPOSE 8420
HEALTHCHECK --start-period=15m CMD ["assay-container", "health"]
ENTRYPOINT ["tini", "--", "assay-container"]
CMD ["serve"]
