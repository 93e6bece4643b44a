import {
  useEdits
} from "./shared-edits.js";
import {
  formatJson
} from "./shared-json.js";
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
  SWITCH,
  SelectField,
  Status,
  Table,
  TagDialog,
  Text,
  TextField,
  TypeNameDialog,
  a,
  call,
  duration,
  exactly,
  flawOfPolicy,
  inSteps,
  isFifo,
  nameOf,
  plural,
  queueArn,
  queueUrl,
  redrivePolicy,
  s,
  session,
  tagQueue,
  topicArn,
  useAct,
  useLoad,
  useMay,
  visible
} from "./console.js";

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
      return `# Set TERN_ENDPOINT to the gRPC address of a node.
tern queue send ${name} 'one tea, please'${fifo(" --group table-7 --deduplication-id order-1")}`;
  }
}

function Connect({ name }) {
  let [language, setLanguage] = s("aws");
  return a($, { children: [
    a(Card, { title: "Queue URL and ARN", children: a(Facts, { children: Object.entries({ URL: queueUrl(name), ARN: queueArn(name) }).map(([label, text]) => a(Fact, { label, children: [
      a("code", { children: text }),
      " ",
      a(CopyButton, { label: `Copy ${label}`, text })
    ] }, label)) }) }),
    a(
      Card,
      {
        title: "Send a message from code",
        actions: a(Choice, { label: "Language", options: LANGUAGES, value: language, onChange: setLanguage }),
        children: a(Code, { text: snippet(language, name), copy: "Copy code" })
      }
    )
  ] });
}
function Access({ name }) {
  let QueueUrl = queueUrl(name), may = useMay(queueArn(name), ["sqs:SetQueueAttributes", "sqs:ListQueueTags", "sqs:TagQueue", "sqs:UntagQueue"]);
  async function load(signal) {
    return (await call("GetQueueAttributes", { QueueUrl, AttributeNames: ["Policy"] }, signal)).Attributes;
  }
  let tags = useLoad(
    may("sqs:ListQueueTags") ? name : void 0,
    async (signal) => Object.entries((await call("ListQueueTags", { QueueUrl }, signal)).Tags)
  );
  return session.mode === "metrics" ? a("p", { class: "muted", children: "The policy and tags are hidden because this console shows metrics only." }) : a("div", { class: "columns", children: [
    a(
      Policy,
      {
        name,
        load,
        save: may("sqs:SetQueueAttributes") && ((text) => call("SetQueueAttributes", { QueueUrl, Attributes: { Policy: text } }))
      }
    ),
    may("sqs:ListQueueTags") && a(
      Tags,
      {
        name,
        poll: tags,
        add: may("sqs:TagQueue") && tagQueue,
        remove: may("sqs:UntagQueue") && ((key) => call("UntagQueue", { QueueUrl, TagKeys: [key] }))
      }
    )
  ] });
}
function Policy(props) {
  let { name, save } = props;
  async function load(signal) {
    let { Policy: text = "" } = await props.load(signal);
    return { Policy: formatJson(text) ?? text };
  }
  let poll = useLoad(name, load), [editing, setEditing] = s(!1);
  return a(
    Card,
    {
      title: "Access policy",
      actions: save && poll.data && a(Button, { small: !0, onClick: () => setEditing(!0), children: "Edit policy" }),
      children: [
        a(Loaded, { poll, children: ({ Policy: text }) => text ? a(Code, { text }) : a("p", { class: "muted", children: "No access policy is set." }) }),
        !session.closed && a("p", { class: "hint", children: "This cluster does not require authentication, so policies are not enforced." }),
        editing && poll.data && a(PolicyDialog, { ...props, stored: poll.data, load, onClose: () => setEditing(!1) })
      ]
    }
  );
}
function PolicyDialog({
  name,
  stored,
  load,
  save,
  required,
  onClose
}) {
  let { field, changes, check } = useEdits(stored, load), typed = field("Policy").value;
  async function act() {
    return await check(() => "the policy"), save && await save(typed.replace(/\n\s*/g, "").trim()), `${typed.trim() ? "Saved" : "Removed"} the policy of ${name}.`;
  }
  return a(
    ActDialog,
    {
      wide: !0,
      title: `Access policy of ${name}`,
      button: typed.trim() || !stored.Policy || required ? "Save policy" : "Remove policy",
      disabled: changes.length === 0 || required && !typed.trim() || !!flawOfPolicy(typed),
      act,
      onClose,
      children: a(
        TextField,
        {
          label: "Policy",
          rows: 16,
          autofocus: !0,
          hint: `A JSON policy in the AWS format.${required ? "" : " Leave it empty to remove the policy."}`,
          error: flawOfPolicy(typed),
          ...field("Policy")
        }
      )
    }
  );
}
function Tags({ name, poll, add, remove }) {
  let [adding, setAdding] = s(!1), { run, error } = useAct(), columns = [
    { label: "Key", kind: "wrap", cell: ([key]) => a(Text, { children: key }) },
    { label: "Value", kind: "wrap", cell: ([, value]) => a(Text, { children: value }) },
    remove && {
      label: "Actions",
      kind: "actions",
      cell: ([key, value]) => a(
        Button,
        {
          kind: "quiet",
          icon: "trash",
          label: `Remove tag ${visible(key)}`,
          onClick: () => run(() => remove(key).then(() => `Removed the tag ${key} = ${value}.`))
        }
      )
    }
  ];
  return a(
    Card,
    {
      title: "Tags",
      flush: !0,
      actions: add && a(Button, { small: !0, onClick: () => setAdding(!0), children: "Add tag" }),
      children: [
        a(ErrorNotice, { error }),
        a(Loaded, { poll, children: (answer) => a(
          Table,
          {
            label: "Tags",
            columns,
            rows: answer,
            rowKey: ([key]) => key,
            empty: a("p", { class: "card-body muted", children: "No tags." })
          }
        ) }),
        adding && add && a(TagDialog, { names: [name], tag: add, onClose: () => setAdding(!1) })
      ]
    }
  );
}

var CHOICES = [
  ["allowAll", "Allow all queues"],
  ["byQueue", "Allow specific queues"],
  ["denyAll", "Deny all queues"]
];
function read(policy) {
  let { redrivePermission = "allowAll", sourceQueueArns = [] } = JSON.parse(policy || "{}"), short = (arn) => arn === queueArn(nameOf(arn)) ? nameOf(arn) : arn;
  return { permission: redrivePermission, names: sourceQueueArns.map(short).join(", ") };
}
function write(redrivePermission, names) {
  if (redrivePermission === "allowAll") return "";
  let arns = (names.match(/[^\s,]+/g) ?? []).map((name) => name.startsWith("arn:") ? name : queueArn(name));
  return JSON.stringify({ redrivePermission, sourceQueueArns: redrivePermission === "byQueue" ? arns : void 0 });
}
function describeAllowPolicy(policy) {
  let { permission, names } = read(policy);
  return permission === "byQueue" ? `Allow ${names}` : new Map(CHOICES).get(permission) ?? policy;
}
function AllowPolicyFields({ value, disabled, onChange }) {
  let [typed, setTyped] = s(""), { permission, names: stored } = read(value), names = write(permission, typed) === value && permission === "byQueue" ? typed : stored;
  return a("div", { class: "stack tight", children: [
    a(
      SelectField,
      {
        hideLabel: !0,
        label: "Redrive allow policy",
        options: CHOICES,
        disabled,
        value: permission,
        onChange: (chosen) => onChange(write(chosen, names))
      }
    ),
    permission === "byQueue" && a(
      TextField,
      {
        label: "Source queues",
        hint: "Up to 10 queue names, separated by commas.",
        required: !0,
        disabled,
        value: names,
        onChange: (text) => {
          setTyped(text), onChange(write(permission, text));
        }
      }
    )
  ] });
}

function Settings({ name, encrypted }) {
  let attributes = ATTRIBUTES.filter((each) => isFifo(name) || each.group !== "FIFO"), QueueUrl = queueUrl(name), may = useMay(queueArn(name), ["sqs:SetQueueAttributes"]);
  async function load(signal) {
    let request = { QueueUrl, AttributeNames: attributes.map((each) => each.name) }, { Attributes } = await call("GetQueueAttributes", request, signal), { arn, receives } = targetOf(Attributes.RedrivePolicy);
    return { ...Attributes, RedrivePolicy: arn && redrivePolicy(arn, receives) };
  }
  return a(
    SettingsForm,
    {
      arn: queueArn(name),
      attributes,
      disabled: !may("sqs:SetQueueAttributes"),
      encrypted,
      load,
      save: (changed) => call("SetQueueAttributes", { QueueUrl, Attributes: changed })
    }
  );
}
function Encryption({ encrypted, children }) {
  return a($, { children: [
    a("div", { class: "queue-setting", children: a("div", { children: [
      encrypted !== void 0 && a("h3", { children: a(Status, { severity: encrypted ? "WELL" : "LOOK", children: encrypted ? "Encrypted at rest with the cluster's master key" : "Not encrypted: the cluster has no master key" }) }),
      a("p", { class: "muted", children: [
        a("a", { href: "manual/#/docs/security/encryption", children: "Encryption at rest" }),
        " applies to the whole cluster."
      ] })
    ] }) }),
    a(
      "details",
      {
        class: "queue-compatibility",
        onInvalidCapture: (event) => event.currentTarget.toggleAttribute("open", !0),
        children: [
          a("summary", { children: "Attributes kept for compatibility with AWS tools" }),
          children
        ]
      }
    )
  ] });
}
function SettingsForm(props) {
  async function load(signal) {
    let all = await props.load(signal);
    return Object.fromEntries(props.attributes.map(({ name, standard }) => [name, all[name] ?? standard]));
  }
  return a(Loaded, { poll: useLoad(props.arn, load), children: (stored) => a(Form, { ...props, load, stored }) });
}
function Form({ arn, attributes, stored, disabled, encrypted, load, save }) {
  let name = nameOf(arn), { field, changed, discard, check } = useEdits(stored, load, arn), [reviewing, setReviewing] = s(!1), changes = attributes.flatMap((attribute) => {
    let edit = changed(attribute.name);
    return edit ? [{ attribute, ...edit }] : [];
  });
  async function act() {
    return await check((key) => `the setting "${attributes.find((each) => each.name === key)?.label}"`), await save(Object.fromEntries(changes.map(({ key, to }) => [key, to.trim()]))), discard(), `Saved the settings of ${name}.`;
  }
  function review(event) {
    event.preventDefault(), setReviewing(changes.length > 0);
  }
  let settingsOf = (group) => attributes.filter((attribute) => attribute.group === group).map((attribute) => a(
    Setting,
    {
      queue: name,
      attribute,
      disabled,
      ...field(attribute.name)
    },
    attribute.name
  ));
  return a($, { children: [
    a("form", { class: "stack", onSubmit: review, children: [
      [...new Set(attributes.map((each) => each.group))].map((group) => a(Card, { title: group, flush: !0, children: group === "Encryption" ? a(Encryption, { encrypted, children: settingsOf(group) }) : settingsOf(group) }, group)),
      changes.length > 0 && a("div", { class: "card row floating", children: [
        a("span", { class: "label", children: plural(changes.length, "change") }),
        a(Button, { onClick: discard, children: "Discard" }),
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
    reviewing && a(Review, { name, changes, act, onClose: () => setReviewing(!1) })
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
    attribute.name === "RedrivePolicy" ? a(DeadLetterFields, { queue, ...field }) : attribute.name === "RedriveAllowPolicy" ? a(AllowPolicyFields, { ...field }) : a(AttributeField, { hideLabel: !0, attribute, ...field })
  ] });
}
function targetOf(policy) {
  let { deadLetterTargetArn: arn = "", maxReceiveCount = 5 } = JSON.parse(policy || "{}");
  return { arn: String(arn), target: nameOf(arn), receives: String(maxReceiveCount || "") };
}
function DeadLetterFields({ queue, value, disabled, onChange }) {
  let { arn, target, receives: given } = targetOf(value), [kept, keep] = s(given), receives = target ? given : kept;
  function rename(name) {
    keep(receives), onChange(name && redrivePolicy(queueArn(name), receives));
  }
  return a("div", { class: "queue-dead-letters", children: [
    a(
      QueueField,
      {
        label: "Dead-letter queue",
        placeholder: "None",
        disabled,
        fits: (each) => each !== queue && isFifo(each) === isFifo(queue),
        value: target,
        onChange: (name) => rename(name.trim())
      }
    ),
    a(
      ReceivesField,
      {
        disabled: disabled || !target,
        value: receives,
        onChange: (after) => onChange(redrivePolicy(arn, after))
      }
    )
  ] });
}
function inWords({ name, unit, options }, value) {
  if (name === "RedriveAllowPolicy") return describeAllowPolicy(value);
  if (unit) return exactly(unit, Number(value));
  if (options) return new Map(options).get(value) ?? value;
  if (!value || name !== "RedrivePolicy") return value || "none";
  let { target, receives } = targetOf(value);
  return `${target} after ${plural(Number(receives), "receive")}`;
}
function Review({
  name,
  changes,
  act,
  onClose
}) {
  let shorter = changes.find(
    ({ attribute, from, to }) => attribute.name === "MessageRetentionPeriod" && Number(to) < Number(from)
  );
  return a(
    shorter ? TypeNameDialog : ActDialog,
    {
      title: `Review changes to ${name}`,
      name,
      button: `Save ${plural(changes.length, "change")}`,
      act,
      onClose,
      children: [
        a(Facts, { children: changes.map(({ attribute, from, to }) => a(Fact, { label: attribute.label, children: [
          a(Text, { children: inWords(attribute, from) }),
          " →",
          " ",
          a("strong", { children: a(Text, { children: inWords(attribute, to) }) })
        ] }, attribute.name)) }),
        shorter && a(Notice, { tone: "warn", children: [
          "Messages older than ",
          duration(Number(shorter.to)),
          " will be permanently deleted as soon as you save."
        ] })
      ]
    }
  );
}

var ATTRIBUTES2 = [
  {
    name: "DisplayName",
    group: "General",
    label: "Display name",
    meaning: "The sender name of emails, and the prefix of SMS messages. Up to 100 characters.",
    standard: ""
  },
  {
    name: "MaximumMessageSize",
    group: "General",
    label: "Maximum message size",
    meaning: "Above the default, a topic can have at most 100 subscriptions, and only of queues, functions and streams.",
    standard: "262144",
    range: [1024, 1048576],
    unit: "bytes"
  },
  {
    name: "DeliveryPolicy",
    group: "Delivery",
    label: "Delivery policy",
    meaning: "How failed deliveries to HTTP and HTTPS endpoints are retried, as JSON. Leave it empty for the default.",
    standard: "",
    json: !0
  },
  {
    name: "SignatureVersion",
    group: "Delivery",
    label: "Signature version",
    meaning: "The algorithm that signs notifications.",
    standard: "1",
    options: [
      ["1", "1 (SHA1withRSA)"],
      ["2", "2 (SHA256withRSA)"]
    ]
  },
  {
    name: "ContentBasedDeduplication",
    group: "FIFO",
    label: "Content-based deduplication",
    meaning: "If a message has no deduplication ID, an identical body within 5 minutes counts as a duplicate.",
    standard: "false",
    options: SWITCH
  }
], setAttribute = (name, AttributeName, AttributeValue) => call("SetTopicAttributes", { TopicArn: topicArn(name), AttributeName, AttributeValue }), loaderOf = (name) => async (signal) => (await call("GetTopicAttributes", { TopicArn: topicArn(name) }, signal)).Attributes, JUDGED = ["DeliveryPolicy", "MaximumMessageSize"];
function TopicSettings({ name }) {
  let may = useMay(topicArn(name), ["sns:SetTopicAttributes"]);
  async function save(changed) {
    if ([...changed.DisplayName ?? ""].length > 100) throw new Error("A display name has up to 100 characters.");
    await inSteps(
      [...new Set([...JUDGED, ...Object.keys(changed)])].map((key) => {
        let value = changed[key];
        return value !== void 0 && [key, () => setAttribute(name, key, value)];
      })
    );
  }
  return a(
    SettingsForm,
    {
      arn: topicArn(name),
      attributes: ATTRIBUTES2.filter((each) => each.group !== (isFifo(name) ? "Delivery" : "FIFO")),
      disabled: !may("sns:SetTopicAttributes"),
      load: loaderOf(name),
      save
    }
  );
}
function TopicAccess({ name }) {
  let ResourceArn = topicArn(name), may = useMay(ResourceArn, [
    "sns:SetTopicAttributes",
    "sns:ListTagsForResource",
    "sns:TagResource",
    "sns:UntagResource"
  ]), tags = useLoad(may("sns:ListTagsForResource") ? name : void 0, async (signal) => (await call("ListTagsForResource", { ResourceArn }, signal)).Tags.map(({ Key = "", Value = "" }) => [Key, Value]));
  return a("div", { class: "columns", children: [
    a(
      Policy,
      {
        required: !0,
        name,
        load: loaderOf(name),
        save: may("sns:SetTopicAttributes") && ((text) => setAttribute(name, "Policy", text))
      }
    ),
    may("sns:ListTagsForResource") && a(
      Tags,
      {
        name,
        poll: tags,
        add: may("sns:TagResource") && ((_, Key, Value) => call("TagResource", { ResourceArn, Tags: [{ Key, Value }] })),
        remove: may("sns:UntagResource") && ((key) => call("UntagResource", { ResourceArn, TagKeys: [key] }))
      }
    )
  ] });
}
export {
  Access,
  Connect,
  Settings,
  TopicAccess,
  TopicSettings
};
