import {
  ActDialog,
  SelectField,
  a,
  call,
  dateTime,
  queueUrl,
  s
} from "./console.js";

var DURATIONS = [
  ["0", "Until it is resumed"],
  ["900", "15 minutes"],
  ["3600", "1 hour"],
  ["86400", "1 day"]
];
function PauseDialog({ name, write, onClose, children }) {
  let [seconds, setSeconds] = s("0");
  async function act() {
    let { pause, wasPaused } = await write({ paused: !0, seconds: Number(seconds) }), until = pause?.untilMillis ? `until ${dateTime(pause.untilMillis)}` : "until it is resumed";
    return wasPaused ? `${name} was already paused, and is now paused ${until}.` : `Paused ${name} ${until}.`;
  }
  return a(ActDialog, { title: `Pause ${name}`, button: `Pause ${name}`, act, onClose, children: [
    a("p", { children }),
    a(SelectField, { label: "Duration", options: DURATIONS, value: seconds, onChange: setSeconds })
  ] });
}
function ResumeDialog({ name, write, onClose, children }) {
  let act = async () => (await write({ paused: !1 })).wasPaused ? `Resumed ${name}.` : `${name} was not paused.`;
  return a(ActDialog, { title: `Resume ${name}`, button: `Resume ${name}`, act, onClose, children: a("p", { children }) });
}
function writeQueue(name) {
  return (change) => call("PauseQueue", { queueUrl: queueUrl(name), ...change });
}
var PauseQueueDialog = (props) => a(PauseDialog, { ...props, write: writeQueue(props.name), children: "Receives return no messages, and mappings and links wait. Sends continue, and so does the retention period." }), ResumeQueueDialog = (props) => a(ResumeDialog, { ...props, write: writeQueue(props.name), children: "Consumers receive the waiting messages at once." });

export {
  PauseDialog,
  ResumeDialog,
  PauseQueueDialog,
  ResumeQueueDialog
};
