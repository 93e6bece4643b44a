// The production checklist, as "tern cluster check" prints it.
import type { ProductionCheck } from "../../api";
import { Card, Fact, Facts, Status, Text } from "../../parts";

export function Checklist({ checks }: { checks: ProductionCheck[] }) {
  return (
    <Card title="Production checklist">
      <Facts>
        {checks.map(({ name, passed, detail, fix }) => (
          <Fact key={name} label={name}>
            <Status severity={passed ? "WELL" : "LOOK"}>
              <Text>{detail}</Text>
            </Status>
            {fix && <p class="muted">{fix}</p>}
          </Fact>
        ))}
      </Facts>
    </Card>
  );
}
