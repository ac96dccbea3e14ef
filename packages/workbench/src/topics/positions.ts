export * from "@pulsewire/client/inspection/positions";
