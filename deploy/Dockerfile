# An image that runs one replica, or any other command of Quorate. In the root of the repository:
#     docker build --file deploy/Dockerfile --tag quorate .
FROM python:3.15-slim AS build
COPY pyproject.toml README.md LICENSE requirements/dev.lock /source/
COPY src /source/src
# The lock file gives the versions that the tests ran with. Its hashes cannot be constraints.
RUN sed -n 's/^\([a-z].*==.*\) \\$/\1/p' /source/dev.lock > /source/constraints.txt \
    && python -m venv /opt/quorate \
    && /opt/quorate/bin/pip install --no-cache-dir --constraint /source/constraints.txt "/source[server,etcd]"

FROM python:3.15-slim
COPY --from=build /opt/quorate /opt/quorate
# A new Docker volume gets the owner of the directory on which it is mounted.
RUN useradd --uid 10001 --user-group --home-dir /var/lib/quorate quorate \
    && install -d -o quorate -g quorate -m 700 /etc/quorate /var/lib/quorate /var/backups/quorate
USER 10001:10001
WORKDIR /var/lib/quorate
# The data is one level below the volume, because a replica also writes a file beside it.
ENV PATH=/opt/quorate/bin:$PATH \
    QUORATE_DIRECTORY=/var/lib/quorate/data
VOLUME /var/lib/quorate
# Clients, other replicas, and HTTP for probes and metrics.
EXPOSE 7001 7101 7201
ENTRYPOINT ["quorate"]
CMD ["serve"]
