// The node leaves zero values out of its answers. They are put back here, so that no screen has to think of it.
import { SHAPES } from "../target/protos";

/** For each member its zero (null if it may lack), and the name of the messages in it. */
type Shape = Record<string, readonly [zero: unknown, inner?: string]>;
type Members = Record<string, unknown>;

const shapes: Record<string, Shape> = SHAPES;

function fill(message: Members, name: string) {
  for (const [member, [zero, inner]] of Object.entries(shapes[name] ?? {})) {
    const value = message[member] as Members | undefined;
    if (value === undefined) {
      if (zero !== null) message[member] = Array.isArray(zero) ? [] : typeof zero === "object" ? {} : zero;
    } else if (inner) {
      for (const each of zero === null ? [value] : Object.values(value)) fill(each as Members, inner);
    }
  }
}

export function fillZeros(operation: string, answer: Members) {
  // kinesis.GetRecords answers with KinesisGetRecordsResult.
  const name = operation.replace(/^(.)(\w*)\./, (_, first, rest) => first.toUpperCase() + rest);
  for (const service of ["", "Sqs", "Sns", "Cloudwatch"]) fill(answer, `${service}${name}Result`);
}
