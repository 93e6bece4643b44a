// What screens are built of.
export * from "./button";
export * from "./dialog";
export * from "./field";
export * from "./icon";
export * from "./lazy";
export * from "./marks";
export * from "./menu";
export * from "./page";
export * from "./queue-field";
export * from "./states";
export * from "./table";
