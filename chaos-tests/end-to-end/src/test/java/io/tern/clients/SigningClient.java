package io.tern.clients;

import com.amazon.sqs.javamessaging.ProviderConfiguration;
import com.amazon.sqs.javamessaging.SQSConnection;
import com.amazon.sqs.javamessaging.SQSConnectionFactory;
import com.amazonaws.AmazonServiceException;
import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder;
import com.amazonaws.services.sns.AmazonSNS;
import com.amazonaws.services.sns.AmazonSNSClientBuilder;
import com.amazonaws.services.sqs.AmazonSQS;
import com.amazonaws.services.sqs.AmazonSQSClientBuilder;
import io.awspring.cloud.sqs.operations.SqsTemplate;
import io.tern.setup.Programs;
import jakarta.jms.JMSException;
import jakarta.jms.Session;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import software.amazon.awssdk.awscore.exception.AwsServiceException;
import software.amazon.awssdk.services.sns.SnsClient;
import software.amazon.awssdk.services.sqs.SqsAsyncClient;
import software.amazon.awssdk.services.sqs.SqsClient;

/** Clients that sign one message, each with what it throws at a refusal. For {@link SignInTest}. */
enum SigningClient {
  JAVA_1_SQS("AmazonSQSException"),
  JAVA_1_SNS("AmazonSNSException"),
  JAVA_2_SQS("SqsException"),
  JAVA_2_SNS("SnsException"),
  JMS("JMSException"),
  SPRING("MessagingOperationFailedException"),
  BOTO3_SQS("ClientError"),
  BOTO3_SNS("ClientError"),
  CELERY("ClientError"),
  CLI("exit-254"),
  JAVASCRIPT_SQS("SQSServiceException"),
  JAVASCRIPT_SNS("SNSServiceException");

  /** Of the queue, and of the topic that leads there. */
  static final String NAME = "signed";

  static final String TOPIC = "arn:aws:sns:us-east-1:000000000000:" + NAME;
  private static final String BODY = "one tea + milk, 100% für dich";

  private final String thrown;

  SigningClient(String thrown) {
    this.thrown = thrown;
  }

  String thrown() {
    return thrown;
  }

  /** Sends with the key "test"; says "sent", or the class that was thrown and the error's code. */
  String send(URI endpoint, String secret) throws IOException, InterruptedException {
    try {
      return switch (this) {
        case JAVA_1_SQS -> olderSqs(endpoint, secret);
        case JAVA_1_SNS -> olderSns(endpoint, secret);
        case JAVA_2_SQS -> sqs(endpoint, secret);
        case JAVA_2_SNS -> sns(endpoint, secret);
        case JMS -> jms(endpoint, secret);
        case SPRING -> spring(endpoint, secret);
        case BOTO3_SQS, BOTO3_SNS, CELERY, CLI ->
            script(Programs.python(), "python/sign_in.py", endpoint, secret);
        case JAVASCRIPT_SQS, JAVASCRIPT_SNS ->
            script("node", "javascript/sign_in.js", endpoint, secret);
      };
    } catch (JMSException | RuntimeException refusal) {
      return refusal.getClass().getSimpleName() + " " + code(refusal);
    }
  }

  private static String code(Throwable refusal) {
    Throwable cause = refusal.getCause();
    return switch (refusal) {
      case AmazonServiceException older -> older.getErrorCode();
      case AwsServiceException newer -> newer.awsErrorDetails().errorCode();
      default -> cause == null ? refusal.toString() : code(cause);
    };
  }

  private String script(String program, String file, URI endpoint, String secret)
      throws IOException, InterruptedException {
    try (ClientProcess script =
        ClientProcess.start(name(), List.of(program, file, name(), endpoint.toString(), secret))) {
      return script.line();
    }
  }

  private static <C> C older(AwsClientBuilder<?, C> builder, URI endpoint, String secret) {
    builder.setEndpointConfiguration(
        new AwsClientBuilder.EndpointConfiguration(endpoint.toString(), "us-east-1"));
    builder.setCredentials(
        new AWSStaticCredentialsProvider(new BasicAWSCredentials("test", secret)));
    return builder.build();
  }

  private static String olderSqs(URI endpoint, String secret) {
    AmazonSQS sqs = older(AmazonSQSClientBuilder.standard(), endpoint, secret);
    try {
      sqs.sendMessage(sqs.getQueueUrl(NAME).getQueueUrl(), BODY);
      return "sent";
    } finally {
      sqs.shutdown();
    }
  }

  private static String olderSns(URI endpoint, String secret) {
    AmazonSNS sns = older(AmazonSNSClientBuilder.standard(), endpoint, secret);
    try {
      sns.publish(TOPIC, BODY);
      return "sent";
    } finally {
      sns.shutdown();
    }
  }

  private static String sqs(URI endpoint, String secret) {
    try (SqsClient sqs = SdkSettings.sqs(endpoint, secret)) {
      String url = sqs.getQueueUrl(r -> r.queueName(NAME)).queueUrl();
      sqs.sendMessage(r -> r.queueUrl(url).messageBody(BODY));
      return "sent";
    }
  }

  private static String sns(URI endpoint, String secret) {
    try (SnsClient sns = SdkSettings.sns(endpoint, secret)) {
      sns.publish(r -> r.topicArn(TOPIC).message(BODY));
      return "sent";
    }
  }

  private static String jms(URI endpoint, String secret) throws JMSException {
    try (SqsClient sqs = SdkSettings.sqs(endpoint, secret);
        SQSConnection connection =
            new SQSConnectionFactory(new ProviderConfiguration(), sqs).createConnection()) {
      Session session = connection.createSession(false, Session.AUTO_ACKNOWLEDGE);
      session.createProducer(session.createQueue(NAME)).send(session.createTextMessage(BODY));
      return "sent";
    }
  }

  private static String spring(URI endpoint, String secret) {
    try (SqsAsyncClient sqs = SdkSettings.sqsAsync(endpoint, secret)) {
      SqsTemplate.newTemplate(sqs).send(NAME, BODY);
      return "sent";
    }
  }
}
