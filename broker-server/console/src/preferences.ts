// What a person has chosen for this browser.
import { remembered } from "./cell";

export const theme = remembered<"system" | "light" | "dark">("theme", "system");
export const utc = remembered("utc", false);
export const singleKeys = remembered("singleKeys", true);

export function switchTheme() {
  const dark = theme.get() === "system" ? matchMedia("(prefers-color-scheme: dark)").matches : theme.get() === "dark";
  theme.set(dark ? "light" : "dark");
}
