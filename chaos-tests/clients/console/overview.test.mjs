// One browser for all, in this order: the first case needs nodes without a queue.
import "./first-screen.mjs";
import "./incidents.mjs";
import "./manual.mjs";
import "./queues.mjs";
import "./on-call.mjs";
import "./links.mjs";
import "./log-archive.mjs";
import "./streams.mjs";
import "./connectors.mjs";
import "./events.mjs";
