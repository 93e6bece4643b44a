import { useState } from "preact/hooks";
import { Button, lazy, Page, Tabs } from "../../parts";
import { queueHref } from "../../route";
import { SendDialog } from "../messages/send";

const Messages = lazy(async () => (await import("../messages/messages.lazy")).Messages);
export function Queue({ name, tab }: { name: string; tab?: string }) {
  const [send, setSend] = useState(false);
  return (
    <Page
      title={name}
      parent={{ label: "Queues", href: "#/queues" }}
      actions={
        <Button kind="primary" icon="send" onClick={() => setSend(true)}>
          Send
        </Button>
      }
    >
      <Tabs
        label="Queue"
        tabs={[
          { label: "Now", href: queueHref(name), current: !tab },
          { label: "Messages", href: queueHref(name, "messages"), current: !!tab },
        ]}
      />
      {tab && <Messages name={name} />}
      {send && <SendDialog name={name} onClose={() => setSend(false)} />}
    </Page>
  );
}
