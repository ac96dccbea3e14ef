import { rootNameOf } from "@pulsewire/workbench/schemas/definition";
import { isProto } from "@pulsewire/workbench/schemas/json-schemas";
import { type TopicRef, wholeName } from "@pulsewire/workbench/topics/topic-name";
import { type ReactNode, useId, useState } from "react";
import { type Change, type Question, usePreview } from "../cluster/access/use-preview.ts";
import { planUpload, type SchemaChoice, type UploadPlan, uploadCommand } from "../cluster/changes/schema-upload.ts";
import { Confirm } from "../ui/confirm.tsx";
import { FileInput, SelectField, TextField } from "../ui/fields.tsx";

/** The parser of .proto files is an optional package, and searches folders for their imports. */
const NO_PROTO = "The console cannot compile a .proto file. Run this command in the folder of the file.";

const TYPES = [["", "as in the file or the topic, else AVRO"], "AVRO", "JSON"] as const;

/** Asks what the cluster does with a schema. `inputs` identifies the contents of the files. */
export function uploadQuestion(
  topic: TopicRef,
  files: readonly File[],
  choice: SchemaChoice,
  inputs: unknown,
): Question<UploadPlan> {
  const upload = ({ definition }: UploadPlan): Change => ({
    command: uploadCommand(topic, choice),
    run: async ({ admin }, _signal, report) =>
      report(`Registered as version ${await admin.schemas.post(wholeName(topic.name), definition)}.`),
  });
  return {
    inputs: [inputs, choice],
    isFixed: true,
    read: (cluster) => planUpload(cluster, topic, files, choice),
    describe: (plan) => ({
      text: effectText(plan),
      change: plan.outcome === "first" || plan.outcome === "next" ? upload(plan) : undefined,
    }),
  };
}

/** Registers the schema in a file, after it has said what the cluster will do with it. */
export function UploadDialog({ topic, onClose }: { topic: TopicRef; onClose: () => void }): ReactNode {
  // The number tells files apart that are chosen again with the same names.
  const [{ files, number }, setChosen] = useState({ files: [] as readonly File[], number: 0 });
  const [mainName, setMain] = useState("");
  const [type, setType] = useState("");
  const [root, setRoot] = useState("");
  const id = useId();
  const main = (files.find(({ name }) => name === mainName) ?? files[0])?.name ?? "";
  const choice = { main, type: type || undefined, root: root.trim() || undefined };
  const obstacle = main === "" ? "Choose a file." : isProto(main) ? NO_PROTO : undefined;
  const preview = usePreview(obstacle ? { text: obstacle } : uploadQuestion(topic, files, choice, number));
  const names = files.map(({ name }) => name);
  return (
    <Confirm
      title={`Upload a schema for ${topic.localName}`}
      preview={preview}
      verb="Register the schema"
      commands={main === "" ? [] : [uploadCommand(topic, choice)]}
      onClose={onClose}
    >
      <div className="field">
        <label htmlFor={id}>Files: the schema, and the .avsc files of the types that it uses</label>
        <FileInput id={id} multiple onChange={(chosen) => setChosen({ files: chosen, number: number + 1 })} />
      </div>
      {files.length > 1 && <SelectField label="Main file" value={main} onChange={setMain} choices={names} />}
      <SelectField label="Type" value={type} onChange={setType} choices={TYPES} />
      <TextField label="Record" placeholder="only if the file has several" value={root} onChange={setRoot} />
    </Confirm>
  );
}

function effectText(plan: UploadPlan): string {
  const schema = `The ${plan.definition.type} schema ${rootNameOf(plan.definition) ?? ""}`.trim();
  switch (plan.outcome) {
    case "first":
      return `${schema} becomes the topic's first version. Clients with an incompatible schema are rejected from then on.`;
    case "next":
      return `${schema} is compatible, and becomes the latest version. Stored messages keep their versions.`;
    case "known":
      return `${schema} is already version ${plan.version}. Nothing changes.`;
    case "incompatible":
      return `${schema} is not compatible with the earlier versions. ${plan.reasons.join(" ")}`;
  }
}
