import {
  asTyped,
  edited,
  isBinary,
  newId
} from "./shared-draft.js";
import {
  formatJson,
  parseJson
} from "./shared-json.js";
import {
  A,
  Button,
  SelectField,
  TextField,
  _,
  a,
  bytes,
  classes,
  visible
} from "./console.js";

function BodyField({
  label = "Body",
  value,
  onChange,
  bytes: bytes2,
  limitBytes,
  error
}) {
  let isJson = A(() => parseJson(value) !== void 0, [value]), aside = a("span", { class: "row", children: [
    a("span", { class: classes("hint", bytes2 > limitBytes && "bad"), children: [
      bytes(bytes2),
      " of ",
      bytes(limitBytes),
      bytes2 > limitBytes && ": too large"
    ] }),
    a(Button, { small: !0, disabled: !isJson, onClick: () => onChange(formatJson(value) ?? value), children: "Format JSON" })
  ] });
  return a(
    TextField,
    {
      label,
      aside,
      rows: 6,
      autofocus: !0,
      error,
      value: asTyped(value),
      onChange: (typed) => onChange(edited(value, typed))
    }
  );
}
var TYPES = ["String", "Number", "Binary"];
function AttributeFields({
  attributes,
  onChange,
  types = TYPES,
  error
}) {
  let all = _(null);
  function resize(list, focus) {
    onChange(list), queueMicrotask(() => all.current?.querySelector(focus)?.focus());
  }
  let row = (attribute, at) => {
    let change = (part) => onChange(attributes.with(at, { ...attribute, ...part })), which = `attribute ${at + 1}`, typed = asTyped(attribute.value);
    return a("div", { class: "message-attribute", children: [
      a(
        TextField,
        {
          hideLabel: !0,
          label: `Name of ${which}`,
          placeholder: "Name",
          value: attribute.name,
          onChange: (name) => change({ name })
        }
      ),
      a(
        SelectField,
        {
          hideLabel: !0,
          label: `Type of ${which}`,
          options: [...new Set([...types, attribute.type])].map((type) => [type, visible(type)]),
          value: attribute.type,
          onChange: (type) => change({ type })
        }
      ),
      a(
        TextField,
        {
          hideLabel: !0,
          label: `Value of ${which}`,
          placeholder: isBinary(attribute.type) ? "Value in base64" : "Value",
          rows: typed.includes(`
`) ? 2 : void 0,
          value: typed,
          onChange: (value) => change({ value: edited(attribute.value, value) })
        }
      ),
      a(
        Button,
        {
          kind: "quiet",
          icon: "close",
          label: `Remove ${which}`,
          onClick: () => resize(attributes.toSpliced(at, 1), ":scope > p > button")
        }
      )
    ] }, at);
  };
  return a("fieldset", { ref: all, class: "stack tight message-attributes", children: [
    a("legend", { children: "Attributes" }),
    attributes.map(row),
    error && a("p", { class: "hint bad", role: "alert", children: visible(error) }),
    a("p", { children: a(
      Button,
      {
        small: !0,
        icon: "plus",
        onClick: () => resize([...attributes, { name: "", type: "String", value: "" }], ".message-attribute:last-of-type input"),
        children: "Add attribute"
      }
    ) })
  ] });
}
function FifoFields(props) {
  return a("div", { class: "fields", children: [
    a(
      TextField,
      {
        label: "Message group ID",
        hint: "Messages in the same group are delivered in order.",
        error: props.groupError,
        value: props.group,
        onChange: props.onGroup
      }
    ),
    a(
      TextField,
      {
        label: "Deduplication ID",
        hint: "Messages that repeat an ID within 5 minutes are dropped as duplicates.",
        error: props.deduplicationError,
        value: props.deduplicationId,
        onChange: props.onDeduplicationId,
        aside: a("button", { type: "button", class: "link label", onClick: () => props.onDeduplicationId(newId()), children: "Generate" })
      }
    )
  ] });
}

export {
  BodyField,
  AttributeFields,
  FifoFields
};
