import { NAME_LENGTH_MAX, shortened, type WorkLimit } from "@pulsewire/schemas";
import { type Descriptor, ENUM, FIELD, FIELD_OPTIONS, FILE, MESSAGE, METHOD, RANGE, SERVICE } from "./descriptor.ts";

/** Something that has a full name. A member is a field, a value of an enum, or a method. */
interface Definition {
  readonly kind: "package" | "message" | "enum" | "service" | "member";
  readonly fullName: string;
  readonly descriptor: Descriptor;
}

const REPEATED = 3;
/** The types of fields, in the order of their numbers, which start with 1. */
const TYPES =
  "double float int64 uint64 int32 fixed64 fixed32 bool string message message bytes uint32 enum sfixed32 sfixed64 sint32 sint64".split(
    " ",
  );
/** Pulsar's Protobuf library does not read messages that are nested more deeply. */
const NESTING_MAX = 98;

/** A `.proto` file whose names are resolved. The constructor throws a `TypeError` where Protobuf's Java library does. */
export class LinkedFile {
  readonly package: string;
  readonly #definitions = new Map<string, Definition>();
  readonly #publicImports: readonly LinkedFile[];
  /** This file, its imports, and those that they import publicly. */
  readonly #visible: Set<LinkedFile>;
  /** The checks that need all names of the file. */
  readonly #links: (() => void)[] = [];
  readonly #work: WorkLimit;

  constructor(file: Descriptor, imports: readonly LinkedFile[], work: WorkLimit) {
    this.#work = work;
    this.package = file.text(FILE.package) ?? "";
    this.#publicImports = file
      .numbers(FILE.publicImports)
      .map((index) => imports[index] ?? fail(file.name, "has an invalid public import"));
    this.#visible = new Set([this, ...imports]);
    for (const visible of this.#visible) {
      work.count(1 + visible.#publicImports.length);
      for (const imported of visible.#publicImports) this.#visible.add(imported);
      for (let name = visible.package; name !== ""; name = parentOf(name)) {
        work.count(1 + name.length / 100);
        this.#definitions.set(name, { kind: "package", fullName: name, descriptor: file });
      }
    }
    for (const message of file.children(FILE.messages)) this.#addMessage(message, this.package, 0);
    for (const choice of file.children(FILE.enums)) this.#addEnum(choice, this.package);
    for (const service of file.children(FILE.services)) this.#addService(service);
    for (const extension of file.children(FILE.extensions)) this.#addField(extension, this.package, true);
    for (const link of this.#links) link();
  }

  definesMessage(fullName: string): boolean {
    return this.#definitions.get(fullName)?.kind === "message";
  }

  #add(kind: Definition["kind"], descriptor: Descriptor, scope: string): string {
    const { name } = descriptor;
    const fullName = scope === "" ? name : `${scope}.${name}`;
    if (fullName.length > NAME_LENGTH_MAX) fail(fullName, `has more than ${NAME_LENGTH_MAX} characters`);
    if (!/^[A-Za-z_]\w*$/.test(name)) fail(fullName, "is not a valid name");
    if (this.#definitions.has(fullName)) fail(fullName, "is defined twice");
    this.#definitions.set(fullName, { kind, fullName, descriptor });
    return fullName;
  }

  #addMessage(message: Descriptor, scope: string, depth: number): void {
    const name = this.#add("message", message, scope);
    if (depth > NESTING_MAX) fail(name, `is nested more than ${NESTING_MAX} levels deep`);
    for (const nested of message.children(MESSAGE.messages)) this.#addMessage(nested, name, depth + 1);
    for (const choice of message.children(MESSAGE.enums)) this.#addEnum(choice, name);
    for (const extension of message.children(MESSAGE.extensions)) this.#addField(extension, name, true);
    const fields = message.children(MESSAGE.fields);
    for (const field of fields) this.#addField(field, name, false);
    if (new Set(fields.map((field) => field.number(FIELD.number))).size < fields.length) {
      fail(name, "uses the number of a field twice");
    }
    checkOneofs(name, fields, message.children(MESSAGE.oneofs).length);
  }

  #addEnum(choice: Descriptor, scope: string): void {
    const name = this.#add("enum", choice, scope);
    const values = choice.children(ENUM.values);
    if (values.length === 0) fail(name, "has no values");
    for (const value of values) this.#add("member", value, name);
  }

  #addService(service: Descriptor): void {
    const scope = this.#add("service", service, this.package);
    for (const method of service.children(SERVICE.methods)) {
      const name = this.#add("member", method, scope);
      for (const side of [METHOD.input, METHOD.output]) {
        this.#links.push(() => this.#message(method.text(side) ?? "", name));
      }
    }
  }

  #addField(field: Descriptor, scope: string, isExtension: boolean): void {
    const name = this.#add("member", field, scope);
    const number = field.number(FIELD.number) ?? 0;
    const extendee = field.text(FIELD.extendee);
    if (number <= 0) fail(name, "must have a positive number");
    if (isExtension !== (extendee !== undefined))
      fail(name, "must name an extended message only if it is an extension");
    if (isExtension && field.number(FIELD.oneof) !== undefined) fail(name, "is an extension in a oneof");
    this.#links.push(() => {
      this.#linkField(field, name);
      if (extendee === undefined) return;
      const ranges = this.#message(extendee, name).descriptor.children(MESSAGE.extensionRanges);
      const isAllowed = ranges.some(
        (r) => number >= (r.number(RANGE.start) ?? 0) && number < (r.number(RANGE.end) ?? 0),
      );
      if (!isAllowed) fail(name, "has a number that the extended message does not allow");
    });
  }

  #linkField(field: Descriptor, name: string): void {
    const typeName = field.text(FIELD.typeName);
    const target = typeName === undefined ? undefined : this.#resolve(typeName, name);
    const type = TYPES[(field.number(FIELD.type) ?? 0) - 1] ?? target?.kind ?? "double";
    const isNamed = type === "message" || type === "enum";
    if (isNamed ? target?.kind !== type : target !== undefined)
      fail(name, "has a type name that does not fit its type");
    const isRepeated = field.number(FIELD.label) === REPEATED;
    const isPacked = field.children(FIELD.options).some((options) => options.number(FIELD_OPTIONS.packed));
    if (isPacked && (!isRepeated || /^(string|bytes|message)$/.test(type))) fail(name, "cannot be packed");
    const fallback = field.text(FIELD.default);
    if (fallback === undefined) return;
    const isValid = target ? this.#find(`${target.fullName}.${fallback}`, ["member"]) : isDefaultOf(type, fallback);
    if (isRepeated || type === "message" || !isValid) fail(name, "has an invalid default");
  }

  #message(typeName: string, user: string): Definition {
    const found = this.#resolve(typeName, user);
    return found.kind === "message" ? found : fail(typeName, "is not a message");
  }

  /** Looks for the first part of a relative name from the inside out, and for the rest only in the first match. */
  #resolve(typeName: string, user: string): Definition {
    const [first] = typeName.split(".", 1);
    let scope = first === "" ? "" : parentOf(user);
    while (scope !== "" && !this.#find(`${scope}.${first}`, ["message", "enum", "package", "service"])) {
      scope = parentOf(scope);
    }
    const fullName = scope === "" ? typeName.replace(/^\./, "") : `${scope}.${typeName}`;
    return (
      this.#find(fullName, ["message", "enum"]) ?? fail(typeName, `is not defined, but "${shortened(user)}" uses it`)
    );
  }

  #find(fullName: string, kinds: readonly Definition["kind"][]): Definition | undefined {
    this.#work.count((this.#visible.size + fullName.length / 10) / 10);
    for (const file of this.#visible) {
      const found = file.#definitions.get(fullName);
      if (found !== undefined && kinds.includes(found.kind)) return found;
    }
    return undefined;
  }
}

/** An `optional` field of proto3 has a oneof of its own. These must follow the oneofs that the author wrote. */
function checkOneofs(message: string, fields: readonly Descriptor[], count: number): void {
  const members = Array.from({ length: count }, (): Descriptor[] => []);
  for (const field of fields) {
    const index = field.number(FIELD.oneof);
    if (index !== undefined)
      (members[index] ?? fail(message, "has a field in a oneof that does not exist")).push(field);
  }
  const isOwn = members.map(([first, second]) => second === undefined && Boolean(first?.number(FIELD.proto3Optional)));
  if (isOwn.some((own, i) => own && isOwn[i + 1] === false))
    fail(message, "has a oneof after that of an optional field");
}

function isDefaultOf(type: string, text: string): boolean {
  if (type === "float" || type === "double") {
    return /^(-?inf|nan|[+-]?(NaN|Infinity|(\d+(\.\d*)?|\.\d+)([eE][+-]?\d+)?[fFdD]?))$/.test(text.trim());
  }
  const bits = Number(/\d+$/.exec(type)?.[0]);
  if (Number.isNaN(bits)) return true;
  const [, sign, digits] = /^(-?)(0x[\da-fA-F]{1,32}|0[0-7]{0,32}|[1-9]\d{0,32})$/.exec(text) ?? [];
  if (digits === undefined) return false;
  const value = BigInt(digits.replace(/^0(?=\d)/, "0o")) * (sign === "-" ? -1n : 1n);
  return /^(uint|fixed)/.test(type)
    ? sign === "" && value === BigInt.asUintN(bits, value)
    : value === BigInt.asIntN(bits, value);
}

function parentOf(fullName: string): string {
  return fullName.slice(0, Math.max(0, fullName.lastIndexOf(".")));
}

function fail(name: string, what: string): never {
  throw new TypeError(`"${shortened(name)}" ${what}`);
}
