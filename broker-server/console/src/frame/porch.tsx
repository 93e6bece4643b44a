// What stands before the screens: the sign-in, and a node that is not ready.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { useAct } from "../act";
import { call, chosenAccount, type Session } from "../api";
import { Button, Code, ErrorNotice, Notice, Text, TextField } from "../parts";
import { type Poll, useLoad } from "../poll";
import { accountHref } from "../route";
import { clusterName, session } from "../session";

export function Brand() {
  return (
    <div class="brand">
      <img src="icon.svg" alt="" width={24} height={24} />
      Tern
    </div>
  );
}

function Porch({ title, hint, children }: { title: string; hint: string; children: ComponentChildren }) {
  useEffect(() => {
    document.title = `${title} · Tern`;
    document.querySelector("input")?.focus();
  }, [title]);
  return (
    <main class="porch stack">
      <Brand />
      <div class="card stack">
        <div>
          <h1>{title}</h1>
          <p class="muted">Cluster {clusterName()}</p>
        </div>
        {children}
      </div>
      <p class="hint">{hint}</p>
    </main>
  );
}

export function SignIn({ ended }: { ended: boolean }) {
  const [accessKey, setAccessKey] = useState("");
  const [secret, setSecret] = useState("");
  const { run, busy, error } = useAct();
  function submit(event: Event) {
    event.preventDefault();
    run(() => call("SignIn", { accessKey: accessKey.trim(), secret }));
  }
  if (!isSecureContext)
    return (
      <Porch title="Signing in needs HTTPS" hint="This connection is not encrypted, so others could read your secret.">
        <p>
          Start the node with <code>--tls-admin</code>, use a proxy with TLS, or open the console at localhost through a
          tunnel.
        </p>
      </Porch>
    );
  return (
    <Porch
      title="Sign in"
      hint="Sign in with an access key for this cluster. The console does not store your secret access key."
    >
      <form class="stack" onSubmit={submit}>
        {ended && (
          <Notice alert>
            Your session has ended. That happens after 12 hours, or when its access key is disabled, deleted or changed.
          </Notice>
        )}
        <TextField label="Access key ID" required autocomplete="username" value={accessKey} onChange={setAccessKey} />
        <TextField
          label="Secret access key"
          type="password"
          required
          autocomplete="current-password"
          value={secret}
          onChange={setSecret}
        />
        {error && (
          <Notice tone="bad" alert>
            {error.message}
          </Notice>
        )}
        <Button kind="primary" submit busy={busy}>
          Sign in
        </Button>
      </form>
    </Porch>
  );
}

export function NoEntry({ poll }: { poll: Poll<unknown> }) {
  return (
    <Porch
      title="You cannot open this account"
      hint="To work in another account, you need tern:ActInAccount for it, and sqs:ListQueues."
    >
      <p>
        The address is for the account <Text>{chosenAccount}</Text>.
      </p>
      <ErrorNotice error={poll.error} />
      <Button kind="primary" href={accountHref("", "#/accounts")}>
        Back to your own account
      </Button>
    </Porch>
  );
}

export function Waiting({ poll }: { poll: Poll<Session> }) {
  useLoad("again", async () => poll.refresh());
  return (
    <Porch
      title={session.node ? `Node ${session.node} is not ready` : "The console is not available yet"}
      hint="The console opens automatically when the node is ready."
    >
      <ErrorNotice error={poll.error} />
      {session.reason && <Code text={session.reason} />}
    </Porch>
  );
}
