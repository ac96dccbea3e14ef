export * from "@pulsewire/client/letters/letter-topics";
