// The rules by which `pulsewire apply` and seeds read definitions. This entry is not published: the server contains a copy.
export { subscriptionPath } from "./admin/http/paths.ts";
export { ruleOf } from "./admin/policies/policy-table.ts";
export type { ResolvedConsumerOptions } from "./consuming/options/consumer-options.ts";
export { deadLetterTopicOf } from "./consuming/options/letter-options.ts";
export { negativeAckDelayMs } from "./consuming/options/redelivery-backoff.ts";
export { resolveConsumerOptions } from "./consuming/options/resolve-consumer-options.ts";
export { waitsInRetryTopic } from "./consuming/options/subscription-type.ts";
export { parseTopic } from "./messages/parse-topic.ts";
export { checkOptions, describe, wholeNumber } from "./options/check-options.ts";
export { isSameOption } from "./producing/options/topic-definition.ts";
