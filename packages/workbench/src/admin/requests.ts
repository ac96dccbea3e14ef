export * from "@pulsewire/client/inspection/requests";
