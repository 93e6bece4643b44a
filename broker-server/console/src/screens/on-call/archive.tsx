// Searches the archive of a FIFO topic, and deletes a message from it.
import { useState } from "preact/hooks";
import { type ArchivedMessage, call } from "../../api";
import { dateTime, plural } from "../../format";
import { ActDialog, Button, Card, Code, Empty, Loaded, PAGE_ROWS, SearchField, Table, Text, Time } from "../../parts";
import { usePoll } from "../../poll";
import { setParams, useRoute } from "../../route";
import { topicArn, useMay } from "../../session";

export function Archive({ name }: { name: string }) {
  const { q = "", from } = useRoute().params;
  const arn = topicArn(name);
  const request = { topicArn: arn, contains: q, beyond: Number(from) || 0, maxMessages: PAGE_ROWS };
  const poll = usePoll("SearchArchive", request, { everyMillis: 0 });
  const mayDelete = useMay(arn, ["sns:DeleteArchivedMessage"])("sns:DeleteArchivedMessage");
  const [chosen, setChosen] = useState<ArchivedMessage>();
  return (
    <>
      <div class="row">
        <SearchField
          label="Search text or path = value"
          value={q}
          onChange={(typed) => setParams({ q: typed, from: 0 }, "replace")}
        />
      </div>
      <Loaded poll={poll}>
        {({ messages, lookedAt, next }) => (
          <Card
            flush
            title="Archive"
            about={`found ${messages.length} among ${plural(lookedAt, "message")}`}
            actions={
              next > 0 && (
                <Button small onClick={() => setParams({ from: next })}>
                  Search newer messages
                </Button>
              )
            }
          >
            <Table
              label="Archived messages"
              rows={messages}
              rowKey={(each) => each.number}
              empty={<Empty icon="search" title={next ? "No matches so far" : "No matches"} />}
              columns={[
                {
                  label: "Published",
                  hide: "narrow",
                  cell: ({ publishedMillis }) => <Time millis={publishedMillis}>{dateTime(publishedMillis)}</Time>,
                },
                { label: "Group", hide: "narrow", cell: ({ group }) => <Text>{group}</Text> },
                {
                  label: "Message",
                  kind: "fill",
                  cell: ({ message }) => (
                    <code>
                      <Text>{message.slice(0, 500)}</Text>
                    </code>
                  ),
                },
                mayDelete && {
                  label: "Actions",
                  kind: "actions",
                  cell: (each) => (
                    <Button
                      kind="quiet"
                      icon="trash"
                      label={`Delete message ${each.number}`}
                      onClick={() => setChosen(each)}
                    />
                  ),
                },
              ]}
            />
          </Card>
        )}
      </Loaded>
      {chosen && (
        <ActDialog
          danger
          title="Delete an archived message"
          button="Permanently delete 1 message"
          act={() =>
            call("DeleteArchivedMessage", { topicArn: arn, number: chosen.number }).then(
              () => "Deleted the message from the archive.",
            )
          }
          onClose={() => setChosen(undefined)}
        >
          <Code text={chosen.message} />
          <p>No replay will deliver it. This cannot be undone. Delete its copies in the subscribed queues first.</p>
        </ActDialog>
      )}
    </>
  );
}
