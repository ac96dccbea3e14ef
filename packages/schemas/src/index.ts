export {
  type AvroArray,
  type AvroEnum,
  type AvroField,
  type AvroFixed,
  type AvroMap,
  type AvroNamedType,
  type AvroPrimitive,
  type AvroRecord,
  type AvroType,
  type AvroUnion,
  branchesOf,
  branchName,
  fieldNamed,
  hasType,
  isNamed,
  namedTypes,
  repeatedName,
  typesAt,
  typesIn,
  typeUnder,
} from "./avro-type.ts";
export { dayText, epochDay, floorDivide, nanoOfDay, SECOND_NANOS, splitDateTime, timeText } from "./calendar.ts";
export { checkField, type Format } from "./check-field.ts";
export { avroDecoder } from "./decode.ts";
export { defaultIn } from "./default-value.ts";
export { avroEncoder, reject } from "./encode.ts";
export { ForeignJson } from "./json/foreign-json.ts";
export { jsonTimeOf } from "./json/jackson-forms.ts";
export { timeFromJava, timeToJava } from "./json/java-times.ts";
export {
  indentedJson,
  isJsonArray,
  isJsonObject,
  type Json,
  type JsonObject,
  jsonText,
  NumberText,
  parseJson,
  parseWrittenJson,
  sameJson,
  writeJson,
} from "./json/json.ts";
export { JsonConversion } from "./json/json-conversion.ts";
export {
  dialectOfDefinition,
  hasOtherKeys,
  inLayoutOf,
  isOpaque,
  type JsonDialect,
  javaClassOf,
  jsonTypeOf,
  PYTHON_START,
} from "./json/json-dialect.ts";
export { exactNumber, isPlainNumber, parseValue, valueText } from "./json/json-values.ts";
export { checkNothingEmptied, losslessText } from "./json/lossless-json.ts";
export { plainJson } from "./json/plain-json.ts";
export { DEPTH_MAX, LimitError, NAME_LENGTH_MAX, shortened, WorkLimit } from "./limits.ts";
export { compareDecimals, logicalTextOf, type TimeType, timeTypeOf } from "./logical-types.ts";
export { LogicalValue, logicalValue } from "./logical-value.ts";
export { fail, type Misfit, misfitError, mustBe, namesOf } from "./misfit.ts";
export { type Convert, type Notation, SAFE_LONG, type ValueForms } from "./notation.ts";
export { type AvroRules, type ParseOptions, parseAvro, parseUnchecked } from "./parse.ts";
export { classOf, fieldOf, isFloat, isInt, isLong, isObject, isUnicode, setOwn } from "./plain-data.ts";
export { hasDates, type Meaning, ProgramNotation, type ProgramOptions } from "./program-notation.ts";
export { type ReadProblem, readProblems } from "./read-problems.ts";
export { sameType } from "./same-type.ts";
export { encodeAvroJson } from "./standard-json.ts";
export { alternativesOf, shapesIn } from "./validators/alternatives.ts";
export { avroDefinition, isAvroName } from "./validators/avro-definition.ts";
export { eventChecker } from "./validators/event-checker.ts";
export {
  areApart,
  EVENTS_PROPERTY,
  eventProperties,
  eventsIn,
  type RecordedEvent,
  recordedEvent,
  type UnionEvent,
} from "./validators/events.ts";
export { structureOf } from "./validators/libraries/structure.ts";
export { negotiate, type Role, type Verdict, type Version } from "./validators/negotiation.ts";
export type { PayloadOrigin } from "./validators/payload.ts";
export type { Shape } from "./validators/shape.ts";
export type { StandardValidator } from "./validators/standard-validator.ts";
export { rejectingStripped } from "./validators/stripped-fields.ts";
export { extendedDefinition, type TopicDefinition } from "./validators/topic-writing.ts";
export { ValidatedReader } from "./validators/validated-reader.ts";
export { ValidatedWriter } from "./validators/validated-writer.ts";
export { decodeAvro, defaultValue, encodeAvro, inBranch, jsonForm } from "./written-notation.ts";
