package io.tern.functions;

import static io.tern.functions.Lambda.until;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tern.chaos.ClusterSpec;
import io.tern.chaos.TernCluster;
import io.tern.functions.FunctionServer.Event;
import io.tern.functions.FunctionServer.Response;
import io.tern.functions.Lambda.Recording;
import io.tern.kinesis.Minio;
import io.tern.node.config.DeliveryConfig.Credentials;
import io.tern.node.outbound.Bucket;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A bucket in MinIO as the failure destination of a stream's mapping. */
@Tag("connectors")
class FailureBucketTest {
  private static final Credentials KEY =
      new Credentials(
          Minio.ENVIRONMENT.getOrDefault("AWS_ACCESS_KEY_ID", ""),
          Minio.ENVIRONMENT.getOrDefault("AWS_SECRET_ACCESS_KEY", ""),
          "us-east-1");

  @Test
  void theBucketGetsTheRecordsThemselves(@TempDir Path folder) throws IOException {
    try (Minio minio = new Minio(folder);
        FunctionServer functions = new FunctionServer()) {
      var _ = minio.create();
      String store = URI.create(minio.url).resolve("/").toString();
      try (TernCluster cluster = TernCluster.start(spec(store))) {
        Lambda lambda = Lambda.at(cluster.endpoints().getFirst());
        String stream = lambda.stream("clicks");
        lambda.put(stream, "bad", "good");
        Recording function =
            new Recording(
                event -> event.bodies().contains("bad") ? Response.EXCEPTION : Response.SUCCESS);

        String uuid =
            lambda.map(
                stream,
                functions.define("f", function),
                Lambda.givingUp(0, "arn:aws:s3:::streams").andThen(r -> r.batchSize(1)));

        until(() -> function.batches().contains(List.of("good")));
        Bucket bucket = new Bucket(store + "streams", () -> KEY, Lambda.PATIENCE, null);
        List<String> names = bucket.list("aws/", "").names();
        assertThat(names).singleElement().asString().startsWith("aws/lambda/" + uuid + "/shardId-");
        JsonNode report =
            FunctionServer.json(new String(bucket.get(names.getFirst(), 1 << 20), UTF_8));
        assertThat(new Event("", report.get("payload").asText()).bodies()).containsExactly("bad");
      }
    }
  }

  private static ClusterSpec spec(String store) {
    return ClusterSpec.ofNodes("failure-bucket", 1)
        .deliversToLoopback()
        .withFlags(
            "--firehose-store=" + store,
            "--firehose-store-buckets=streams",
            "--delivery-access-key=" + KEY.accessKey(),
            "--delivery-secret-key=" + KEY.secretKey());
  }
}
