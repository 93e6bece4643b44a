// The tabs that configure a queue or a topic are fetched together.
export { TopicAccess, TopicSettings } from "../topics/topic-settings";
export { Access, Connect } from "./access";
export { Settings } from "./settings";
