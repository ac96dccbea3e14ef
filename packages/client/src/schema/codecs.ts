// The schemas with which the tools and seeds encode values. The server contains a copy, because seeds work without the client.
export { autoProduceSchema } from "./auto-schemas.ts";
export { keyValueSchema } from "./key-value-schema.ts";
export { negotiatorOf, readerFor } from "./negotiator.ts";
export {
  booleanSchema,
  doubleSchema,
  floatSchema,
  int8Schema,
  int16Schema,
  int32Schema,
  int64Schema,
} from "./primitive-schemas.ts";
export {
  dateSchema,
  instantSchema,
  localDateSchema,
  localDateTimeSchema,
  localTimeSchema,
  timeSchema,
  timestampSchema,
} from "./time-schemas.ts";
