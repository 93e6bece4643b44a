package io.tern.node;

import static io.tern.node.DeliveryOptions.require;

import io.tern.node.config.DeliveryConfig;
import io.tern.node.config.DeliveryConfig.MailSecurity;
import io.tern.state.limits.DeliveryLimits;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;

/** The options of {@code tern serve} for the mail server; a part of {@link DeliveryOptions}. */
final class MailOptions {
  @CommandLine.Option(
      names = "--smtp-host",
      defaultValue = "",
      description = "The SMTP server for email subscriptions. Without it, emails wait.")
  private String mailHost = "";

  @CommandLine.Option(
      names = "--smtp-port",
      defaultValue = "587",
      description = "The port of the SMTP server (default: ${DEFAULT-VALUE}).")
  private int mailPort;

  @CommandLine.Option(
      names = "--smtp-security",
      defaultValue = "STARTTLS",
      description =
          "How the SMTP connection is encrypted: ${COMPLETION-CANDIDATES} (default:"
              + " ${DEFAULT-VALUE}).")
  private MailSecurity mailSecurity = MailSecurity.STARTTLS;

  @CommandLine.Option(
      names = "--smtp-user",
      defaultValue = "",
      description = "The SMTP user name. Without it, Tern does not authenticate to the server.")
  private String mailUser = "";

  @CommandLine.Option(
      names = "--smtp-password",
      defaultValue = "",
      description =
          "The SMTP password. Prefer TERN_SMTP_PASSWORD or the TERN_CONFIG file to the"
              + " command line.")
  private String mailPassword = "";

  @CommandLine.Option(
      names = "--smtp-from",
      defaultValue = "",
      description = "The sender address of emails. Required with --smtp-host.")
  private String mailFrom = "";

  @CommandLine.Option(
      names = "--smtp-connections",
      defaultValue = "" + DeliveryLimits.MAIL_CONNECTIONS,
      paramLabel = "COUNT",
      description =
          "The most connections of a node to the SMTP server (default: ${DEFAULT-VALUE}).")
  private int connections;

  int connections() {
    return DeliveryOptions.upTo(
        DeliveryLimits.MOST_MAIL_CONNECTIONS, "--smtp-connections", connections);
  }

  DeliveryConfig.@Nullable Mail config() {
    if (mailHost.isEmpty()) {
      return null;
    }
    require(!mailFrom.isEmpty(), "--smtp-host needs --smtp-from");
    require(
        mailPort > 0 && mailPort <= 65_535,
        "--smtp-port is " + mailPort + "; a port is a number from 1 to 65535");
    return new DeliveryConfig.Mail(
        mailHost, mailPort, mailSecurity, mailUser, mailPassword, mailFrom);
  }
}
