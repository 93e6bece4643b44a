// The screens of topics are fetched together.
export { Topic } from "./topic";
export { Topics } from "./topics";
export { FilterDialog } from "./filter";
