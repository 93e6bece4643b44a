// Decides what a visitor meets: a node that waits, the sign-in, or the frame with its screens.
import { useRef, useState } from "preact/hooks";
import { ApiError, call, doubts, silentSinceMillis } from "../api";
import { useCell } from "../cell";
import { Loading } from "../parts";
import { useLoad } from "../poll";
import { NO_SESSION, session } from "../session";
import { Frame } from "./frame";
import { SignIn, Waiting } from "./porch";

export function Console() {
  // Once a node has been ready the screens stay: they tell best what is wrong.
  const [entered, setEntered] = useState(false);
  const wasSignedIn = useRef(false);
  const occasion = `${useCell(doubts)} ${useCell(silentSinceMillis)}`;
  const poll = useLoad(
    occasion,
    async (signal) => {
      const answer = await call("GetSession", {}, signal);
      if (answer.ready) setEntered(true);
      // A node that starts again does not know the session yet. The error has it asked again.
      else if (entered) throw new ApiError("NotReady", answer.reason ?? "", 503);
      Object.assign(session, NO_SESSION, answer);
      return session;
    },
    { everyMillis: 0, keep: true },
  );
  if (!poll.data && !poll.error) return <Loading />;

  if (!entered) return <Waiting poll={poll} />;
  wasSignedIn.current ||= session.signedIn;
  if (session.closed && !session.signedIn) return <SignIn ended={wasSignedIn.current} />;
  return <Frame key={`${session.account} ${session.name}`} />;
}
