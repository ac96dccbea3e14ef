export * from "@pulsewire/client/inspection/subscriptions";
