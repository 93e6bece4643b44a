import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.function.Function;
import software.amazon.awssdk.services.cloudwatch.CloudWatchAsyncClient;
import software.amazon.awssdk.services.dynamodb.DynamoDbAsyncClient;
import software.amazon.awssdk.services.kinesis.KinesisAsyncClient;
import software.amazon.kinesis.common.ConfigsBuilder;
import software.amazon.kinesis.common.InitialPositionInStream;
import software.amazon.kinesis.common.InitialPositionInStreamExtended;
import software.amazon.kinesis.common.KinesisClientUtil;
import software.amazon.kinesis.coordinator.Scheduler;
import software.amazon.kinesis.exceptions.InvalidStateException;
import software.amazon.kinesis.exceptions.ShutdownException;
import software.amazon.kinesis.leases.LeaseManagementConfig;
import software.amazon.kinesis.lifecycle.events.InitializationInput;
import software.amazon.kinesis.lifecycle.events.LeaseLostInput;
import software.amazon.kinesis.lifecycle.events.ProcessRecordsInput;
import software.amazon.kinesis.lifecycle.events.ShardEndedInput;
import software.amazon.kinesis.lifecycle.events.ShutdownRequestedInput;
import software.amazon.kinesis.processor.RecordProcessorCheckpointer;
import software.amazon.kinesis.processor.ShardRecordProcessor;
import software.amazon.kinesis.processor.ShardRecordProcessorFactory;
import software.amazon.kinesis.processor.SingleStreamTracker;
import software.amazon.kinesis.processor.StreamTracker;
import software.amazon.kinesis.retrieval.KinesisClientRecord;
import software.amazon.kinesis.retrieval.RetrievalConfig;
import software.amazon.kinesis.retrieval.polling.PollingConfig;

/**
 * What KCL 2 and 3 have in common. Arguments: ENDPOINT WORKER, then STREAM APPLICATION for each
 * worker of the process. An application polls if its name ends with "polling". The process ends
 * with its input.
 */
final class Workers {
  private Workers() {}

  static void run(String[] arguments, Function<ConfigsBuilder, LeaseManagementConfig> leases)
      throws IOException {
    for (int i = 2; i < arguments.length; i += 2) {
      ConfigsBuilder configs =
          configs(URI.create(arguments[0]), arguments[i], arguments[i + 1], arguments[1]);
      RetrievalConfig retrieval = configs.retrievalConfig();
      if (configs.applicationName().endsWith("polling")) {
        retrieval.retrievalSpecificConfig(new PollingConfig(arguments[i], configs.kinesisClient()));
      }
      Scheduler scheduler =
          new Scheduler(
              configs.checkpointConfig(),
              configs.coordinatorConfig().parentShardPollIntervalMillis(1_000),
              leases.apply(configs).failoverTimeMillis(5_000),
              configs.lifecycleConfig(),
              configs.metricsConfig(),
              configs.processorConfig(),
              retrieval);
      new Thread(scheduler, configs.applicationName()).start();
    }
    System.in.readAllBytes();
    Runtime.getRuntime().halt(0);
  }

  private static ConfigsBuilder configs(URI tern, String name, String application, String worker) {
    StreamTracker stream =
        new SingleStreamTracker(
            name,
            InitialPositionInStreamExtended.newInitialPosition(InitialPositionInStream.TRIM_HORIZON));
    ShardRecordProcessorFactory processors = () -> new Processor(new Journal(application, worker));
    KinesisAsyncClient kinesis =
        KinesisClientUtil.createKinesisAsyncClient(KinesisAsyncClient.builder().endpointOverride(tern));
    DynamoDbAsyncClient dynamoDb = DynamoDbAsyncClient.builder().endpointOverride(tern).build();
    CloudWatchAsyncClient cloudWatch = CloudWatchAsyncClient.builder().endpointOverride(tern).build();
    ConfigsBuilder configs =
        new ConfigsBuilder(stream, application, kinesis, dynamoDb, cloudWatch, worker, processors);
    return configs;
  }

  /** Notes each record, and takes a checkpoint after each batch. */
  private static final class Processor implements ShardRecordProcessor {
    private final Journal journal;
    private String shard;

    Processor(Journal journal) {
      this.journal = journal;
    }

    @Override
    public void initialize(InitializationInput input) {
      shard = input.shardId();
    }

    @Override
    public void processRecords(ProcessRecordsInput input) {
      for (KinesisClientRecord record : input.records()) {
        String data = StandardCharsets.UTF_8.decode(record.data()).toString();
        journal.add(shard, record.sequenceNumber(), record.subSequenceNumber(), data);
      }
      checkpoint(input.checkpointer());
    }

    @Override
    public void leaseLost(LeaseLostInput input) {}

    @Override
    public void shardEnded(ShardEndedInput input) {
      checkpoint(input.checkpointer());
    }

    @Override
    public void shutdownRequested(ShutdownRequestedInput input) {
      checkpoint(input.checkpointer());
    }

    private static void checkpoint(RecordProcessorCheckpointer checkpointer) {
      try {
        checkpointer.checkpoint();
      } catch (ShutdownException leaseLost) {
        // The new owner starts at the last checkpoint.
      } catch (InvalidStateException e) {
        throw new IllegalStateException(e);
      }
    }
  }
}
