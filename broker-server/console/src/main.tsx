// Where the page begins.
import { render } from "preact";
import { Console } from "./frame/console";
import { theme } from "./preferences";

const applyTheme = () => document.documentElement.setAttribute("data-theme", theme.get());
theme.listen(applyTheme);
applyTheme();
render(<Console />, document.getElementById("console") as HTMLElement);
