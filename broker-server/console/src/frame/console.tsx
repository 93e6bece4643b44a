// Decides what a visitor meets: a node that waits, the sign-in, or the frame with its screens.
import { useState } from "preact/hooks";
import { call, doubts, silentSinceMillis } from "../api";
import { useCell } from "../cell";
import { Loading } from "../parts";
import { useLoad } from "../poll";
import { NO_SESSION, session } from "../session";
import { Frame } from "./frame";
import { SignIn, Waiting } from "./porch";

export function Console() {
  // Once a node has been ready the screens stay: they tell best what is wrong.
  const [entered, setEntered] = useState(false);
  const occasion = `${useCell(doubts)} ${useCell(silentSinceMillis)}`;
  const poll = useLoad(
    occasion,
    async (signal) => {
      Object.assign(session, NO_SESSION, await call("GetSession", {}, signal));
      if (session.ready) setEntered(true);
      return session;
    },
    { everyMillis: 0, keep: true },
  );
  if (!poll.data && !poll.error) return <Loading />;
  if (session.closed && !session.signedIn) return <SignIn />;
  if (!entered) return <Waiting poll={poll} onEnter={() => setEntered(true)} />;
  return <Frame key={`${session.account} ${session.name}`} />;
}
