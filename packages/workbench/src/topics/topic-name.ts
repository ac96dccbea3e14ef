export * from "@pulsewire/client/inspection/topic-name";
