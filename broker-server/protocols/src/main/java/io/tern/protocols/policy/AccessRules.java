package io.tern.protocols.policy;

import io.tern.protocols.policy.Principals.Grant;
import io.tern.protocols.policy.Verdict.Reason;
import io.tern.state.Arn;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Decides a question as AWS does: a policy that forbids wins over all others; within an account one
 * side must allow, between two accounts both.
 */
public final class AccessRules {
  /** What is left to the owner's root when a policy shuts everybody out. */
  private static final Set<String> WAYS_OUT =
      Set.of(
          "sqs:setqueueattributes",
          "sqs:removepermission",
          "sqs:deletequeue",
          "sns:settopicattributes",
          "sns:removepermission",
          "sns:deletetopic",
          "kinesis:putresourcepolicy",
          "kinesis:deleteresourcepolicy",
          "kinesis:deletestream");

  /** What no policy gives to another account. */
  private static final Set<String> OWNERS_ONLY =
      Set.of(
          "sqs:addpermission",
          "sqs:createqueue",
          "sqs:deletequeue",
          "sqs:listqueues",
          "sqs:listqueuetags",
          "sqs:removepermission",
          "sqs:setqueueattributes",
          "sqs:tagqueue",
          "sqs:untagqueue",
          "kinesis:putresourcepolicy",
          "kinesis:getresourcepolicy",
          "kinesis:deleteresourcepolicy");

  private static final String IAM = "iam:";

  private AccessRules() {}

  /** The verdict of all policies together. */
  public static Verdict decide(Question question, Policies policies) {
    return question.action().startsWith(IAM)
        ? decideIam(
            question,
            new Policies(policies.identity(), policies.boundary(), policies.session(), null))
        : evaluate(question, policies);
  }

  /** Names the policies that allow what is asked, for a person. Deciding has no time for that. */
  public static String allowedBy(Question question, Policies policies) {
    if (question.principal() instanceof Principal.Root
        && question.principal().account().equals(question.owner())) {
      return "the account's owner needs no policy";
    }
    Asked asked = new Asked(question, policies.boundary() != null);
    return Stream.concat(
            policies.identity().stream()
                .filter(each -> each.allows(asked))
                .map(PolicyDocument::name),
            Stream.ofNullable(policies.resource())
                .filter(each -> each.allows(asked))
                .map(_ -> "the policy of the resource"))
        .distinct()
        .collect(Collectors.joining(", "));
  }

  /**
   * No resource's policy counts for IAM. And a policy that covers IAM only by "*" or NotAction may
   * be older than this API, so it counts only for a caller who may manage access anyway.
   */
  private static Verdict decideIam(Question question, Policies policies) {
    Verdict verdict = evaluate(question, policies);
    Asked asked = new Asked(question, policies.boundary() != null);
    Stream<PolicyDocument> stored =
        Stream.concat(policies.identity().stream(), Stream.ofNullable(policies.boundary()));
    if (!verdict.isAllowed() || namesIam(stored, asked)) {
      return verdict;
    }
    // Callers write their own session policies, so one that names IAM can grant nothing.
    List<PolicyDocument> session = policies.session();
    Policies deciding =
        session != null && namesIam(session.stream(), asked)
            ? new Policies(policies.identity(), policies.boundary(), null, null)
            : policies;
    Question administer =
        new Question(
            question.principal(),
            "tern:ApplyAccess",
            Arn.CLUSTER,
            question.owner(),
            question.facts(),
            false);
    return evaluate(administer, deciding).isAllowed() ? verdict : Verdict.of(Reason.IAM_NOT_NAMED);
  }

  private static boolean namesIam(Stream<PolicyDocument> documents, Asked asked) {
    return documents
        .flatMap(document -> document.statements().stream())
        .anyMatch(statement -> statement.allowsByName(IAM, asked));
  }

  private static Verdict evaluate(Question question, Policies policies) {
    Asked asked = new Asked(question, policies.boundary() != null);
    Principal principal = question.principal();
    boolean isOwner = principal.account().equals(question.owner());
    boolean isOwnersRoot = isOwner && principal instanceof Principal.Root;
    if (isOwnersRoot && WAYS_OUT.contains(asked.action())) {
      return Verdict.ALLOWED;
    }
    if (!isOwnersRoot && policies.resource() != null && !policies.resource().isReadable()) {
      // It may have been meant to deny this very call.
      return new Verdict(Reason.RESOURCE_UNREADABLE, policies.resource().problem());
    }
    Verdict denial = denial(asked, policies);
    if (denial != null) {
      return denial;
    }
    Grant grant = policies.resource() == null ? Grant.NOTHING : policies.resource().grant(asked);
    return switch (principal) {
      case Principal.Anonymous _, Principal.Service _, Principal.Federated _ -> resource(grant);
      case Principal.Root _, Principal.User _, Principal.Session _ ->
          isOwner ? withinAccount(asked, policies, grant) : between(asked, policies, grant);
    };
  }

  private static @Nullable Verdict denial(Asked asked, Policies policies) {
    Verdict denial = denial(asked, policies.identity(), Reason.IDENTITY_DENIES);
    if (denial == null) {
      denial = denial(asked, policies.resource(), Reason.RESOURCE_DENIES);
    }
    if (denial == null) {
      denial = denial(asked, policies.boundary(), Reason.BOUNDARY_DENIES);
    }
    return denial == null && policies.session() != null
        ? denial(asked, policies.session(), Reason.SESSION_DENIES)
        : denial;
  }

  private static @Nullable Verdict denial(
      Asked asked, List<PolicyDocument> documents, Reason reason) {
    for (PolicyDocument document : documents) {
      Verdict denial = denial(asked, document, reason);
      if (denial != null) {
        return denial;
      }
    }
    return null;
  }

  private static @Nullable Verdict denial(
      Asked asked, @Nullable PolicyDocument document, Reason reason) {
    Statement statement = document == null ? null : document.denial(asked);
    return document == null || statement == null
        ? null
        : new Verdict(reason, (document.name() + " " + statement.label()).strip());
  }

  private static Verdict withinAccount(Asked asked, Policies policies, Grant grant) {
    if (grant == Grant.NOTHING && asked.action().startsWith("sts:")) {
      // A role is taken only by those whom its own policy names.
      return Verdict.of(Reason.RESOURCE_SILENT);
    }
    return switch (grant) {
      case WHOLE -> Verdict.ALLOWED;
      case TO_THE_ROLE -> limits(asked, policies);
      case TO_THE_ACCOUNT, NOTHING -> identity(asked, policies);
    };
  }

  private static Verdict between(Asked asked, Policies policies, Grant grant) {
    return grant == Grant.NOTHING || OWNERS_ONLY.contains(asked.action())
        ? Verdict.of(Reason.RESOURCE_SILENT)
        : identity(asked, policies);
  }

  /** The caller's own side: his policies, and what limits them. */
  private static Verdict identity(Asked asked, Policies policies) {
    return asked.principal() instanceof Principal.Root || allows(asked, policies.identity())
        ? limits(asked, policies)
        : Verdict.of(Reason.IDENTITY_SILENT);
  }

  private static Verdict limits(Asked asked, Policies policies) {
    if (policies.boundary() != null && !policies.boundary().allows(asked)) {
      return Verdict.of(Reason.BOUNDARY_SILENT);
    }
    return policies.session() == null || allows(asked, policies.session())
        ? Verdict.ALLOWED
        : Verdict.of(Reason.SESSION_SILENT);
  }

  private static boolean allows(Asked asked, List<PolicyDocument> documents) {
    for (PolicyDocument document : documents) {
      if (document.allows(asked)) {
        return true;
      }
    }
    return false;
  }

  private static Verdict resource(Grant grant) {
    return grant == Grant.NOTHING ? Verdict.of(Reason.RESOURCE_SILENT) : Verdict.ALLOWED;
  }
}
