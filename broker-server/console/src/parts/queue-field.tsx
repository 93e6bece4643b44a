// A field for the name of a queue, which suggests those that there are.
import { usePoll } from "../poll";
import { TextField, type TextFieldProps } from "./field";

export function QueueField({ fits = () => true, ...field }: TextFieldProps & { fits?: (name: string) => boolean }) {
  const request = field.disabled ? undefined : { contains: field.value.slice(0, 80) };
  const { data } = usePoll("ListQueueFigures", request, { everyMillis: 0, keep: true });
  return <TextField {...field} suggestions={data?.queues.map((queue) => queue.name).filter(fits) ?? []} />;
}
