// Decides what a visitor meets: a node that waits, the sign-in, or the frame with its screens.
import { useRef, useState } from "preact/hooks";
import { ApiError, call, chosenAccount, doubts, silentSinceMillis } from "../api";
import { useCell } from "../cell";
import { Loading } from "../parts";
import { useLoad } from "../poll";
import { accounts, NO_SESSION, session } from "../session";
import { Frame } from "./frame";
import { NoEntry, SignIn, Waiting } from "./porch";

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
      accounts.home = answer.account ?? "";
      Object.assign(session, NO_SESSION, answer, { account: accounts.visited?.id ?? accounts.home });
      return session;
    },
    { everyMillis: 0, keep: true },
  );
  if (!poll.data && !poll.error) return <Loading />;

  if (!entered) return <Waiting poll={poll} />;
  wasSignedIn.current ||= session.signedIn;
  if (session.closed && !session.signedIn) return <SignIn ended={wasSignedIn.current} />;
  const Inside = chosenAccount ? Visit : Frame;
  return <Inside key={`${accounts.home} ${session.name}`} />;
}

/** Shows no screen until the node has said which account the address means, and that the user may work in it. */
function Visit() {
  const poll = useLoad(
    chosenAccount,
    async (signal) => {
      // A guest gets only the chosen account. Any other answer includes the user's own.
      const { accounts: found, next } = await call("ListAccounts", {}, signal);
      const isHome = next || found.some(({ account }) => account?.id === accounts.home);
      accounts.visited = isHome ? undefined : found[0]?.account;
      session.account = accounts.visited?.id ?? accounts.home;
      if (found.length === 0) throw new ApiError("", "The node does not list this account.", 400);
      return true;
    },
    { everyMillis: 0 },
  );
  if (poll.error && (!poll.data || poll.error.status === 403)) return <NoEntry poll={poll} />;
  return poll.data ? <Frame /> : <Loading />;
}
