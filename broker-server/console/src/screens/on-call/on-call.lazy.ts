// What is needed only during an incident is fetched together.
export { Archive } from "./archive";
export { Audit } from "./audit";
export { DeletedQueues } from "./deleted";
export { PauseQueueDialog, ResumeQueueDialog } from "./pause";
