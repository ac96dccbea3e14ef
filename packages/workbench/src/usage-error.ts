export * from "@pulsewire/client/inspection/usage-error";
