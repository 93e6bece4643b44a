// The tabs that set a queue up are fetched together.
export { Access } from "./access";
export { Settings } from "./settings";
