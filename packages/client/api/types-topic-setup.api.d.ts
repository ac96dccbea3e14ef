interface TopicSetup {
    partitions?: number | undefined;
    policies?: TopicSetupPolicies | undefined;
}
interface TopicSetupPolicies {
    retention?: RetentionPolicies | undefined;
    messageTTL?: number | undefined;
    deduplicationEnabled?: boolean | undefined;
    compactionThreshold?: number | undefined;
    inactiveTopicPolicies?: InactiveTopicPolicies | undefined;
}
interface RetentionPolicies {
    retentionTimeInMinutes: number;
    retentionSizeInMB: number;
}
interface InactiveTopicPolicies {
    inactiveTopicDeleteMode: "delete_when_no_subscriptions" | "delete_when_subscriptions_caught_up";
    maxInactiveDurationSeconds: number;
    deleteWhileInactive: boolean;
}
export type { InactiveTopicPolicies as I, RetentionPolicies as R, TopicSetup as T, TopicSetupPolicies as a };
