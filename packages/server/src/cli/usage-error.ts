export { UsageError } from "@pulsewire/workbench/usage-error";
