// The screens of streams are fetched together.
export { Stream } from "./stream";
export { Streams } from "./streams";
