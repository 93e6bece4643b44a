// Schedules, buses and alarms share their forms, so they are fetched together.
export { Alarm, Alarms } from "./alarms";
export { Bus, Buses } from "./buses";
export { NotifyDialog } from "./notify";
export { Rule } from "./rule";
export { Schedule } from "./schedule";
export { Schedules } from "./schedules";
