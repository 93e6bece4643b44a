import {
  $,
  ATTRIBUTES,
  ActDialog,
  AttributeField,
  Button,
  Card,
  Choice,
  Code,
  CopyButton,
  ErrorNotice,
  Fact,
  Facts,
  Loaded,
  Notice,
  QueueField,
  ReceivesField,
  Table,
  TagDialog,
  Text,
  TextField,
  TypeNameDialog,
  a,
  call,
  duration,
  flawOfPolicy,
  formatJson,
  isFifo,
  nameOf,
  plural,
  queueArn,
  queueUrl,
  redrivePolicy,
  s,
  session,
  useAct,
  useMay,
  usePoll,
  visible
} from "./console.js";

// src/screens/queue/snippets.ts
var LANGUAGES = [
  ["aws", "AWS CLI"],
  ["boto3", "boto3"],
  ["java", "Java"],
  ["tern", "tern"]
];
function snippet(language, name) {
  let { awsUrl, region } = session, url = queueUrl(name), fifo = (text) => isFifo(name) ? text : "";
  switch (language) {
    case "aws":
      return `aws --endpoint-url ${awsUrl} --region ${region} sqs send-message \\
  --queue-url ${url} \\
  --message-body 'one tea, please'${fifo(" --message-group-id table-7 --message-deduplication-id order-1")}`;
    case "boto3":
      return `import boto3

sqs = boto3.client("sqs", endpoint_url="${awsUrl}", region_name="${region}")
sqs.send_message(
    QueueUrl="${url}",
    MessageBody="one tea, please"${fifo(', MessageGroupId="table-7", MessageDeduplicationId="order-1"')})`;
    case "java":
      return `SqsClient sqs = SqsClient.builder()
    .endpointOverride(URI.create("${awsUrl}"))
    .region(Region.of("${region}"))
    .build();
sqs.sendMessage(message -> message
    .queueUrl("${url}")
    .messageBody("one tea, please")${fifo('.messageGroupId("table-7").messageDeduplicationId("order-1")')});`;
    case "tern":
      return `# TERN_ENDPOINT names the gRPC port of a node.
tern queue send ${name} 'one tea, please'${fifo(" --group table-7 --deduplication-id order-1")}`;
  }
}

// src/screens/queue/access.tsx
function Access({ name }) {
  let [language, setLanguage] = s("aws"), may = useMay(queueArn(name), ["sqs:SetQueueAttributes", "sqs:ListQueueTags", "sqs:TagQueue", "sqs:UntagQueue"]);
  return a($, { children: [
    a(Card, { title: "Address", children: a(Facts, { children: Object.entries({ URL: queueUrl(name), ARN: queueArn(name) }).map(([label, text]) => a(Fact, { label, children: [
      a("code", { children: text }),
      " ",
      a(CopyButton, { label: `Copy ${label}`, text })
    ] }, label)) }) }),
    a(
      Card,
      {
        title: "Send from a program",
        actions: a(Choice, { label: "Copy as", options: LANGUAGES, value: language, onChange: setLanguage }),
        children: a(Code, { text: snippet(language, name), copy: "Copy code" })
      }
    ),
    session.mode === "figures" && a("p", { class: "muted", children: "Policy and tags are hidden: this console shows figures only." }),
    a("div", { class: "columns", children: [
      session.mode !== "figures" && a(Policy, { name, mayChange: may("sqs:SetQueueAttributes") }),
      may("sqs:ListQueueTags") && a(Tags, { name, mayAdd: may("sqs:TagQueue"), mayRemove: may("sqs:UntagQueue") })
    ] })
  ] });
}
function Policy({ name, mayChange }) {
  let QueueUrl = queueUrl(name), poll = usePoll("GetQueueAttributes", { QueueUrl, AttributeNames: ["Policy"] }), stored = poll.data?.Attributes.Policy ?? "", shown = formatJson(stored) ?? stored, [typed, setTyped] = s();
  async function act() {
    return await call("SetQueueAttributes", { QueueUrl, Attributes: { Policy: typed?.replace(/\n\s*/g, "").trim() } }), `Saved the policy of ${name}.`;
  }
  return a(
    Card,
    {
      title: "Policy",
      actions: mayChange && poll.data && a(Button, { small: !0, onClick: () => setTyped(shown), children: "Change policy" }),
      children: [
        a(Loaded, { poll, children: () => stored ? a(Code, { text: shown }) : a("p", { class: "muted", children: "This queue has no policy of its own." }) }),
        !session.closed && a("p", { class: "hint", children: "This cluster is not closed: whoever reaches it may use the queue, whatever a policy says." }),
        typed !== void 0 && a(
          ActDialog,
          {
            wide: !0,
            title: `Policy of ${name}`,
            button: typed.trim() || !stored ? "Save policy" : "Remove policy",
            disabled: typed === shown || !!flawOfPolicy(typed),
            act,
            onClose: () => setTyped(void 0),
            children: a(
              TextField,
              {
                label: "Policy",
                rows: 16,
                autofocus: !0,
                hint: "JSON as on AWS. Empty removes it.",
                error: flawOfPolicy(typed),
                value: typed,
                onChange: setTyped
              }
            )
          }
        )
      ]
    }
  );
}
function Tags({ name, mayAdd, mayRemove }) {
  let QueueUrl = queueUrl(name), poll = usePoll("ListQueueTags", { QueueUrl }), [adding, setAdding] = s(!1), { run, error } = useAct(), remove = ([key, value]) => run(() => call("UntagQueue", { QueueUrl, TagKeys: [key] }).then(() => `Removed the tag ${key} = ${value}.`)), columns = [
    { label: "Key", kind: "wrap", cell: ([key]) => a(Text, { children: key }) },
    { label: "Value", kind: "wrap", cell: ([, value]) => a(Text, { children: value }) },
    mayRemove && {
      label: "Acts",
      kind: "actions",
      cell: (tag) => a(Button, { kind: "quiet", icon: "trash", label: `Remove tag ${visible(tag[0])}`, onClick: () => remove(tag) })
    }
  ];
  return a(
    Card,
    {
      title: "Tags",
      flush: !0,
      actions: mayAdd && a(Button, { small: !0, onClick: () => setAdding(!0), children: "Add tag" }),
      children: [
        a(ErrorNotice, { error }),
        a(Loaded, { poll, children: (answer) => a(
          Table,
          {
            label: "Tags",
            columns,
            rows: Object.entries(answer.Tags),
            rowKey: ([key]) => key,
            empty: a("p", { class: "card-body muted", children: "This queue has no tags." })
          }
        ) }),
        adding && a(TagDialog, { names: [name], onClose: () => setAdding(!1) })
      ]
    }
  );
}

// src/screens/queue/settings.tsx
function Settings({ name }) {
  let attributes = ATTRIBUTES.filter((each) => isFifo(name) || each.group !== "FIFO"), poll = usePoll("GetQueueAttributes", {
    QueueUrl: queueUrl(name),
    AttributeNames: attributes.map((each) => each.name)
  });
  return a(Loaded, { poll, children: ({ Attributes }) => a(Form, { name, attributes, stored: Attributes }) });
}
function Form({ name, attributes, stored }) {
  let disabled = !useMay(queueArn(name), ["sqs:SetQueueAttributes"])("sqs:SetQueueAttributes"), [typed, setTyped] = s({}), [reviewing, setReviewing] = s(!1), rows = attributes.map((attribute) => {
    let from = stored[attribute.name] ?? attribute.standard;
    return { attribute, from, to: typed[attribute.name] ?? from };
  }), changes = rows.filter(({ from, to }) => from !== to);
  function review(event) {
    event.preventDefault(), setReviewing(changes.length > 0);
  }
  return a($, { children: [
    a("form", { class: "stack", onSubmit: review, children: [
      [...new Set(attributes.map((each) => each.group))].map((group) => a(Card, { title: group, flush: !0, children: rows.filter((row) => row.attribute.group === group).map(({ attribute, to }) => a(
        Setting,
        {
          queue: name,
          attribute,
          disabled,
          value: to,
          onChange: (value) => setTyped({ ...typed, [attribute.name]: value })
        },
        attribute.name
      )) }, group)),
      changes.length > 0 && a("div", { class: "card row floating", children: [
        a("span", { class: "label", children: plural(changes.length, "change") }),
        a(Button, { onClick: () => setTyped({}), children: "Discard" }),
        a(
          Button,
          {
            kind: "primary",
            submit: !0,
            disabled: changes.some(({ attribute, to }) => attribute.json && flawOfPolicy(to)),
            children: "Review and save"
          }
        )
      ] })
    ] }),
    reviewing && a(Review, { name, changes, onSaved: () => setTyped({}), onClose: () => setReviewing(!1) })
  ] });
}
function Setting({ queue, attribute, ...field }) {
  return a("div", { class: "queue-setting", children: [
    a("div", { children: [
      a("div", { class: "row", children: [
        a("h3", { children: attribute.label }),
        a("code", { class: "hint", children: attribute.name })
      ] }),
      a("p", { class: "muted", children: attribute.meaning })
    ] }),
    attribute.name === "RedrivePolicy" ? a(DeadLetterFields, { queue, ...field }) : a(AttributeField, { hideLabel: !0, attribute, ...field })
  ] });
}
function targetOf(policy) {
  let { deadLetterTargetArn = "", maxReceiveCount = 5 } = JSON.parse(policy || "{}");
  return { target: nameOf(deadLetterTargetArn), receives: String(maxReceiveCount || "") };
}
function DeadLetterFields({ queue, value, disabled, onChange }) {
  let { target, receives } = targetOf(value), change = (name, after) => onChange(name && redrivePolicy(queueArn(name), after));
  return a("div", { class: "queue-dead-letters", children: [
    a(
      QueueField,
      {
        label: "Dead-letter queue",
        placeholder: "None",
        disabled,
        fits: (each) => each !== queue && isFifo(each) === isFifo(queue),
        value: target,
        onChange: (name) => change(name.trim(), receives)
      }
    ),
    a(ReceivesField, { disabled: disabled || !target, value: receives, onChange: (after) => change(target, after) })
  ] });
}
function inWords({ name }, value) {
  if (!value || name !== "RedrivePolicy") return value || "none";
  let { target, receives } = targetOf(value);
  return `${target} after ${plural(Number(receives), "receive")}`;
}
function Review({
  name,
  changes,
  onSaved,
  onClose
}) {
  async function act() {
    return await call("SetQueueAttributes", {
      QueueUrl: queueUrl(name),
      Attributes: Object.fromEntries(changes.map(({ attribute, to }) => [attribute.name, to.trim()]))
    }), onSaved(), `Saved the settings of ${name}.`;
  }
  let shorter = changes.find(
    ({ attribute, from, to }) => attribute.name === "MessageRetentionPeriod" && Number(to) < Number(from)
  );
  return a(
    shorter ? TypeNameDialog : ActDialog,
    {
      title: `Change ${name}`,
      name,
      button: `Save ${plural(changes.length, "change")}`,
      act,
      onClose,
      children: [
        a(Facts, { children: changes.map(({ attribute, from, to }) => a(Fact, { label: attribute.name, children: [
          a(Text, { children: inWords(attribute, from) }),
          " →",
          " ",
          a("strong", { children: a(Text, { children: inWords(attribute, to) }) })
        ] }, attribute.name)) }),
        shorter && a(Notice, { tone: "warn", children: [
          "Messages older than ",
          duration(Number(shorter.to)),
          " are deleted at once, for good."
        ] })
      ]
    }
  );
}
export {
  Access,
  Settings
};
