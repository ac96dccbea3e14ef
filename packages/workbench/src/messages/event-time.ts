export { isSendableEventTime } from "@pulsewire/client/inspection/outgoing";
