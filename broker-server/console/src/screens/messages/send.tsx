import { Dialog } from "../../parts";
export function SendDialog({ name, onClose }: { name: string; onClose(): void }) {
  return <Dialog wide title={`Send to ${name}`} onClose={onClose} />;
}
