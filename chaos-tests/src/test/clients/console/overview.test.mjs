// One browser for both, in this order: the first case needs nodes without a queue.
import "./first-screen.mjs";
import "./queues.mjs";
