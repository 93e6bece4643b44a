# One node of Tern. Build the server first (make build); then, from the root of the repository:
#   docker build -f deploy/Dockerfile -t tern .
# Any image with a Java 25 runtime on its path will do as a base. deploy/image/build.sh makes one of this
# machine's JDK where no registry can be reached; it also leaves out the libraries of other systems. The tests use it.
ARG BASE_IMAGE=eclipse-temurin:25-jre
FROM ${BASE_IMAGE}
# What changes least comes first, so that its layer is made once.
COPY broker-server/node/target/native/ /opt/tern/native/
COPY broker-server/node/target/lib/ /opt/tern/lib/
COPY broker-server/node/src/main/launch/*.options /opt/tern/
COPY deploy/image/tern /usr/bin/tern
COPY broker-server/node/target/tern.jar /opt/tern/tern.jar
# RocksDB would start a process to ask for the C library at each start; the native folder has the one for glibc.
ENV ROCKSDB_MUSL_LIBC=false
# A start, and three nodes under load: the runtime keeps the classes that it loaded, and which code was hot.
# Its port is not the usual one: buildah runs it in the network of a machine that may have a node.
# tern serve finds the argument in its environment. With 0 the image is built sooner, and its nodes warm up slower.
ARG TERN_TRAINING_SECONDS=40
RUN ["java", "@/opt/tern/jvm.options", "-XX:AOTCacheOutput=/opt/tern/tern.aot", "-Xlog:aot=off", "-jar", "/opt/tern/tern.jar", "serve", "--data", "/tmp/training", "--port", "19324", "--stop-when-ready"]
# The data folder belongs to nobody's account, which is all that a node needs; a new volume takes that over.
COPY --chown=10001:10001 deploy/image/data/ /data/
VOLUME /data
USER 10001:10001
EXPOSE 9324 9325 9326 9327 9328
# SIGTERM lets running requests end; see docs/operation/restarts.md.
STOPSIGNAL SIGTERM
HEALTHCHECK --interval=10s --timeout=6s --start-period=60s --retries=3 \
  CMD ["java", "-XX:+NeverActAsServerClassMachine", "-XX:TieredStopAtLevel=1", "-Xmx16m", "-cp", "/opt/tern/tern.jar", "io.tern.node.HealthCheck"]
ENTRYPOINT ["java", "@/opt/tern/jvm.options", "-XX:AOTCache=/opt/tern/tern.aot", "-jar", "/opt/tern/tern.jar"]
CMD ["serve", "--host", "0.0.0.0", "--data", "/data"]
# Last, because they change with every build.
ARG VERSION=unknown
ARG REVISION=unknown
LABEL org.opencontainers.image.title="Tern" \
      org.opencontainers.image.description="A durable, clustered message broker that speaks Amazon SQS, SNS, Kinesis, Firehose and EventBridge" \
      org.opencontainers.image.licenses="Apache-2.0" \
      org.opencontainers.image.version="${VERSION}" \
      org.opencontainers.image.revision="${REVISION}"
